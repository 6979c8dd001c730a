package dev.cascade.scenario;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.cascade.scenario.TestModels.ServiceConfig;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Each experiment expands to its own scenario file, derived from the file that contains it. */
class ExperimentsTest {
  private static final String SYSTEM =
      """
      apiVersion: cascade/v1alpha1
      kind: Scenario
      metadata: {name: shop, title: A shop}
      spec:
        duration: 2m
        configuration: {threads: 8, few: 2}
        topology:
          - {name: pricing, model: service, config: {threads: $(threads), queue: {capacity: 9}, endpoints: []}}
        method:
          - {name: always-there, at: 10s, action: cpu, target: pricing, percent: 1%}
        properties:
          - {name: quiet, always: gauge('service_threads') < 9}
          - {name: comes-back, when: event('stop'), within: 9s, eventually: gauge('service_threads') > 0}
        mitigations:
          - {name: larger, set: {topology.pricing.threads: 16}}
        expect: {larger: {quiet: violated}}
      """;

  private static final String EXPERIMENTS =
      """
        experiments:
          - name: few-threads
            title: What if it has few threads?
            set: {topology.pricing.threads: $(few), duration: 3m}
            expect: {quiet: violated}
          - name: stops
            method:
              - {name: stop, at: 20s, action: crash, target: pricing, duration: 5s}
      """;

  private static ScenarioFile read(String text) {
    return new ScenarioReader(TestModels.CATALOG)
        .read(new ScenarioSource("shop.yaml", text), Overrides.NONE);
  }

  /** The system without a property that waits for a step of an experiment. */
  private static final String PLAIN = SYSTEM.replaceFirst("(?m)^.*comes-back.*\n", "");

  private static ScenarioFile file() {
    return read(SYSTEM + EXPERIMENTS);
  }

  private static List<String> steps(Scenario scenario) {
    return scenario.method().stream().map(MethodStep::name).toList();
  }

  @Test
  void eachHasItsOwnChangesAndWhatIsExpectedOfThem() {
    Scenario few = file().experiment("few-threads").scenario();
    Scenario stops = file().experiment("stops").scenario();

    assertThat(((ServiceConfig) few.topology().get(0).config()).threads()).isEqualTo(2);
    assertThat(few.timing().duration()).isEqualTo(Duration.ofMinutes(3));
    assertThat(few.expected().of("quiet")).hasToString("violated");
    assertThat(few.metadata().title()).isEqualTo("What if it has few threads?");
    assertThat(steps(few)).containsExactly("always-there");

    assertThat(((ServiceConfig) stops.topology().get(0).config()).threads()).isEqualTo(8);
    assertThat(stops.expected().of("quiet")).hasToString("holds");
    assertThat(stops.metadata().title()).isEqualTo("stops");
    assertThat(steps(stops)).containsExactly("always-there", "stop");
  }

  @Test
  void propertiesMayWaitForTheStepsOfOneExperimentInAllOthers() {
    assertThat(file().scenario().stepsSwitchedOff()).containsExactly("stop");
    assertThat(file().experiment("few-threads").scenario().stepsSwitchedOff())
        .containsExactly("stop");
    assertThat(file().experiment("stops").scenario().stepsSwitchedOff()).isEmpty();
  }

  @Test
  void withoutOneTheScenarioIsWhatItWouldBeWithoutTheSection() {
    assertThat(file().scenario().method()).isEqualTo(read(PLAIN).scenario().method());
    assertThat(read(PLAIN + EXPERIMENTS).scenario().hash())
        .isEqualTo(read(PLAIN).scenario().hash());
    assertThat(read(PLAIN).experiments()).isEmpty();
  }

  @Test
  void warnsThatTheTimelineIsNotChecked() {
    String timeline = "  timeline: [{name: begin, clock: +0s, given: event('always-there')}]\n";

    assertThat(read(PLAIN + timeline).notices()).isEmpty();
    assertThat(read(PLAIN + timeline + EXPERIMENTS).notices())
        .singleElement()
        .asString()
        .startsWith("shop.yaml:16:3: warning: The timeline is not checked in experiments.");
    ScenarioFile both = read(PLAIN + timeline + EXPERIMENTS);
    assertThat(both.warnings()).containsAll(both.notices());
  }

  @Test
  void itsMitigationsAreThoseOfTheFile() {
    Scenario scenario = file().experiment("few-threads").scenario("larger");

    assertThat(((ServiceConfig) scenario.topology().get(0).config()).threads()).isEqualTo(16);
    assertThat(scenario.expected().of("quiet")).hasToString("holds");
  }

  @Test
  void whatARunKeepsReadsBackToTheExperiment() {
    Scenario scenario = file().experiment("stops").scenario();

    ScenarioFile kept = read(scenario.merged());

    assertThat(kept.experiments()).isEmpty();
    assertThat(kept.scenario().hash()).isEqualTo(scenario.hash());
    assertThat(kept.scenario().metadata()).isEqualTo(scenario.metadata());
  }

  @Test
  void misspeltNameIsReported() {
    assertThatThrownBy(() -> file().experiment("stop"))
        .hasMessageContaining("The experiment (stop) does not exist. Maybe \"stops\"?");
    assertThatThrownBy(() -> read(PLAIN).experiment("stop"))
        .hasMessageContaining("The experiment (stop) does not exist: the scenario has none.");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          experiments:                                 | 16:3: The section (experiments) is empty. Maybe add - name: slow-database, or remove it?
          experiments: []                              | 16:3: The section (experiments) is empty. Maybe add - name: slow-database, or remove it?
          experiments: {a: {}}                         | 16:16: Expected a list, got a mapping.
          experiments: [a]                             | 16:17: Expected a mapping, got "a".
          experiments: [{title: No name}]              | 16:17: The key (name) is missing: expected a string.
          experiments: [{name: a}, {name: a}]          | 16:35: The name (a) is taken by another experiment. Maybe number them?
          experiments: [{name: a, expect: {quite: holds}}] | 16:36: The property (quite) does not exist. Maybe "quiet"?
          experiments: [{name: a, expect: {quiet: no}}] | 16:43: An expectation is holds, violated
          experiments: [{name: a, expects: {quiet: holds}}] | 16:27: The key (expects) is unknown. Maybe "expect"?
          experiments: [{name: a, set: {topology.prizing.threads: 3}}] | 16:33: The path (topology.prizing.threads) cannot be resolved
          experiments: [{name: a, method: [{name: always-there, at: 1s, action: crash, target: pricing}]}] | 16:43: The name (always-there) is taken by another step.
          experiments: [{name: Schwarzer Freitag für alle, method: [{name: x, at: 1s, action: crash, target: pricin}]}] | 16:102: The target (pricin) is not an entry of the topology or a host. Maybe "pricing"?
          """)
  void mistakeIsToldWithItsPlace(String section, String message) {
    assertThatThrownBy(() -> read(PLAIN + "  " + section + "\n")).hasMessageContaining(message);
  }
}
