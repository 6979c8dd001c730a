package dev.cascade.run;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ShellTest {
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          shop\\pom.xml | "shop\\pom.xml"
          my runs\\     | "my runs\\\\"
          rate('a') > 1 | "rate('a') > 1"
          {to="a&b"}    | "{to=""a&b""}"
          """)
  void cmdGetsDoubleQuotes(String word, String quoted) {
    assertThat(Shell.forCmd(word)).isEqualTo(quoted);
  }
}
