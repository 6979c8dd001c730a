package dev.cascade.engine.remote;

import dev.cascade.engine.Engine;
import dev.cascade.mesh.Mesh;

/** Other JVMs that take over a share of a run's hosts. */
public interface Workforce {
  /**
   * Connects the idle JVMs; each of them {@link Engine#serve serves} the run. A mesh of one member
   * means that there are none. Called again after a JVM was lost.
   */
  Mesh assemble();
}
