package dev.cascade.models;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;

import dev.cascade.engine.agent.Instrumenting;
import dev.cascade.models.cache.CacheConfig;
import dev.cascade.models.cache.CacheModel;
import dev.cascade.run.Emulation;
import dev.cascade.scenario.Scenario;
import dev.cascade.scenario.Settings;
import dev.cascade.scenario.TopologyEntry;
import dev.cascade.scenario.patch.ScenarioPatch;
import dev.cascade.testkit.Processes;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runs of a search in a JVM that cannot write the agent's jar, so each attempt to use it shows. */
class WithoutAgentIT {
  @Test
  void onlyAUsersProcessNeedsTheAgentAndWarnsWithoutIt(@TempDir Path folder)
      throws IOException, InterruptedException {
    String classPath = System.getProperty("java.class.path");
    String java = Path.of(System.getProperty("java.home"), "bin", "java").toString();

    Process jvm =
        new ProcessBuilder(
                java,
                "-XX:TieredStopAtLevel=1",
                "-Djava.io.tmpdir=" + folder.resolve("missing"),
                "-cp",
                classPath,
                getClass().getName())
            .redirectErrorStream(true)
            .start();

    assertThat(new String(jvm.getInputStream().readAllBytes(), UTF_8))
        .contains("cache: []", "attempts: 0", "own: [Calls to the real clock", "may pass falsely");
    assertThat(jvm.waitFor()).isZero();
  }

  public static void main(String[] arguments) {
    CacheConfig config = Settings.of(CacheConfig.class, "{maxMemory: 1Gi}");
    printWarnings(new TopologyEntry<>("cache", new CacheModel(), config, 1, List.of(), Map.of()));
    System.out.println("attempts: " + Instrumenting.warnings().size());
    printWarnings(Processes.process("own", env -> Behaviors.ignore()));
  }

  private static void printWarnings(TopologyEntry<?> entry) {
    try (Emulation one =
        Emulation.of(Scenario.named("agent").duration(ofSeconds(2)).entry(entry))
            .with(ScenarioPatch.EMPTY.set("survives", Map.of("draw", false)))) {
      System.out.println(entry.name() + ": " + one.run().findings().checks().unused());
    }
  }
}
