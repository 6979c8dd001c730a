package dev.cascade.models.jvm;

import static org.assertj.core.api.Assertions.assertThat;

import dev.cascade.run.Emulation;
import dev.cascade.scenario.DrawnSteps;
import dev.cascade.scenario.Scenario;
import dev.cascade.scenario.ScenarioBuilder;
import dev.cascade.schedule.Schedule;
import java.io.File;
import java.lang.management.ManagementFactory;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.DoubleSummaryStatistics;
import java.util.Iterator;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * The leader of three ZooKeeper servers fails, on the real loopback and emulated. Outcomes must
 * agree. Times depend on the machine's load, and are only printed.
 */
@OnLinux
@Tag("long")
@Tag("alone")
class ZooKeeperRealityIT {
  private static final int RUNS = 3;
  private static final int SERVERS = 3;
  private static final String CLIENT = "Failover";
  private static final String LEADS = "leads: ";

  /** The client writes for this time before the fault. */
  private static final int WARM_SECONDS = 3;

  @ParameterizedTest
  @CsvSource({"KILL, crash", "STOP, pause"})
  void failoverHasTheRealOutcome(String signal, String action, @TempDir Path folder)
      throws Exception {
    List<List<String>> real = new ArrayList<>();
    List<List<String>> emulated = new ArrayList<>();
    for (int run = 1; run <= RUNS; run++) {
      emulated.add(emulated(action, run));
    }
    for (int run = 1; run <= RUNS; run++) {
      real.add(real(signal, Files.createDirectory(folder.resolve("run-" + run))));
      System.out.printf(
          Locale.ROOT,
          "SIG%s, real run %d: load %.1f on %d cores%n",
          signal,
          run,
          ManagementFactory.getOperatingSystemMXBean().getSystemLoadAverage(),
          Runtime.getRuntime().availableProcessors());
    }

    assertThat(Stream.concat(real.stream(), emulated.stream()))
        .as("the real runs, then the emulated ones")
        .map(lines -> after("outcome: ", lines).sorted().toList())
        .containsOnly(
            List.of(
                "[Mode: follower, Mode: leader]",
                "via follower [Disconnected, SyncConnected], lost []",
                "via leader [Disconnected, SyncConnected], lost []"));
    System.out.println("Seconds as mean (least-most); aim: within 20 % or a second");
    for (String figure : List.of("new leader", "write via follower", "write via leader")) {
      DoubleSummaryStatistics measured = seconds(figure, real);
      DoubleSummaryStatistics predicted = seconds(figure, emulated);
      boolean isMet =
          Math.abs(predicted.getAverage() - measured.getAverage())
              <= Math.max(1, 0.2 * measured.getAverage());
      System.out.printf(
          "%-18s real %s, emulated %s: %s%n",
          figure, text(measured), text(predicted), isMet ? "met" : "MISSED");
    }
  }

  private static Stream<String> after(String mark, List<String> lines) {
    return lines.stream().filter(line -> line.contains(mark)).map(line -> line.split(mark, 2)[1]);
  }

  private static DoubleSummaryStatistics seconds(String figure, List<List<String>> runs) {
    return runs.stream()
        .map(lines -> after(figure + " took: ", lines).findFirst().orElseThrow())
        .mapToDouble(Double::parseDouble)
        .summaryStatistics();
  }

  private static String text(DoubleSummaryStatistics seconds) {
    return String.format(
        Locale.ROOT, "%.2f (%.2f-%.2f)", seconds.getAverage(), seconds.getMin(), seconds.getMax());
  }

  /** A first run shows which server leads with this seed, and when the client learns that. */
  private static List<String> emulated(String action, long seed) throws Exception {
    String line =
        clientLog(seed, 10).stream().filter(one -> one.contains(LEADS)).findFirst().orElseThrow();
    long atMillis = Math.round(1000 * (Double.parseDouble(line.split("s ", 2)[0]) + WARM_SECONDS));
    List<String> lines =
        clientLog(
            seed,
            60,
            "{at: %dms, action: %s, target: zk-%s/zk}"
                .formatted(atMillis, action, line.split(LEADS, 2)[1]));
    assertThat(lines).contains(line);
    return lines;
  }

  private static List<String> clientLog(long seed, int seconds, String... steps) throws Exception {
    String[] jars = RealSystems.classPath("zookeeper");
    List<String> lines = new ArrayList<>();
    ScenarioBuilder builder =
        Scenario.named("failover")
            .duration(Duration.ofSeconds(seconds))
            .entry(RealSystems.zooKeeper().jars(jars).classes(JvmConfig.Classes.SHARED).entry())
            .entry(
                JvmProgram.of("client", 1)
                    .jars(jars)
                    .classes(JvmConfig.Classes.SHARED)
                    .main(CLIENT, "zk-1:2181", "zk-2:2181", "zk-3:2181")
                    .logging(lines::add)
                    .entry());
    Emulation plain = Emulation.of(builder);
    Scenario scenario =
        (steps.length == 0 ? plain : plain.with(DrawnSteps.adding(List.of(steps)))).scenario();
    try (Emulation emulation = Emulation.of(scenario.seed(seed).schedule(Schedule.RANDOM))) {
      assertThat(emulation.run().end().failure()).isNull();
    }
    return lines;
  }

  private static List<String> real(String signal, Path folder) throws Exception {
    Iterator<Integer> ports = RealJvm.freePorts(3 * SERVERS).iterator();
    String settings =
        Pattern.compile("zk-\\d:2888:3888")
            .matcher(RealSystems.ZOOKEEPER)
            .replaceAll(any -> "127.0.0.1:" + ports.next() + ":" + ports.next());
    List<Process> processes = new ArrayList<>();
    try {
      String[] addresses = new String[SERVERS];
      for (int i = 0; i < SERVERS; i++) {
        Path home = Files.createDirectory(folder.resolve("zk-" + (i + 1)));
        int port = ports.next();
        addresses[i] = "127.0.0.1:" + port;
        Files.writeString(home.resolve("myid"), Integer.toString(i + 1));
        Files.writeString(
            home.resolve("zoo.cfg"),
            settings
                .replace("=/data", "=" + home)
                .replace("=2181", "=" + port + "\nclientPortAddress=127.0.0.1"));
        processes.add(start(home, "org.apache.zookeeper.server.quorum.QuorumPeerMain", "zoo.cfg"));
      }
      Process client = start(folder, CLIENT, addresses);
      processes.add(client);
      CompletableFuture.delayedExecutor(3, TimeUnit.MINUTES).execute(client::destroyForcibly);
      String first = client.inputReader(StandardCharsets.UTF_8).readLine();
      assertThat(first).startsWith(LEADS);
      Process leader = processes.get(Integer.parseInt(first.substring(LEADS.length())) - 1);
      TimeUnit.SECONDS.sleep(WARM_SECONDS);
      RealJvm.signal(leader, signal);
      return RealJvm.outputOf(client);
    } finally {
      processes.forEach(process -> process.destroyForcibly().onExit().join());
    }
  }

  /** With a hosts file of its own, it asks no name server. */
  private static Process start(Path home, String main, String... arguments) throws Exception {
    Files.writeString(home.resolve("hosts"), "127.0.0.1 localhost\n");
    return RealJvm.command(
            String.join(File.pathSeparator, RealSystems.classPath("zookeeper")),
            "-Xmx256m -XX:+UseSerialGC -Djdk.net.hosts.file=hosts",
            main,
            arguments)
        .directory(home.toFile())
        .redirectError(home.resolve("log").toFile())
        .start();
  }
}
