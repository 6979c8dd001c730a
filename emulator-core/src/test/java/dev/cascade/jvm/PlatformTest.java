package dev.cascade.jvm;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledIfSystemProperty;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class PlatformTest {
  private static final String HOTSPOT = "OpenJDK 64-Bit Server VM";

  @Test
  void windowsIsSentToWslWhateverItsJava() {
    assertThat(new Platform("Windows 11", HOTSPOT, 27).refusal().orElseThrow()).contains("WSL 2");
  }

  @Test
  @DisabledIfSystemProperty(named = "cascade.tryNewerJava", matches = "true")
  void laterJavaIsRefused() {
    assertThat(new Platform("Linux", HOTSPOT, 26).refusal().orElseThrow())
        .contains("Java 26", "JAVA_HOME");
  }

  @ParameterizedTest
  @CsvSource({
    "Linux, OpenJDK 64-Bit Server VM, 25, true",
    "Linux, Java HotSpot(TM) 64-Bit Server VM, 25, true",
    "Linux, Eclipse OpenJ9 VM, 25, false",
    "Mac OS X, OpenJDK 64-Bit Server VM, 25, false"
  })
  void othersAreLeftToTheSelfTest(String system, String vm, int release, boolean isTested) {
    Platform platform = new Platform(system, vm, release);

    assertThat(platform.refusal()).isEmpty();
    assertThat(platform.isTested()).isEqualTo(isTested);
  }
}
