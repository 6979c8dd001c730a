package dev.cascade.run;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.cascade.analysis.AnswerSearch;
import dev.cascade.node.HostSpec;
import dev.cascade.node.Model;
import dev.cascade.node.Placement;
import dev.cascade.node.ProcessSpec;
import dev.cascade.run.folder.RunFolder;
import dev.cascade.run.folder.RunFolderWriter;
import dev.cascade.run.remote.ResultFormat;
import dev.cascade.scenario.ModelCatalog;
import dev.cascade.scenario.Overrides;
import dev.cascade.scenario.Scenario;
import dev.cascade.scenario.ScenarioException;
import dev.cascade.scenario.ScenarioFile;
import dev.cascade.scenario.ScenarioReader;
import dev.cascade.scenario.ScenarioSource;
import dev.cascade.schedule.Schedule;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A run whose task and result are sent as bytes leaves the same files as a local run. */
class RunTaskScenarioTest {
  private static final ScenarioFile FILE =
      Stage.file(
          """
          method: [{name: cut, at: 20s, action: crash, target: {name: a, mode: one}, duration: 10s}]
          steadyState: {title: All talk, probes: [{name: talks, expr: "sum(rate('pings_total', '2s')) > 1"}]}
          properties:
            - {name: heard, always: "sum(rate('pings_total{to=\\"b-1\\"}', '2s')) > 38"}
            - {name: silent, sometimes: "sum(rate('pings_total', '2s')) == 0"}
          thresholds: {calls_total: ['count>10', 'count<20']}
          timeline:
            - {name: began, clock: "14:00", given: event('cut')}
            - {name: less, clock: "14:01", emergent: "sum(rate('pings_total', '2s')) < 70"}
          measurements:
            lost: {expr: sum(total('pings_total')), minus: {method.cut.enabled: false}}
          mitigations:
            - {name: longer, set: {method.cut.duration: 20s}}
            - {name: later, set: {method.cut.at: 30s}}
          expect: {base: {heard: any}, longer: {heard: violated, silent: violated}}
          """);

  @TempDir private Path runs;

  /** Throws after ten seconds. */
  private static final class Fragile implements Model<Fragile.Config> {
    record Config() {}

    @Override
    public String name() {
      return "fragile";
    }

    @Override
    public String summary() {
      return "Breaks.";
    }

    @Override
    public Class<Config> configType() {
      return Config.class;
    }

    @Override
    public void place(Placement<Config> placement) {
      placement.template(
          "host",
          HostSpec.cores(1),
          boot ->
              boot.start(
                  "main",
                  ProcessSpec.<String>of(
                      env ->
                          Behaviors.withTimers(
                              timers -> {
                                timers.startSingleTimer("break", Duration.ofSeconds(10));
                                return Behaviors.receiveMessage(
                                    message -> {
                                      throw new IllegalStateException(
                                          "It broke.", new IOException("The reason."));
                                    });
                              }))));
      placement.replicas("host");
    }
  }

  private static final ModelCatalog MODELS =
      ModelCatalog.of(List.of(new Chatter(), new Fragile()))
          .withBuiltIns(MetricVocabulary.ENGINE_METRICS, List.of());

  private static final EmulationFactory OTHER_JVM = new EmulationFactory(MODELS);

  private static Emulation there(Emulation here) {
    return OTHER_JVM.emulation(RunTask.read(here.task().write()));
  }

  private static RunResult back(RunResult there, RunResult here) {
    return ResultFormat.read(ResultFormat.write(there), here.scenario(), here.options());
  }

  /** All files of a run's folder, which are made as if both runs had taken as long. */
  private Map<String, String> files(RunResult result) throws IOException {
    RunResult.End end = result.end();
    RunResult.End timeless =
        new RunResult.End(end.ending(), end.virtualTime(), Duration.ZERO, end.failure());
    RunFolder folder =
        RunFolderWriter.begin(runs, result.scenario(), Instant.EPOCH)
            .finish(
                new RunResult(
                    result.scenario(),
                    result.options(),
                    timeless,
                    result.findings(),
                    result.recording()),
                AnswerSearch.of(result),
                "the command");
    Map<String, String> files = new TreeMap<>();
    try (Stream<Path> all = Files.list(folder.path())) {
      for (Path file : all.toList()) {
        files.put(
            file.getFileName().toString(), Files.readString(file, StandardCharsets.ISO_8859_1));
      }
    }
    return files;
  }

  private RunResult assertSameElsewhere(Emulation emulation) throws IOException {
    Emulation other = there(emulation);
    RunResult here = emulation.run();
    RunResult read = back(other.run(), here);

    assertThat(files(read)).isEqualTo(files(here)).hasSizeGreaterThan(8);
    assertThat(read.findings()).isEqualTo(here.findings());
    assertThat(read.recording().requests()).isEqualTo(here.recording().requests());
    assertThat(read.recording().schedule()).isEqualTo(here.recording().schedule());
    return read;
  }

  @Tag("incident")
  @Test
  void aFilesVariantIsTheSame() throws IOException {
    RunResult base = assertSameElsewhere(Emulation.of(FILE, List.of(), 3));
    RunResult longer = assertSameElsewhere(Emulation.of(FILE, List.of("longer"), 77));
    assertSameElsewhere(Emulation.of(FILE, List.of("later", "longer"), 4));

    assertThat(base.findings().measurements().get("lost"))
        .as("relative to the control run")
        .isNegative();
    assertThat(longer.scenario().active()).containsExactly("longer");
  }

  @Tag("incident")
  @Test
  void aScenarioWithoutItsFileIsTheSame() throws IOException {
    for (List<String> active :
        List.of(List.<String>of(), List.of("longer"), List.of("later", "longer"))) {
      assertSameElsewhere(Emulation.of(FILE.scenario(active).seed(5)));
    }
    RunResult explored =
        assertSameElsewhere(Emulation.of(FILE.scenario().schedule(Schedule.RANDOM)));

    assertThat(explored.recording().schedule()).isNotNull();
  }

  @Test
  void aScenarioBuiltInJavaIsTheSame() throws IOException {
    Scenario built =
        Scenario.named("built")
            .duration(Duration.ofSeconds(30))
            .entry("a", new Chatter(), new Chatter.Config("b"), 2)
            .entry("b", new Chatter(), new Chatter.Config("a"), 1)
            .build(Stage.CATALOG);

    assertSameElsewhere(Emulation.of(built).options(RunOptions.DEFAULT.shards(2).checked(true)));
  }

  @Test
  void aRunThatIsStoppedIsTheSame() throws IOException {
    Emulation here = Emulation.of(FILE, List.of(), 3);
    Emulation other = there(here);
    RunResult stopped = here.start().advanceTo(Duration.ofSeconds(25)).giveUp();

    RunResult read = back(other.start().advanceTo(Duration.ofSeconds(25)).giveUp(), stopped);

    assertThat(read.end().ending()).isEqualTo(Ending.STOPPED);
    assertThat(files(read)).isEqualTo(files(stopped));
    assertThat(read.findings().measurements()).containsEntry("lost", null);
  }

  @Test
  void aFailureKeepsItsStackTrace() throws IOException {
    ScenarioFile file =
        new ScenarioReader(MODELS)
            .read(
                new ScenarioSource(
                    "fragile.yaml",
                    """
                    apiVersion: cascade/v1alpha1
                    kind: Scenario
                    metadata: {name: fragile}
                    spec: {duration: 60s, topology: [{name: a, model: fragile}]}
                    """),
                Overrides.NONE);
    RunResult here = Emulation.of(file, List.of(), 1).run();

    RunResult read = back(here, here);

    assertThat(here.end().failure()).isNotNull();
    assertThat(files(read)).isEqualTo(files(here));
    assertThat(printed(read)).isEqualTo(printed(here)).contains("Caused by: java.io.IOException");
  }

  @SuppressWarnings("NullAway") // the run failed with a cause
  private static String printed(RunResult result) {
    StringWriter text = new StringWriter();
    result.end().failure().cause().printStackTrace(new PrintWriter(text, true));
    return text.toString();
  }

  @Test
  void anotherScenarioIsRejected() {
    Emulation emulation = Emulation.of(FILE, List.of(), 3);
    RunTask task = emulation.task();
    RunTask other =
        new RunTask(
            task.name(),
            task.text(),
            false,
            List.of(),
            3,
            null,
            task.options(),
            "0123456789abcdef",
            false);
    RunResult result = emulation.run();

    assertThatThrownBy(() -> OTHER_JVM.emulation(other))
        .hasMessageStartingWith("The scenario (stage) differs in this JVM: its hash is");
    assertThatThrownBy(
            () ->
                ResultFormat.read(
                    ResultFormat.write(result), FILE.scenario("longer"), RunOptions.DEFAULT))
        .hasMessage(
            "The result is of (stage, seed 3, mitigations []), not of (stage, seed 3, mitigations [longer]).");
  }

  @Test
  void aBriefResultHasAllFindingsAndNoSeries() {
    Emulation emulation = Emulation.of(FILE, List.of(), 3).brief();
    RunResult whole = emulation.run();

    RunResult brief = back(whole.brief(), whole);

    assertThat(RunTask.read(emulation.task().write()).isBrief()).isTrue();
    assertThat(brief.findings()).isEqualTo(whole.findings());
    assertThat(brief.recording().traceHash()).isEqualTo(whole.recording().traceHash());
    assertThat(brief.recording().series().ticks()).isZero();
    assertThat(whole.recording().series().ticks()).isPositive();
  }

  @Test
  void aMissingModelIsNamed() {
    RunTask task = Emulation.of(FILE, List.of(), 3).task();
    EmulationFactory withoutModels = new EmulationFactory(ModelCatalog.of(List.of()));

    assertThatThrownBy(() -> withoutModels.emulation(task))
        .isInstanceOf(ScenarioException.class)
        .hasMessageContaining("chatter");
  }
}
