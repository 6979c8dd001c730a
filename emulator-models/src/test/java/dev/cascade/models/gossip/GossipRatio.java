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
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import org.junit.jupiter.api.Test;

/**
 * Compares Cascade with a bare loop of its memberlist code, with 2,000 agents. Five members a
 * second join, and die a minute later. The bare loop has no network, mailboxes, CPU or accounts. No
 * test run includes it: docs/performance.md has the command.
 */
class GossipRatio {
  private static final int AGENTS = 2000;
  private static final long GAP_NANOS = 200_000_000L;
  private static final int LIVING = 300; // for a minute, five a second
  private static final int WARM_UP_SECONDS = 70; // until members die as fast as they join
  private static final int END_SECONDS = 110;

  private static final OperatingSystemMXBean SYSTEM =
      (OperatingSystemMXBean) ManagementFactory.getOperatingSystemMXBean();

  /** CPU time of the whole process between the end of the warm-up and the end. */
  private static final class Watch {
    private long startNanos;
    private double cpuSeconds;

    void at(long emulatedSeconds) {
      if (emulatedSeconds >= WARM_UP_SECONDS && startNanos == 0) {
        startNanos = SYSTEM.getProcessCpuTime();
      }
      if (emulatedSeconds >= END_SECONDS && cpuSeconds == 0) {
        cpuSeconds = (SYSTEM.getProcessCpuTime() - startNanos) / 1e9;
      }
    }

    double timesRealTime() {
      return (END_SECONDS - WARM_UP_SECONDS) / cpuSeconds;
    }
  }

  @Test
  void protocolCodeAloneTakesMostOfTheTime() {
    Watch bare = new Watch();
    long barePackets = runBare(bare);
    Watch cascade = new Watch();
    double packets = runCascade(cascade);

    System.out.printf(
        "2,000 agents, 5 joins and 5 deaths a second: bare loop %.1f times real time, Cascade %.1f,"
            + " ratio %.2f%n",
        bare.timesRealTime(),
        cascade.timesRealTime(),
        cascade.timesRealTime() / bare.timesRealTime());
    // The bare loop has no Serf, whose intents make some more packets.
    assertThat(packets).as("packets").isCloseTo(barePackets, withinPercentage(25));
  }

  /** Returns the number of packets sent. */
  private static long runBare(Watch watch) {
    RandomStream random = RandomStream.of(1);
    TestPool pool = new TestPool(AGENTS, Lan.PROTOCOL, random);
    for (int joined = 0; joined < END_SECONDS * 5; joined++) {
      watch.at(joined / 5);
      Address next = Lan.member(AGENTS + joined);
      pool.join(next, Lan.member(random.nextInt(AGENTS)), Lan.PROTOCOL, random.fork(next.host()));
      if (joined >= LIVING) {
        pool.remove(Lan.member(AGENTS + joined - LIVING));
      }
      pool.run(GAP_NANOS);
    }
    watch.at(END_SECONDS);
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
                      watch.at(progress.time().toSeconds());
                    }
                  })
              .run();
      watch.at(Duration.ofSeconds(END_SECONDS).toSeconds());
      return Objects.requireNonNull(result.findings().measurements().get("packets"));
    }
  }
}
