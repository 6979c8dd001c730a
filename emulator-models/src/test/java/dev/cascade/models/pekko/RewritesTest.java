package dev.cascade.models.pekko;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.file.Path;
import org.junit.jupiter.api.Test;

class RewritesTest {
  @Test
  void warnsOnlyWhereGradleMayHaveRaisedTheVersion() {
    String kit = Rewrites.KIT_VERSION;

    assertThat(Path.of("../pom.xml")).content().contains("<pekko.version>" + kit + "<");
    assertThat(Rewrites.versionWarning(kit, null, true).orElseThrow()).contains("enforcedPlatform");
    assertThat(Rewrites.versionWarning(kit, kit, true)).isEmpty();
    assertThat(Rewrites.versionWarning(kit, null, false)).isEmpty();
    assertThat(Rewrites.versionWarning("1.1.5", null, true)).isEmpty();
  }

  @Test
  void refusesAnotherVersionThanTheStatedOne() {
    assertThatThrownBy(() -> Rewrites.versionWarning("1.7.0", "1.1.5", true))
        .hasMessageContainingAll("1.7.0", "1.1.5", "enforcedPlatform");
  }
}
