package dev.cascade.study.story.state;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.cascade.scenario.ScenarioException;
import dev.cascade.scenario.ScenarioSource;
import dev.cascade.study.story.state.Difference.Kind;
import java.util.List;
import java.util.Random;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class ApprovalsTest {
  private static final List<String> TWICE = List.of("bank  POST /charges  2 calls, not 1");

  private static Approvals parse(String text) {
    return Approvals.parse(new ScenarioSource("a.yaml", text));
  }

  @ParameterizedTest
  @ValueSource(strings = {"", "# none yet", "- ignore: db audit # a log\r\n", "- ignore: db audit"})
  void aProposalKeepsTheFileAndApprovesOnlyItsOutcome(String text) {
    String proposed = parse(text).with(List.of(new Difference(Kind.CONFIRMED, TWICE)));

    assertThat(proposed).startsWith(text);
    assertThat(parse(proposed).lineOf(new Difference(Kind.CONFIRMED, TWICE))).isPresent();
    assertThat(parse(proposed).lineOf(new Difference(Kind.UNCONFIRMED, TWICE))).isEmpty();
  }

  @Test
  void anyTextOfAStoreOrAnAssertionComesBack() {
    String letters = "a :#-|>\"'\\{[&*%\t\n\u0085\u2028\uFFFE\u00e4\u0001";
    for (int seed = 0; seed < 300; seed++) {
      String text =
          new Random(seed)
              .ints(12, 0, letters.length())
              .mapToObj(at -> letters.substring(at, at + 1))
              .collect(Collectors.joining("", "db ", ""));
      Difference one = new Difference(Kind.STOPPED, List.of(text));
      String entry = String.join("\n", Approvals.entryFor(text)) + "known\n";
      Approvals read = parse(parse(entry).with(List.of(one)));

      assertThat(read.lineOf(text)).as("seed %d", seed).contains(1);
      assertThat(read.lineOf(one)).as("seed %d", seed).contains(3);
    }
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          ignore: db audit                       | must be a list
          - ignore: audit                        | needs a store
          - ignor: db audit                      | no known key
          - accept: two charges                  | a text as its reason
          - {accept: a, reason: b, resaon: c}    | Maybe "reason"
          - approve: confirmed                   | the heading and the difference
          """)
  void aMistakeIsNamedWithItsLine(String text, String words) {
    assertThatThrownBy(() -> parse(text))
        .isInstanceOf(ScenarioException.class)
        .hasMessageContainingAll("a.yaml:1", words);
  }
}
