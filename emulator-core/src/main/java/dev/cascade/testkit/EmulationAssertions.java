package dev.cascade.testkit;

import dev.cascade.run.Emulation;
import dev.cascade.run.RunResult;

/** Entry points for assertions on emulations; import them statically alongside AssertJ's. */
public final class EmulationAssertions {
  private EmulationAssertions() {}

  /** Starts assertions on one run. */
  public static RunAssert assertThat(RunResult result) {
    return new RunAssert(result);
  }

  /** Starts assertions on an emulation over many seeds. */
  public static EmulationAssert assertThat(Emulation emulation) {
    return new EmulationAssert(emulation);
  }
}
