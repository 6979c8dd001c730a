package dev.cascade.models.jvm;

import static org.assertj.core.api.Assertions.assertThat;

import dev.cascade.engine.agent.Sentry;
import dev.cascade.node.Cost;
import dev.cascade.run.Emulation;
import java.io.File;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * A Tomcat on one core loses 90 % of it for five seconds, under a retrying Feign client. The
 * emulated and the real processes must end in the same regime. The real ones need two idle cores.
 */
@OnLinux
@Tag("long")
@Tag("alone")
class TomcatStormIT {
  private static final int WORK_MILLIS = 50;
  private static final int SECONDS = 40;
  private static final int SLOW_FROM = 3;
  private static final int SLOW_SECONDS = 5;

  /** The last seconds, which decide the regime. */
  private static final int JUDGED = 10;

  /** The emulated second at which the load begins. */
  private static final int BEGIN = 5;

  enum Regime {
    RECOVERS,
    STORM,
    NEITHER
  }

  private record Second(int attempts, int served, int failed) {}

  /**
   * A storm lasts if rate times attempts exceeds the capacity of 20/s. Feign's default is 5
   * attempts.
   */
  static Stream<Arguments> cases() {
    return Stream.of(
        Arguments.of(3, 5, Regime.RECOVERS),
        Arguments.of(3, 2, Regime.RECOVERS),
        Arguments.of(7, 5, Regime.STORM),
        Arguments.of(7, 2, Regime.RECOVERS),
        Arguments.of(13, 5, Regime.STORM),
        Arguments.of(13, 2, Regime.STORM));
  }

  @ParameterizedTest
  @MethodSource("cases")
  void emulatedProcessesEndInTheRegime(int rate, int attempts, Regime regime) throws Exception {
    List<String> lines = new ArrayList<>();
    JvmProgram users = users(rate, attempts).logging(lines::add);
    String slowdown =
        "{at: %ds, action: cpu, target: shop-1, percent: 90%%, duration: %ds}"
            .formatted(BEGIN + SLOW_FROM, SLOW_SECONDS);

    assertThat(Programs.emulation(server(), slowdown).with(users.entry()).run().end().failure())
        .isNull();
    assertThat(lines.get(0).strip()).startsWith(BEGIN + ".00");
    assertThat(judge("emulated", rate, attempts, lines)).isEqualTo(regime);
  }

  /** Its pool is not the JDK's. The first pattern also matches its acceptor and its poller. */
  @Test
  void emulatedThreadsPayOnceForEachRequest() throws Exception {
    JvmProgram server =
        server()
            .threadCost("http-nio-*", Cost.work(Duration.ofMillis(1)))
            .threadCost("*-exec-*", Cost.work(Duration.ofMillis(1)));
    try (Emulation emulation = Programs.emulation(server).with(users(3, 2).entry()).start()) {
      String payments = "jvm_cost_payments_total{cost=\"*-exec-*\"}";
      double ofStartUp = emulation.advanceTo(Duration.ofSeconds(BEGIN - 1)).counter(payments);

      assertThat(ofStartUp).as("the client's calls to warm up").isEqualTo(5);
      assertThat(emulation.advanceTo(Duration.ofSeconds(BEGIN + SECONDS)).counter(payments))
          .isEqualTo(ofStartUp + 3 * SECONDS);
      assertThat(emulation.runToEnd().end().failure()).isNull();
    }
  }

  private static JvmProgram program(String name) throws Exception {
    return JvmProgram.of(name, 1)
        .jars(RealSystems.classPath("storm"))
        .classes(JvmConfig.Classes.SHARED);
  }

  private static JvmProgram server() throws Exception {
    return program("shop")
        .main("Server", "shop-1", "8080", "" + WORK_MILLIS)
        .cores(1)
        .cost("Server.workUntil", Cost.work(Duration.ofMillis(WORK_MILLIS)));
  }

  private static JvmProgram users(int rate, int attempts) throws Exception {
    return program("users")
        .main(
            "Users",
            usersOf("shop-1:8080", rate, attempts, Sentry.Emulator.START.plusSeconds(BEGIN)));
  }

  @ParameterizedTest
  @MethodSource("cases")
  void realProcessesEndInTheRegime(int rate, int attempts, Regime regime, @TempDir Path folder)
      throws Exception {
    List<Process> processes = new ArrayList<>();
    try {
      Process server = start(folder, 0, "Server", "127.0.0.1", "0", "" + WORK_MILLIS);
      processes.add(server);
      String port = server.inputReader(StandardCharsets.UTF_8).readLine();
      assertThat(port).as(Files.readString(folder.resolve("Server.log"))).matches("\\d+");
      Process users =
          start(folder, 1, "Users", usersOf("127.0.0.1:" + port, rate, attempts, Instant.EPOCH));
      processes.add(users);
      assertThat(users.inputReader(StandardCharsets.UTF_8).readLine())
          .as(Files.readString(folder.resolve("Users.log")))
          .startsWith("begins");
      slowDown(server);

      assertThat(judge("real", rate, attempts, RealJvm.outputOf(users))).isEqualTo(regime);
    } finally {
      processes.forEach(process -> process.destroyForcibly().onExit().join());
    }
  }

  private static String[] usersOf(String server, int rate, int attempts, Instant begin) {
    return new String[] {
      "http://" + server, "" + rate, "" + attempts, "" + SECONDS, "" + begin.toEpochMilli()
    };
  }

  /** Stops a process for 180 of each 200 ms, which needs no privileges. */
  private static void slowDown(Process server) throws Exception {
    String script =
        "sleep %d; for i in {1..%d}; do kill -STOP $0; sleep 0.18; kill -CONT $0; sleep 0.02; done"
            .formatted(SLOW_FROM, 5 * SLOW_SECONDS);
    assertThat(new ProcessBuilder("bash", "-ec", script, "" + server.pid()).start().waitFor())
        .isZero();
  }

  /** Starts a JVM on one core. With a hosts file of its own, it asks no name server. */
  private static Process start(Path home, int core, String main, String... arguments)
      throws Exception {
    Files.writeString(home.resolve("hosts"), "127.0.0.1 localhost\n");
    ProcessBuilder command =
        RealJvm.command(
            String.join(File.pathSeparator, RealSystems.classPath("storm")),
            "-Xmx256m -XX:+UseSerialGC -Djdk.net.hosts.file=hosts",
            main,
            arguments);
    command.command().addAll(0, List.of("taskset", "-c", "" + core));
    Process process =
        command
            .directory(home.toFile())
            .redirectError(home.resolve(main + ".log").toFile())
            .start();
    CompletableFuture.delayedExecutor(2, TimeUnit.MINUTES).execute(process::destroyForcibly);
    return process;
  }

  private static Regime judge(String side, int rate, int attempts, List<String> lines) {
    List<Second> all =
        lines.stream()
            .filter(line -> line.contains("counts "))
            .map(
                line ->
                    Stream.of(line.split("counts ", 2)[1].split(" "))
                        .map(Integer::valueOf)
                        .toList())
            .map(counts -> new Second(counts.get(0), counts.get(1), counts.get(2)))
            .toList();
    assertThat(all).hasSize(SECONDS);
    assertThat(all.subList(0, SLOW_FROM).stream().mapToInt(Second::attempts).sum())
        .as("attempts before the slowdown")
        .isEqualTo(rate * SLOW_FROM);
    List<Second> last = all.subList(SECONDS - JUDGED, SECONDS);
    double sent = last.stream().mapToInt(Second::attempts).average().orElseThrow();
    double served = last.stream().mapToInt(Second::served).average().orElseThrow();
    int lastRetry =
        IntStream.rangeClosed(1, SECONDS)
            .filter(second -> all.get(second - 1).attempts() > rate)
            .max()
            .orElse(0);
    Regime regime =
        served < 0.1 * rate
            ? Regime.STORM
            : served > 0.9 * rate && sent < 1.1 * rate ? Regime.RECOVERS : Regime.NEITHER;
    System.out.printf(
        Locale.ROOT,
        "%s, %d calls/s, %d attempts: %s with %.1f sent/s and %.1f served/s; %d failed; last retry in second %d%n",
        side,
        rate,
        attempts,
        regime,
        sent,
        served,
        all.stream().mapToInt(Second::failed).sum(),
        lastRetry);
    return regime;
  }
}
