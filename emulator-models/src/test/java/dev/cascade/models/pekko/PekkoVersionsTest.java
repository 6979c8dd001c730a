package dev.cascade.models.pekko;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.file.Path;
import org.junit.jupiter.api.Test;

class PekkoVersionsTest {
  @Test
  void warnsOnlyWhereGradleMayHaveRaisedTheVersion() {
    String kit = PekkoVersions.KIT_VERSION;

    assertThat(Path.of("../pom.xml")).content().contains("<pekko.version>" + kit + "<");
    assertThat(PekkoVersions.versionWarning(kit, null, true).orElseThrow())
        .contains("enforcedPlatform");
    assertThat(PekkoVersions.versionWarning(kit, kit, true)).isEmpty();
    assertThat(PekkoVersions.versionWarning(kit, null, false)).isEmpty();
    assertThat(PekkoVersions.versionWarning("1.1.5", null, true)).isEmpty();
  }

  @Test
  void refusesAnotherVersionThanTheStatedOne() {
    assertThatThrownBy(() -> PekkoVersions.versionWarning("1.7.0", "1.1.5", true))
        .hasMessageContainingAll("1.7.0", "1.1.5", "enforcedPlatform");
  }
}
