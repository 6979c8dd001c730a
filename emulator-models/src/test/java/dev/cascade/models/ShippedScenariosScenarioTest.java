package dev.cascade.models;

import static org.assertj.core.api.Assertions.assertThat;

import dev.cascade.models.world.Sampled;
import dev.cascade.models.world.Slow;
import dev.cascade.run.Emulation;
import dev.cascade.run.MetricVocabulary;
import dev.cascade.run.RunOptions;
import dev.cascade.run.RunResult;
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
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.FieldSource;
import org.junit.jupiter.params.provider.MethodSource;

/** Every scenario that comes with Cascade, shortened, in each of its variants. */
@Slow
class ShippedScenariosScenarioTest {
  static final Path FOLDER = Path.of("..", "config", "scenarios");

  /** The scenarios of which CI compares some: between them they have most models. */
  static final List<String> SAMPLE =
      List.of(
          "three-services.yaml",
          "lost-orders.yaml",
          "gossip-poisoning.yaml",
          "journald-restart.yaml",
          "torn-classifier.yaml",
          "version-rollback.yaml");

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
    if (file.endsWith("four-data-centers.yaml")) {
      return Overrides.set(PinnedRun.FEWER_AGENTS);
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

  private static List<String> files() throws IOException {
    try (Stream<Path> files = Files.list(FOLDER)) {
      return files.map(file -> file.getFileName().toString()).sorted().toList();
    }
  }

  static Stream<String> others() throws IOException {
    return slice(files().stream().filter(file -> !SAMPLE.contains(file)).toList());
  }

  static Stream<Arguments> mitigations() throws IOException {
    return slice(
        files().stream()
            .flatMap(
                file ->
                    read(FOLDER.resolve(file)).mitigations().stream()
                        .map(mitigation -> Arguments.of(file, mitigation.name())))
            .toList());
  }

  /** With {@code -Dcascade.slice=2/6}, every sixth row from the second. */
  private static <T> Stream<T> slice(List<T> rows) {
    String[] slice = System.getProperty("cascade.slice", "1/1").split("/", -1);
    int step = Integer.parseInt(slice[1]);
    return Stream.iterate(Integer.parseInt(slice[0]) - 1, i -> i < rows.size(), i -> i + step)
        .map(rows::get);
  }

  @ParameterizedTest
  @Sampled({2, 3, 4})
  @FieldSource("SAMPLE")
  void sampleIsTheSameOnThreeShards(String file) {
    compareShards(file, List.of());
  }

  @Tag("long")
  @ParameterizedTest
  @MethodSource("others")
  void scenarioIsTheSameOnThreeShards(String file) {
    compareShards(file, List.of());
  }

  @Tag("long")
  @ParameterizedTest(name = "{0}, {1}")
  @MethodSource("mitigations")
  void mitigationIsTheSameOnThreeShards(String file, String mitigation) {
    compareShards(file, List.of(mitigation));
  }

  /**
   * Shards share only network messages, so any dependence on sharding shows between one and three.
   * On three, every message is serialized, too.
   */
  private static void compareShards(String file, List<String> mitigations) {
    ScenarioFile scenario = read(FOLDER.resolve(file));

    RunResult one = Emulation.of(scenario.scenario(mitigations)).run();
    RunResult three =
        Emulation.of(scenario.scenario(mitigations))
            .options(RunOptions.DEFAULT.shards(3).checked(true))
            .run();

    assertThat(three.end().failure()).isNull();
    assertThat(three.recording().traceHash()).isEqualTo(one.recording().traceHash());
    assertThat(three.recording().messages()).isEqualTo(one.recording().messages());
    assertThat(three.recording().work()).isEqualTo(one.recording().work());
    PinnedRun.checkAccounting(one.recording());
    assertThat(three.findings().measurements()).isEqualTo(one.findings().measurements());
    assertThat(three.recording().journal()).isEqualTo(one.recording().journal());
  }
}
