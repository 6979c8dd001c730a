package dev.cascade.study.story;

import static dev.cascade.node.MessageEffect.CHANGES;
import static dev.cascade.node.MessageEffect.READS;
import static org.assertj.core.api.Assertions.assertThat;

import dev.cascade.node.MessageEffect;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class StepFilterTest {
  /** The idle system has these, with constant bytes. */
  private static final List<String> IDLE = List.of("POLL x", "CALL a", "CALL b", "PING x");

  /** A row is its second and its bytes. A step has an exclamation mark. */
  @ParameterizedTest
  @CsvSource({
    "0 INSERT x!; 1 INSERT x!; 2 INSERT x!",
    "0 POLL x!; 5 POLL x; 7 INSERT x!; 10 POLL x!; 15 POLL x",
    "0 POLL x!; 5 POLL y!; 10 POLL x!; 15 POLL x",
    "0 INSERT x!; 0.01 PING x; 5 PING x",
    "0 POLL x!; 5 POLL x!; 5.01 INSERT x!; 5.02 POLL x!; 5.03 POLL x!; 6 POLL x",
    "0 INSERT x!; 1 CALL b!; 2 CALL b; 3 CALL a!; 4 CALL b!; 5 CALL b; 6 CALL a"
  })
  void keepsNewRowsFirstRoundsAndTheirNeighbors(String text) {
    Rounds idle =
        Rounds.of(
            Stream.of(0, 100)
                .flatMap(second -> IDLE.stream().map(bytes -> row(second + " " + bytes)))
                .map(Rounds.Sample::of)
                .toList());
    List<String> all = List.of(text.split("; "));
    List<StoryRow> rows = all.stream().map(StepFilterTest::row).toList();
    StepFilter filter = new StepFilter(Rows.SHOP::equals);

    rows.forEach(row -> filter.offer(row, idle.like(Rounds.Sample.of(row)).orElse(null)));

    assertThat(filter.rows().stream().map(row -> all.get(rows.indexOf(row))))
        .containsExactlyElementsOf(all.stream().filter(one -> one.endsWith("!")).toList());
  }

  private static StoryRow row(String text) {
    String[] parts = text.replace("!", "").split(" ", 2);
    MessageEffect[] effects =
        parts[1].startsWith("PING")
            ? new MessageEffect[0]
            : new MessageEffect[] {parts[1].startsWith("POLL") ? READS : CHANGES};
    return Rows.request(Double.parseDouble(parts[0]), parts[1], effects);
  }
}
