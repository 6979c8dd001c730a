package dev.cascade.engine;

import dev.cascade.cluster.Children;
import dev.cascade.cluster.Cluster;
import dev.cascade.cluster.ClusterSettings;
import dev.cascade.cluster.Parent;
import dev.cascade.mesh.InBytes;
import dev.cascade.mesh.Mesh;
import dev.cascade.mesh.MeshBrokenException;
import dev.cascade.mesh.OutBytes;
import java.util.List;
import java.util.Map;

/** Measures the run-time ratio of one JVM to two, each with one thread; see {@link WindowRatio}. */
public final class JvmsRatio {
  private static final String[] HOSTS = {"10", "100", "1000", "10000", "50000"};

  private JvmsRatio() {}

  /** Takes host counts as arguments; in a child JVM, runs as a worker. */
  public static void main(String[] arguments) {
    ClusterSettings parent = Parent.settings();
    if (parent != null) {
      Parent.endWithParent();
      Cluster.join(parent, Map.of(), JvmsRatio::work);
      return;
    }
    ClusterSettings settings = ClusterSettings.local().withRandomSecret();
    try (Cluster cluster = Cluster.join(settings, Map.of(), null);
        Children unused = Children.start(cluster, 1, command(), System.err::println)) {
      WindowRatio.printHead("one JVM", "two JVMs");
      for (String hosts : arguments.length > 0 ? arguments : HOSTS) {
        compare(cluster, Integer.parseInt(hosts));
      }
    }
  }

  private static List<String> command() {
    return List.of(
        ProcessHandle.current().info().command().orElse("java"),
        "-Xms3g",
        "-Xmx3g",
        "-XX:+UseParallelGC",
        "-cp",
        System.getProperty("java.class.path"),
        JvmsRatio.class.getName());
  }

  private static void work(byte[] task, Mesh mesh) {
    int hosts = (int) new InBytes(task).number();
    Engine.serve(
        mesh,
        GossipWorld.settings(1),
        GossipWorld.entries(hosts),
        Instruments.of(shard -> host -> World.NoMetrics.INSTANCE));
  }

  private static Mesh assemble(Cluster cluster, int hosts) {
    OutBytes task = new OutBytes();
    task.number(hosts);
    return cluster.assemble(1, task.take());
  }

  private static void compare(Cluster cluster, int hosts) {
    try (Engine one = GossipWorld.engine(hosts, 1);
        Engine two =
            new Engine(
                GossipWorld.settings(1),
                GossipWorld.entries(hosts),
                Instruments.of(shard -> host -> World.NoMetrics.INSTANCE),
                () -> assemble(cluster, hosts))) {
      WindowRatio.print(hosts, one, two);
    } catch (MeshBrokenException lost) {
      throw new IllegalStateException(lost);
    }
  }
}
