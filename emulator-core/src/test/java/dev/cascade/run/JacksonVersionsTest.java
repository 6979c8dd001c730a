package dev.cascade.run;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.ObjectMapper;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class JacksonVersionsTest {
  @Test
  void readsTheVersionsOfTheJars() {
    int minor = new ObjectMapper().version().getMinorVersion();

    assertThat(JacksonVersions.onClassPath()).isEqualTo(new JacksonVersions(minor, minor, minor));
  }

  @ParameterizedTest
  @CsvSource({"16, 16, 16", "21, 19, 19"})
  void acceptsASupportedLineAndNewerParts(int annotations, int core, int databind) {
    assertThat(new JacksonVersions(annotations, core, databind).problem()).isEmpty();
  }

  @ParameterizedTest
  @CsvSource({
    "15, 15, 15, has Jackson 2.15",
    "9, 21, 21, has Jackson 2.9",
    "21, 17, 21, mixes jars of Jackson 2.17 and 2.21"
  })
  void namesOldAndMixedJars(int annotations, int core, int databind, String words) {
    assertThat(new JacksonVersions(annotations, core, databind).problem().orElseThrow())
        .contains(words, "install.md");
  }
}
