package dev.cascade.scenario;

import static org.assertj.core.api.Assertions.assertThat;

import dev.cascade.run.Stage;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** An expectation that no run can miss gets a warning, and the file stays valid. */
class ExpectCheckTest {
  /** The run lasts 60 s, and the first entry occurs at 20 s. */
  private static List<String> warnings(String clock, String tolerance, String expect) {
    String sections =
        """
        method: [{name: cut, at: 20s, action: partition, target: a, against: b, duration: 10s}]
        properties:
          - {name: uncut, never: event('cut')}
          - {name: few, always: "sum(total('pings_total')) < 1000"}
        timeline:
          - {name: link-fails, clock: +0s, given: event('cut')}
          - {name: many, clock: %s, tolerance: %s, emergent: "sum(total('pings_total')) > 500"}
        mitigations: [{name: fewer, set: {topology.a.replicas: 2}}]
        expect: {%s}
        """
            .formatted(clock, tolerance, expect);
    return Stage.file(sections).warnings().stream().map(ScenarioProblem::message).toList();
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "fewer: {\"*\": any}                       | The variant (fewer) passes whatever happens",
        "fewer: {uncut: any, few: any}             | The variant (fewer) passes whatever happens",
        "fewer: {\"*\": {violatedIn: [0, 1]}}      | The variant (fewer) passes whatever happens",
        "base: {\"*\": any}                        | The variant (base) passes whatever happens",
        "fewer: {few: {violatedIn: [0, 1]}}        | Every rate lies between 0 and 1.",
        "base: {uncut: violated, \"*\": any}       | 1 of its entries cannot fail. Maybe add many:",
      })
  void warnsOfExpectationsThatCannotFail(String expect, String warning) {
    assertThat(warnings("+10s", "5s", expect)).singleElement().asString().contains(warning);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "fewer: {uncut: any}",
        "fewer: {uncut: violated, \"*\": any}",
        "fewer: {\"*\": holds-or-unknown}",
        "fewer: {\"*\": {violatedIn: [0, 0.9], orUnknown: true}}",
        "base: {many: holds, \"*\": any}",
        "base: {many: any}",
      })
  void acceptsExpectationsThatCanFail(String expect) {
    assertThat(warnings("+10s", "5s", expect)).isEmpty();
  }

  @ParameterizedTest
  @CsvSource({"+20s, 20s, 1", "+30s, 30s, 1", "+1s, 1h, 1", "+20s, 19s, 0", "+10s, 29s, 0"})
  void warnsOfAToleranceThatCoversTheRestOfTheRun(String clock, String tolerance, int count) {
    assertThat(warnings(clock, tolerance, ""))
        .hasSize(count)
        .allMatch(warning -> warning.contains("in time from the first entry to the end"));
  }
}
