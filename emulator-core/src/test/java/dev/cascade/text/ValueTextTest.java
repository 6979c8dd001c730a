package dev.cascade.text;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Random;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ValueTextTest {
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "S[n=4, all=[a, b, c, d]] | S[n=3, all=[a, b, d]] | S[n=4, all=[(2 same), c, d]]",
        "[a, b, c, d] | [a, b, d, c] | [(2 same), c, d]",
        "[a, b, b] | [a, b] | [(2 same), b]",
        "{a=1, b=2, c=3} | {a=1, b=2, c=4} | {(2 same), c=3}",
        "S[a=1, b=2, c=3] | S[a=1, b=2, c=4] | S[a=1, b=2, c=3]",
        "[a, b, c | [a, b, d | [a, b, c"
      })
  void countsOnlyTheSharedElements(String text, String other, String expected) {
    assertThat(ValueText.beside(text, List.of(other))).isEqualTo(expected);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "S[all=[a]] | S[all=[]] | S[all=[a] -> []]",
        "[january, february, march] | [january, february, october] | [march -> october, (2 same)]",
        "[january, february, october] | [february, october, may] | [removed january, added may, (2 same)]",
        "[january, february, october] | [january, october] | [removed february, (2 same)]",
        "[january, february, october] | [october, february, january] | [october, february, january]"
      })
  void showsAChange(String before, String after, String expected) {
    assertThat(ValueText.changed(before, after)).isEqualTo(expected);
  }

  @Test
  void fewCommonElementsAreAnOverlap() {
    assertThat(ValueText.elements(List.of("[a, b, c]", "[c, d]")).isOverlap()).isTrue();
    assertThat(ValueText.elements(List.of("[a, b, c]", "[a, b]")).isOverlap()).isFalse();
  }

  @Test
  void keepsTheEndsAndTheWantedElements() {
    assertThat(ValueText.keeping("[a, b, c, d, e]", "d"::equals)).isEqualTo("[a, (2 more), d, e]");
  }

  @Test
  void losesNothingOfGeneratedTexts() {
    List<String> parts = List.of("[", "]", "{", ")", ", ", "a", "b=", "List(");
    Random random = new Random(1);
    String last = "";
    for (int i = 0; i < 5000; i++) {
      String text =
          random
              .ints(i % 9, 0, parts.size())
              .mapToObj(parts::get)
              .collect(Collectors.joining("", "[", "]"));
      assertThat(ValueText.keeping(text, any -> true)).isEqualTo(text);
      assertThat(ValueText.changed(last, text)).startsWith("[");
      last = text;
    }
  }
}
