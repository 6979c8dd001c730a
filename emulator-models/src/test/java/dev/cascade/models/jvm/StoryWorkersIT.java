package dev.cascade.models.jvm;

import static dev.cascade.testkit.AtEachStep.Fault.DELAY;
import static dev.cascade.testkit.AtEachStep.Fault.KILL;
import static dev.cascade.testkit.AtEachStep.Fault.LOST_REPLY;
import static dev.cascade.testkit.AtEachStep.Fault.LOST_REQUEST;
import static org.assertj.core.api.Assertions.assertThat;

import dev.cascade.cluster.Cluster;
import dev.cascade.cluster.ClusterSettings;
import dev.cascade.engine.check.ProgramModel;
import dev.cascade.run.remote.EmulationWorker;
import dev.cascade.scenario.Scenario;
import dev.cascade.scenario.ScenarioBuilder;
import dev.cascade.testkit.AtEachStep;
import dev.cascade.testkit.Story;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.function.Consumer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.platform.engine.TestExecutionResult;
import org.junit.platform.engine.discovery.DiscoverySelectors;
import org.junit.platform.launcher.TestExecutionListener;
import org.junit.platform.launcher.TestIdentifier;
import org.junit.platform.launcher.core.LauncherDiscoveryRequestBuilder;
import org.junit.platform.launcher.core.LauncherFactory;

/** Runs the points of stories in other JVMs. */
@OnLinux
class StoryWorkersIT {
  private static final String FOLDER = "story.folder";
  private static final String PATH = "story.path";
  private static final int LAUNCHES_MAX = 5;

  private final PrintStream out = System.out;
  private final PrintStream err = System.err;
  private final ByteArrayOutputStream printed = new ByteArrayOutputStream();

  @BeforeEach
  void capture() {
    PrintStream both = new PrintStream(printed, true, StandardCharsets.UTF_8);
    System.setOut(both);
    System.setErr(both);
  }

  @AfterEach
  void restore() {
    System.setOut(out);
    System.setErr(err);
    System.clearProperty(FOLDER);
    System.clearProperty(PATH);
    System.clearProperty(ProgramModel.ONLY_NAMED_JARS);
  }

  private String output() {
    return printed.toString(StandardCharsets.UTF_8).replaceAll("\\s+", " ");
  }

  /** Returns each test's result by its name, without the paths of its files. */
  private static Map<String, String> launch(
      Class<?> type, String method, Map<String, String> settings, Consumer<String> onStart) {
    Map<String, String> results = new LinkedHashMap<>();
    LauncherFactory.create()
        .execute(
            LauncherDiscoveryRequestBuilder.request()
                .selectors(DiscoverySelectors.selectMethod(type, method, Story.class.getName()))
                .configurationParameters(settings)
                .build(),
            new TestExecutionListener() {
              @Override
              public void executionStarted(TestIdentifier test) {
                onStart.accept(test.getDisplayName());
              }

              @Override
              public void executionFinished(TestIdentifier test, TestExecutionResult result) {
                results.put(
                    test.getDisplayName(),
                    result.getStatus()
                        + result
                            .getThrowable()
                            .map(one -> " " + one.getMessage().replaceAll("(?s)Files:.*", ""))
                            .orElse(""));
              }
            });
    return results;
  }

  private static Map<String, String> launch(
      Class<?> type, String method, Map<String, String> settings) {
    return launch(type, method, settings, name -> {});
  }

  @Test
  void twoJvmsGiveTheResultsOfOne() {
    System.setProperty(PATH, "/retry");
    Map<String, String> alone = launch(OfProperty.class, "story", Map.of());

    // The JVMs race for the points, and a slow worker may get only the two violated ones.
    for (int i = 0; i < LAUNCHES_MAX && !output().matches(".* other JVMs [1-6] .*"); i++) {
      assertThat(launch(OfProperty.class, "story", Map.of("cascade.jvms", "2")))
          .containsExactlyEntriesOf(alone);
    }
    assertThat(output())
        .containsPattern("6 of 8 points hold, 2 violated.* other JVMs [1-6] ")
        .doesNotContain("warning");
  }

  @Test
  void pointsHoldAfterTheChangeToFreshClasses() {
    Map<String, String> results =
        launch(Stories.Bugs.class, "restartNeedsFreshClasses", Map.of("cascade.jvms", "2"));

    assertThat(results).containsKey("all 4 points");
    assertThat(results.values()).containsOnly("SUCCESSFUL");
    assertThat(output()).contains("goes on with fresh classes");
  }

  @Test
  void lostWorkerLosesNoPoint() {
    Map<String, String> results =
        launch(
            Stories.Bugs.class,
            "retryWithKey",
            Map.of("cascade.jvms", "2"),
            name -> {
              if (name.startsWith("loss of POST")) {
                ProcessHandle.current()
                    .children()
                    .filter(child -> child.info().command().orElse("").endsWith("java"))
                    .forEach(ProcessHandle::destroyForcibly);
              }
            });

    assertThat(results.values()).containsOnly("SUCCESSFUL");
    assertThat(output()).contains("The others run its points.", "13 of 13 points hold");
  }

  @Test
  void refusesAWorkerWhoseFilesDiffer(@TempDir Path folder) {
    System.setProperty(FOLDER, folder.toString());

    assertThat(launch(WithOwnFiles.class, "story", Map.of("cascade.jvms", "2")).values())
        .containsOnly("SUCCESSFUL");
    assertThat(output()).contains("gets no point. Its files for (ledger) differ.", "other JVMs 0 ");
  }

  @Test
  @Tag("long")
  void nodeRunsPoints() {
    try (Cluster node = EmulationWorker.join(ClusterSettings.local())) {
      launch(Stories.Bugs.class, "retryWithKey", Map.of("cascade.cluster", node.address()));
    }

    assertThat(output()).containsPattern("13 of 13 points hold.* other JVMs [1-9]");
  }

  @Test
  void nodeRunsNoTestWithoutPermission() {
    System.setProperty(ProgramModel.ONLY_NAMED_JARS, "node");
    try (Cluster node = EmulationWorker.join(ClusterSettings.local())) {
      launch(Stories.Bugs.class, "refusal", Map.of("cascade.cluster", node.address()));
    }

    assertThat(output())
        .contains("Maybe start it with --allow-binaries", "2 of 2 points hold", "other JVMs 0 ");
  }

  @ParameterizedTest
  @CsvSource({
    "cascade.jvms, many, cascade.jvms (many) must be a number from 1 to 64",
    "cascade.keys, keys, cascade.keys goes with cascade.cluster",
    "cascade.cluster, somewhere, (somewhere) of cascade.cluster is not HOST:PORT"
  })
  void rejectsWrongSetting(String key, String value, String words) {
    assertThat(launch(Stories.Bugs.class, "refusal", Map.of(key, value)).get("refusal(Story)"))
        .contains("FAILED", words);
  }

  /** Its system depends on a property that only the test's JVM has. */
  static class OfProperty {
    static ScenarioBuilder system() {
      return StoryPrograms.system()
          .entry(
              JvmProgram.of("spare", 1)
                  .main(StoryPrograms.Ledger.class, System.getProperty(PATH))
                  .entry());
    }

    @AtEachStep(
        of = "shop",
        faults = {KILL, LOST_REQUEST, LOST_REPLY, DELAY})
    void story(Story story) throws Exception {
      Stories.OfShop.chargesOnce(story, "/retry");
    }
  }

  /** Each JVM has another file on the ledger's class path, which no run reads. */
  static class WithOwnFiles {
    static ScenarioBuilder system() {
      String process = Long.toString(ProcessHandle.current().pid());
      Path own = Path.of(System.getProperty(FOLDER), process);
      try {
        Files.writeString(Files.createDirectories(own).resolve("build.txt"), process);
      } catch (IOException failed) {
        throw new UncheckedIOException(failed);
      }
      return Scenario.named("shop")
          .entry(
              JvmProgram.of("ledger", 1)
                  .main(StoryPrograms.Ledger.class)
                  .jars(own.toString())
                  .waitingForPort(80)
                  .entry());
    }

    @AtEachStep(of = "ledger", faults = AtEachStep.Fault.LOST_REPLY)
    void story(Story story) {
      story.attempt(() -> StoryPrograms.call("ledger/add?charges"));
      story.settle();
    }
  }
}
