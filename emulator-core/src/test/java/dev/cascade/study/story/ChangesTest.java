package dev.cascade.study.story;

import static org.assertj.core.api.Assertions.assertThat;

import dev.cascade.node.MessageEffect;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ChangesTest {
  /** A step is its connection, a colon and its effects. A change has an exclamation mark. */
  @ParameterizedTest
  @CsvSource({
    "a:READS; a:CHANGES!; a:UNKNOWN!",
    "a:STAGES; a:STAGES; a:COMMITS!",
    "a:READS; a:COMMITS",
    "a:STAGES; a:ABORTS; a:COMMITS",
    "a:CHANGES!; a:READS; a:COMMITS",
    "a:STAGES+COMMITS!; a:COMMITS",
    "a:STAGES; b:CHANGES!; c:READS; a:COMMITS!",
    "a:STAGES; b:COMMITS!"
  })
  void findsTheStepsWhoseEffectLasts(String text) {
    List<String> steps = List.of(text.split("; "));
    List<StoryRow> rows = steps.stream().map(ChangesTest::step).toList();

    Stream<String> found = Changes.among(rows).stream().map(row -> steps.get(rows.indexOf(row)));

    assertThat(found)
        .containsExactlyElementsOf(steps.stream().filter(one -> one.endsWith("!")).toList());
  }

  private static StoryRow step(String text) {
    MessageEffect[] effects =
        Stream.of(text.substring(2).replace("!", "").split("\\+"))
            .map(MessageEffect::valueOf)
            .toArray(MessageEffect[]::new);
    return new StoryRow(
        Rows.write(0, text.substring(0, 1), false, "SELECT", false, effects), Rows.ACTING, null);
  }
}
