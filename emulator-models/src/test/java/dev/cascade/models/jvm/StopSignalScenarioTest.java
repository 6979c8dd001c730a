package dev.cascade.models.jvm;

import static org.assertj.core.api.Assertions.assertThat;

import dev.cascade.fault.FaultKind;
import dev.cascade.models.linux.LinuxProgram;
import dev.cascade.models.linux.Redis;
import dev.cascade.models.postgres.Postgres;
import dev.cascade.run.Emulation;
import dev.cascade.scenario.DrawableActions;
import dev.cascade.scenario.Scenario;
import dev.cascade.scenario.TopologyEntry;
import java.io.IOException;
import java.net.ServerSocket;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIf;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A program is absent from its stop signal until it is ready again. */
@OnLinux
class StopSignalScenarioTest {
  static final class Apps {
    static void stopsSlowly() throws IOException {
      Runtime.getRuntime().addShutdownHook(new Thread(Apps::pause));
      pause();
      try (ServerSocket server = new ServerSocket(80)) {
        server.accept().close();
      }
    }

    static void pause() {
      try {
        Thread.sleep(3000);
      } catch (InterruptedException unexpected) {
        throw new IllegalStateException(unexpected);
      }
    }
  }

  /** Checks the absence at each tick after the signal, and returns the log. */
  private static List<String> restart(TopologyEntry<?> shop, int second, String action) {
    Scenario scenario =
        Inspected.scenario(
            30,
            List.of(shop),
            "{at: %dms, action: %s, target: shop-1}".formatted(second * 1000 + 999, action));
    Map<Long, Boolean> isAbsent = new TreeMap<>();
    List<String> log =
        Inspected.run(
                scenario,
                all -> {
                  isAbsent.put(all.nowNanos(), Inspected.life(all, "shop").absence().isPresent());
                  return true;
                },
                any -> "")
            .result()
            .recording()
            .log();

    assertThat(new DrawableActions(scenario).offers("shop", FaultKind.Type.ROLLING_RESTART))
        .isTrue();
    List<Boolean> since =
        isAbsent.entrySet().stream()
            .filter(one -> one.getKey() >= Duration.ofSeconds(second + 1).toNanos())
            .map(Map.Entry::getValue)
            .toList();
    assertThat(since)
        .startsWith(true)
        .endsWith(false)
        .isSortedAccordingTo((a, b) -> b.compareTo(a));
    return log.stream().map(line -> line.replaceFirst(".*=== (\\w+).*", "$1")).toList();
  }

  @ParameterizedTest
  @CsvSource({"true, 10", "false, 10", "true, 1", "false, 1"})
  void jvmIsAbsentUntilItsNextStartIsReady(boolean hasSign, int second) {
    JvmProgram shop = Inspected.program("shop", Apps.class, "stopsSlowly");

    assertThat(
            restart((hasSign ? shop.waitingForPort(80) : shop).entry(), second, "rolling-restart"))
        .containsSubsequence("starts", "gets", "exits", "starts");
  }

  @ParameterizedTest
  @ValueSource(strings = {"rolling-restart", "kill, duration: 1s"})
  void jobThatIsCutShortRunsAgainBeforeItsDependents(String action) {
    Scenario scenario =
        Inspected.scenario(
            20,
            List.of(
                Inspected.program("job", Apps.class, "pause").entry(),
                Inspected.program("shop", Apps.class, "stopsSlowly").dependsOn("job").entry()),
            "{at: 2s, action: %s, target: job-1}".formatted(action));

    assertThat(String.join("\n", Emulation.of(scenario).run().recording().log()))
        .containsSubsequence(
            "job-1 === starts", "job-1 === starts", "exits with status 0", "shop-1 === starts");
  }

  @Test
  void killInTheFirstStartLeadsToAnother() {
    JvmProgram shop = Inspected.program("shop", Apps.class, "stopsSlowly").waitingForPort(80);

    assertThat(restart(shop.entry(), 1, "kill, duration: 1ms"))
        .containsSubsequence("starts", "starts", "is");
  }

  @Test
  @EnabledIf("dev.cascade.models.linux.LinuxProgram#isAvailable")
  void linuxProgramRestarts() {
    LinuxProgram shop = LinuxProgram.of("shop", 1).command("sleep", "99");

    assertThat(restart(shop.entry(), 10, "rolling-restart"))
        .containsSubsequence("gets", "exits", "starts");
  }

  @Test
  @EnabledIf("dev.cascade.models.linux.Redis#isAvailable")
  void redisRestarts() {
    assertThat(restart(Redis.named("shop").entry(), 10, "rolling-restart"))
        .containsSubsequence("gets", "exits", "starts", "is");
  }

  @Test
  @EnabledIf("dev.cascade.models.postgres.Postgres#isAvailable")
  void postgresRestarts() {
    assertThat(restart(Postgres.named("shop").entry(), 10, "rolling-restart"))
        .containsSubsequence("gets", "exits", "starts", "is");
  }
}
