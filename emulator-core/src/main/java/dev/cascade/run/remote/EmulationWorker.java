package dev.cascade.run.remote;

import dev.cascade.cluster.Cluster;
import dev.cascade.cluster.ClusterException;
import dev.cascade.cluster.ClusterSettings;
import dev.cascade.cluster.Parent;
import dev.cascade.cluster.Worker;
import dev.cascade.mesh.InBytes;
import dev.cascade.mesh.Mesh;
import dev.cascade.mesh.MeshBrokenException;
import dev.cascade.mesh.OutBytes;
import dev.cascade.run.EmulationFactory;
import dev.cascade.run.Jvms;
import java.util.concurrent.CountDownLatch;

/** Executes coordinators' tasks in a worker JVM. */
public final class EmulationWorker implements Worker {
  private static final int HOST_SHARE = 1;
  private static final int WHOLE_RUNS = 2;

  /** Finds the models of the user's own jars, too. */
  private final ClassLoader models = Thread.currentThread().getContextClassLoader();

  private final EmulationFactory emulations = EmulationFactory.load();

  /** A worker JVM that another one has started, see {@link Jvms#start}. */
  public static void main(String[] arguments) throws InterruptedException {
    ClusterSettings settings = Parent.settings();
    if (settings == null) {
      throw new ClusterException(
          "This worker must be started by a coordinator. Maybe ./cascade node, to use this"
              + " machine as a worker?");
    }
    Parent.endWithParent();
    serve(settings);
  }

  /** Serves as a worker until the calling thread is interrupted. */
  public static void serve(ClusterSettings settings) throws InterruptedException {
    Cluster cluster = join(settings);
    try {
      new CountDownLatch(1).await(); // the cluster's threads do the work
    } finally {
      cluster.close();
    }
  }

  /** Joins a cluster as a worker. */
  public static Cluster join(ClusterSettings settings) {
    return Cluster.join(settings, JvmIdentity.here(), new EmulationWorker());
  }

  /** A share of a scenario's hosts, as a task. */
  static byte[] task(HostShare share) {
    OutBytes out = new OutBytes();
    out.number(HOST_SHARE);
    share.write(out);
    return out.take();
  }

  /** Whole runs, one after the other, as a task: the worker becomes a {@link RunServer}. */
  static byte[] task(RunServer.Terms terms) {
    OutBytes out = new OutBytes();
    out.number(WHOLE_RUNS);
    terms.write(out);
    return out.take();
  }

  @Override
  public void work(byte[] task, Mesh mesh) {
    Thread.currentThread().setContextClassLoader(models);
    InBytes in = new InBytes(task);
    long kind = in.number();
    try {
      if (kind == HOST_SHARE) {
        HostShare.read(in).serve(mesh);
      } else if (kind == WHOLE_RUNS) {
        new RunServer(emulations, mesh, RunServer.Terms.read(in)).serve();
      } else {
        throw new IllegalArgumentException("There is no task of kind (%d).".formatted(kind));
      }
    } catch (MeshBrokenException over) {
      // the coordinator has ended the run, or a JVM was lost: either way nothing is left to do
    }
  }
}
