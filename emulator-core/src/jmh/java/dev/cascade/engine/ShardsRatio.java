package dev.cascade.engine;

/** Measures the run-time ratio of one shard to two; see {@link WindowRatio}. */
public final class ShardsRatio {
  private static final int[] HOSTS = {10, 30, 100, 300, 1_000, 3_000, 20_000};

  private ShardsRatio() {}

  /** Takes no arguments. */
  public static void main(String[] arguments) {
    WindowRatio.printHead("one shard", "two shards");
    for (int hosts : HOSTS) {
      try (Engine one = GossipWorld.engine(hosts, 1);
          Engine two = GossipWorld.engine(hosts, 2)) {
        WindowRatio.print(hosts, one, two);
      }
    }
  }
}
