package dev.cascade.models.gossip;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.withinPercentage;

import com.sun.management.OperatingSystemMXBean;
import dev.cascade.node.Address;
import dev.cascade.random.RandomStream;
import dev.cascade.run.Emulation;
import dev.cascade.run.MetricVocabulary;
import dev.cascade.run.Progress;
import dev.cascade.run.RunListener;
import dev.cascade.run.RunResult;
import dev.cascade.scenario.ModelCatalog;
import dev.cascade.scenario.Overrides;
import dev.cascade.scenario.ScenarioReader;
import dev.cascade.scenario.ScenarioSource;
import java.lang.management.ManagementFactory;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import org.junit.jupiter.api.Test;

/**
 * Measures the protocol's code with 2,000 agents: in a bare loop without network, mailboxes, CPU or
 * accounts, and in Cascade. No test run includes it: docs/evidence/performance.md has the command.
 */
class GossipRatio {
  private static final int AGENTS = 2000;
  private static final int SERVERS = 3; // they are never replaced
  private static final long SECOND = 1_000_000_000L;
  private static final long REPLACEMENT_NANOS = 400_000_000L;
  private static final long GAP_NANOS = 200_000_000L;
  private static final int LIVING = 300; // for a minute, five a second
  private static final int WARM_UP_SECONDS = 70; // until members die as fast as they join
  private static final int END_SECONDS = 110;

  private static final OperatingSystemMXBean SYSTEM =
      (OperatingSystemMXBean) ManagementFactory.getOperatingSystemMXBean();

  /** CPU time of the whole process between the end of the warm-up and the end. */
  private static final class Watch {
    private long startNanos;
    private long startPackets;
    private long cpuNanos;
    private long packets;
    private long heapBytes;

    /** Notes the progress; {@code sent} is 0 if the packets cannot be counted yet. */
    void at(long emulatedSeconds, long sent) {
      if (emulatedSeconds >= WARM_UP_SECONDS && startNanos == 0) {
        startNanos = SYSTEM.getProcessCpuTime();
        startPackets = sent;
      }
      if (emulatedSeconds >= END_SECONDS && cpuNanos == 0) {
        cpuNanos = SYSTEM.getProcessCpuTime() - startNanos;
        packets = sent - startPackets;
        System.gc();
        heapBytes = ManagementFactory.getMemoryMXBean().getHeapMemoryUsage().getUsed();
      }
    }

    void print(String what) {
      int seconds = END_SECONDS - WARM_UP_SECONDS;
      System.out.printf(
          Locale.ROOT,
          "%s: %.1f emulated seconds in a second of CPU time, in %d MB%s%n",
          what,
          seconds * 1e9 / cpuNanos,
          heapBytes / 1_000_000,
          packets == 0
              ? ""
              : String.format(
                  Locale.ROOT,
                  "; %,d packets a second, %.2f µs each",
                  packets / seconds,
                  cpuNanos / 1e3 / packets));
    }
  }

  /** Five members a second join, and die a minute later. */
  @Test
  void cascadeSendsAsManyPacketsAsTheBareLoop() {
    Watch bare = new Watch();
    long barePackets = runBare(bare);
    bare.print("5 joins and 5 deaths a second, bare loop");
    Watch cascade = new Watch();
    double packets = runCascade(cascade);
    cascade.print("5 joins and 5 deaths a second, Cascade");

    // The bare loop has no Serf, whose intents make some more packets.
    assertThat(packets).as("packets").isCloseTo((double) barePackets, withinPercentage(25));
  }

  /** The incident's workload: random agents die and are replaced, with intents and exchanges. */
  @Test
  void replacesAgentsInTheBareLoop() {
    RandomStream random = RandomStream.of(1);
    TestPool pool = new TestPool(AGENTS, Lan.PROTOCOL, random);
    pool.exchangeTables();
    List<Address> running = new ArrayList<>(Lan.members(AGENTS));
    Watch watch = new Watch();
    for (int joined = 0; joined * REPLACEMENT_NANOS < END_SECONDS * SECOND; joined++) {
      watch.at(joined * REPLACEMENT_NANOS / SECOND, pool.packets());
      Address next = Lan.member(AGENTS + joined);
      pool.remove(running.set(random.nextInt(SERVERS, AGENTS), next));
      pool.join(next, running.get(joined % SERVERS), Lan.PROTOCOL, random.fork(next.host()));
      pool.run(REPLACEMENT_NANOS);
    }
    watch.at(END_SECONDS, pool.packets());
    watch.print("2.5 replacements a second, bare loop");

    assertThat(pool.states(running.get(0))).hasSize(AGENTS).containsOnly(State.ALIVE);
  }

  /** Returns the number of packets sent. */
  private static long runBare(Watch watch) {
    RandomStream random = RandomStream.of(1);
    TestPool pool = new TestPool(AGENTS, Lan.PROTOCOL, random);
    for (int joined = 0; joined < END_SECONDS * 5; joined++) {
      watch.at(joined / 5, pool.packets());
      Address next = Lan.member(AGENTS + joined);
      pool.join(next, Lan.member(random.nextInt(AGENTS)), Lan.PROTOCOL, random.fork(next.host()));
      if (joined >= LIVING) {
        pool.remove(Lan.member(AGENTS + joined - LIVING));
      }
      pool.run(GAP_NANOS);
    }
    watch.at(END_SECONDS, pool.packets());
    return pool.packets();
  }

  private static double runCascade(Watch watch) {
    ModelCatalog models =
        ModelCatalog.load().withBuiltIns(MetricVocabulary.ENGINE_METRICS, List.of());
    Overrides overrides =
        Overrides.set(
            "duration=" + END_SECONDS + "s",
            "configuration.platform=" + AGENTS,
            "configuration.workloads=20000",
            "configuration.gap=200ms",
            "configuration.lifetime=60s",
            "method.churn.at=0s",
            "measurements.packets=sum(total('gossip_packets_sent_total'))");
    Path file = Path.of("..", "config", "scenarios", "gossip-churn.yaml");
    try (Emulation emulation =
        Emulation.of(
            new ScenarioReader(models).read(ScenarioSource.file(file), overrides), List.of(), 1)) {
      RunResult result =
          emulation
              .listener(
                  new RunListener() {
                    @Override
                    public void onProgress(Progress progress) {
                      watch.at(progress.time().toSeconds(), 0);
                    }
                  })
              .run();
      watch.at(END_SECONDS, 0);
      return Objects.requireNonNull(result.findings().measurements().get("packets"));
    }
  }
}
