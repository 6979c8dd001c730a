package dev.cascade.models;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import dev.cascade.engine.WorkCounts;
import dev.cascade.run.Emulation;
import dev.cascade.run.MetricVocabulary;
import dev.cascade.run.RunOptions;
import dev.cascade.run.RunResult;
import dev.cascade.scenario.Mitigation;
import dev.cascade.scenario.ModelCatalog;
import dev.cascade.scenario.Overrides;
import dev.cascade.scenario.ScenarioFile;
import dev.cascade.scenario.ScenarioReader;
import dev.cascade.scenario.ScenarioSource;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/** Every scenario that comes with Cascade, shortened, in each of its variants. */
class ShippedScenariosScenarioTest {
  static final Path FOLDER = Path.of("..", "config", "scenarios");

  /** Reading a file checks all its variants, so it is done once. */
  private static final Map<Path, ScenarioFile> SHORTENED = new TreeMap<>();

  /** The file with a duration that a test can wait for. */
  static ScenarioFile read(Path file) {
    return SHORTENED.computeIfAbsent(file, unused -> read(file, shortened(file)));
  }

  static ScenarioFile read(Path file, Overrides overrides) {
    ModelCatalog models =
        ModelCatalog.load().withBuiltIns(MetricVocabulary.ENGINE_METRICS, List.of());
    return new ScenarioReader(models).read(ScenarioSource.file(file), overrides);
  }

  private static Overrides shortened(Path file) {
    if (file.endsWith("journald-restart.yaml")) { // fourteen variants: until the first units run
      return Overrides.set(
          "warmup=80s",
          "duration=110s",
          "mitigations.no-fix.set.duration=110s",
          "mitigations.slow-operators.set.duration=110s",
          "configuration.apps=15");
    }
    if (file.endsWith("gossip-churn.yaml")) {
      return Overrides.set("duration=5m10s", "configuration.workloads=100");
    }
    if (file.endsWith("ungraceful-scale-down.yaml")) {
      return Overrides.set("duration=5m10s", "configuration.pods=20", "configuration.others=20");
    }
    if (file.endsWith("gossip-poisoning.yaml")) {
      return Overrides.set(
          "duration=5m10s",
          "configuration.quiet=10",
          "configuration.chatty=2",
          "configuration.production=2",
          "configuration.others=5",
          "topology.vault.leases=100");
    }
    if (file.getFileName().toString().matches("(gossip|lifeguard)-.*")) {
      return Overrides.set("duration=5m10s", "configuration.members=30");
    }
    return file.endsWith("version-rollback.yaml") // 200 services, twenty times
        ? Overrides.set("duration=5m10s", "configuration.count=6", "configuration.cell=2")
        : Overrides.set("duration=5m10s");
  }

  /** Mitigations run only with -Pfull. */
  private static Stream<String> mitigations(Path file) {
    return Boolean.getBoolean("cascade.full")
        ? read(file).mitigations().stream().map(Mitigation::name)
        : Stream.empty();
  }

  static Stream<Arguments> variants() throws IOException {
    try (Stream<Path> files = Files.list(FOLDER)) {
      return files.sorted().toList().stream()
          .flatMap(
              file ->
                  Stream.concat(Stream.of("base"), mitigations(file))
                      .map(variant -> Arguments.of(file.getFileName().toString(), variant)));
    }
  }

  /**
   * Shards share only network messages, so any dependence on sharding shows between one and three.
   */
  @ParameterizedTest(name = "{0}, {1}")
  @MethodSource("variants")
  void isTheSameOnThreeShardsWithEveryMessageSerialized(String file, String variant) {
    ScenarioFile scenario = read(FOLDER.resolve(file));
    List<String> mitigations = variant.equals("base") ? List.of() : List.of(variant);

    RunResult one = Emulation.of(scenario.scenario(mitigations)).run();
    RunResult three =
        Emulation.of(scenario.scenario(mitigations))
            .options(RunOptions.DEFAULT.shards(3).checked(true))
            .run();

    assertThat(one.recording().series().misdeclared(one.recording().metrics())).isEmpty();
    assertThat(three.end().failure()).isNull();
    assertThat(three.recording().traceHash()).isEqualTo(one.recording().traceHash());
    assertThat(three.recording().messages()).isEqualTo(one.recording().messages());
    assertThat(three.recording().work()).isEqualTo(one.recording().work());
    assertAllWorkIsAccountedFor(one.recording());
    assertThat(three.findings().measurements()).isEqualTo(one.findings().measurements());
    assertThat(three.recording().journal()).isEqualTo(one.recording().journal());
  }

  /**
   * Checks that the work ledger matches the messages handled and the CPU time the cores report.
   * Cores round a job's end up to a whole nanosecond, so each message may use one extra.
   */
  private static void assertAllWorkIsAccountedFor(RunResult.Recording recording) {
    WorkCounts work = recording.work();
    long handled = recording.messages().handled();
    assertThat(work.total().messages()).isEqualTo(handled);
    assertThat(work.total().cpuNanos()).isCloseTo(work.cpuNanosUsed(), within(handled));
    if (work.cpuNanosUsed() > 0) { // a server may hold its threads only
      assertThat(work.total().cpuNanos()).isGreaterThan(1_000 * handled); // else a weak check
    }
    assertThat(work.unfinished().messages()).isNotNegative();
    assertThat(work.unfinished().cpuNanos()).isNotNegative();
    assertThat(work.unfinished().requests()).isNotNegative();
    assertThat(work.of(WorkCounts.End.ANSWERED).requests()).isPositive();
  }
}
