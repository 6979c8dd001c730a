package dev.cascade.engine;

import com.sun.management.OperatingSystemMXBean;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;
import java.util.function.LongConsumer;

/**
 * Measures the cost of the bare loop and DSOL relative to actors, for network messages as in {@link
 * NetworkBenchmark}. To tolerate drifting machine speed, it runs one JVM of each in turn, measures
 * process CPU time (including garbage collection), and takes the fastest round, since other load
 * only adds cost.
 */
public final class NetworkRatio {
  private static final List<String> KINDS = List.of("actors", "bare", "dsol");
  private static final int PAIRS = 3;
  private static final int WARM_UP = 6;
  private static final int ROUNDS = 6;
  private static final int MESSAGES = 1_000_000;

  private NetworkRatio() {}

  /** Takes host counts as arguments; in a child JVM, the variant to measure and one host count. */
  public static void main(String[] arguments) throws IOException, InterruptedException {
    if (arguments.length == 2 && KINDS.contains(arguments[0])) {
      System.out.println(nanosAMessage(arguments[0], Integer.parseInt(arguments[1])));
      System.exit(0); // DSOL's thread would go on
    }
    System.out.println(
        "hosts     actors ns    bare ns    dsol ns  bare/actors, dsol/actors: median (least to"
            + " greatest of "
            + PAIRS
            + ")");
    for (String hosts :
        arguments.length > 0 ? arguments : new String[] {"1000", "10000", "100000"}) {
      double[][] nanos = new double[KINDS.size()][PAIRS];
      double[][] ratios = new double[KINDS.size()][PAIRS];
      for (int pair = 0; pair < PAIRS; pair++) {
        for (int kind = 0; kind < KINDS.size(); kind++) {
          nanos[kind][pair] = inAJvmOfItsOwn(KINDS.get(kind), hosts);
          ratios[kind][pair] = nanos[kind][pair] / nanos[0][pair];
        }
      }
      StringBuilder line = new StringBuilder("%-8s".formatted(hosts));
      for (double[] values : nanos) {
        Arrays.sort(values);
        line.append("%11.0f".formatted(values[PAIRS / 2]));
      }
      for (double[] values : List.of(ratios).subList(1, ratios.length)) {
        Arrays.sort(values);
        line.append(
            "  %.2f (%.2f to %.2f)".formatted(values[PAIRS / 2], values[0], values[PAIRS - 1]));
      }
      System.out.println(line);
    }
  }

  private static double inAJvmOfItsOwn(String what, String hosts)
      throws IOException, InterruptedException {
    Process process =
        new ProcessBuilder(
                ProcessHandle.current().info().command().orElse("java"),
                "-Xms3g",
                "-Xmx3g",
                "-XX:+UseParallelGC",
                "-Xbatch",
                "-cp",
                System.getProperty("java.class.path"),
                NetworkRatio.class.getName(),
                what,
                hosts)
            .redirectError(ProcessBuilder.Redirect.DISCARD)
            .start();
    String said = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    if (process.waitFor() != 0) {
      throw new IllegalStateException(what + " with " + hosts + " hosts failed: " + said);
    }
    return Double.parseDouble(said.trim());
  }

  private static double nanosAMessage(String what, int hosts) {
    long step = GossipWorld.nanosFor(MESSAGES, hosts);
    if (what.equals("bare")) {
      BareGossip gossip = new BareGossip(hosts);
      return cheapest(step, gossip::run);
    }
    if (what.equals("dsol")) {
      DsolGossip gossip = new DsolGossip(hosts);
      return cheapest(step, gossip::run);
    }
    try (Engine engine = GossipWorld.engine(hosts, 1)) {
      double nanos = cheapest(step, engine::runUntil);
      if (engine.failure() != null) {
        throw new IllegalStateException(engine.failure().toString());
      }
      return nanos;
    }
  }

  private static double cheapest(long step, LongConsumer runUntil) {
    var system = (OperatingSystemMXBean) ManagementFactory.getOperatingSystemMXBean();
    long cheapest = Long.MAX_VALUE;
    for (int round = 1; round <= WARM_UP + ROUNDS; round++) {
      long before = system.getProcessCpuTime();
      runUntil.accept(round * step);
      long cost = system.getProcessCpuTime() - before;
      if (round > WARM_UP) {
        cheapest = Math.min(cheapest, cost);
      }
    }
    return (double) cheapest / MESSAGES;
  }
}
