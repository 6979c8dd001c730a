package dev.cascade.models;

import static org.assertj.core.api.Assertions.assertThat;

import dev.cascade.property.Expectation;
import dev.cascade.property.PropertySpec;
import dev.cascade.scenario.Scenario;
import dev.cascade.scenario.ScenarioFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Each bundled scenario, run to its end, has the verdict and the history that are pinned. */
class PinnedRunsScenarioTest {
  static List<PinnedRun> quick() {
    return PinnedRun.in("quick");
  }

  static List<PinnedRun> slow() {
    return PinnedRun.in("slow");
  }

  static List<String> names() throws IOException {
    try (Stream<Path> files = Files.list(ShippedScenariosScenarioTest.FOLDER)) {
      return files
          .map(file -> file.getFileName().toString().replace(".yaml", ""))
          .sorted()
          .toList();
    }
  }

  @ParameterizedTest
  @MethodSource("quick")
  void quickScenarioEndsAsPinned(PinnedRun pinned) {
    pinned.check(pinned.run());
  }

  @Tag("incident")
  @ParameterizedTest
  @MethodSource("slow")
  void slowScenarioEndsAsPinned(PinnedRun pinned) {
    pinned.check(pinned.run());
  }

  @Test
  void everyRowHasATest() {
    assertThat(PinnedRun.all())
        .filteredOn(run -> !List.of("quick", "slow", "incident", "long").contains(run.group()))
        .containsExactly(PinnedRun.baseOf("gossip-poisoning")); // GossipPoisoningScenarioTest
  }

  @ParameterizedTest
  @MethodSource("names")
  void scenarioIsPinnedWithItsOutage(String name) {
    ScenarioFile file = PinnedRun.file(name);
    Scenario base = file.scenario();
    List<String> variants =
        file.experiments().isEmpty()
            ? List.of(Scenario.BASE)
            : file.experiments().stream().map(one -> "@" + one.name()).toList();
    List<PinnedRun> rows = PinnedRun.all().stream().filter(run -> run.name().equals(name)).toList();

    assertThat(rows)
        .as("rows of pinned-runs.txt")
        .extracting(PinnedRun::variant)
        .containsAll(variants);
    if (file.experiments().isEmpty()) {
      assertThat(PinnedRun.baseOf(name).violated())
          .as("the pinned seed must have the outage")
          .containsAll(
              base.properties().stream()
                  .map(PropertySpec::name)
                  .filter(property -> base.expected().of(property).requiresViolations())
                  .toList());
    }
  }

  @ParameterizedTest
  @MethodSource("names")
  void scenarioHasNoExpectationThatAlwaysPasses(String name) {
    ScenarioFile file = PinnedRun.file(name);

    assertThat(file.warnings()).isEmpty();
    assertThat(
            Stream.concat(
                Stream.of(file),
                file.experiments().stream().map(one -> file.experiment(one.name()))))
        .flatMap(one -> one.scenario().expect().values())
        .flatMap(table -> table.written().values())
        .noneMatch(Expectation::isAlwaysMet);
  }
}
