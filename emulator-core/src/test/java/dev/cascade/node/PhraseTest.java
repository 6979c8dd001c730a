package dev.cascade.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.Map;
import java.util.Random;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The table of words, as people write it. */
class PhraseTest {
  @Test
  void readsRowsWithCommentsAndWindowsLineEnds() {
    Phrase phrase =
        Phrase.parse("t", "# words\r\n\r\nlost | why=a,b  unit!=x | it is {why}\r\n").get(0);

    assertThat(phrase.matches(Map.of("why", "b"))).isTrue();
    assertThat(phrase.matches(Map.of("why", "c"))).isFalse();
    assertThat(phrase.matches(Map.of("why", "a", "unit", "x"))).isFalse();
    assertThat(phrase.filled(Map.of("why", "$1"))).isEqualTo("it is $1");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "lost",
        "lost | words",
        "lost | why | words",
        " | | words",
        "lost | |",
        "a | | b | c"
      })
  void rejectsBrokenRowWithItsLine(String row) {
    assertThatThrownBy(() -> Phrase.parse("t", "\n" + row)).hasMessageStartingWith("t:2: The row");
  }

  @Test
  void generatedRowsAreReadOrRejectedWithTheirLine() {
    Random random = new Random(1);
    for (int i = 0; i < 500; i++) {
      String row =
          "a"
              + random
                  .ints(8, 0, 8)
                  .mapToObj(at -> "||=!, a{".substring(at, at + 1))
                  .collect(Collectors.joining());
      try {
        assertThat(Phrase.parse("t", row).get(0).words()).as(row).isNotBlank();
      } catch (IllegalArgumentException rejected) {
        assertThat(rejected).as(row).hasMessageStartingWith("t:1: The row");
      }
    }
  }
}
