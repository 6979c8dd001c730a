package dev.cascade.architecture;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;

/** The changelog is that of this version, and each corrected result has an upgrade step. */
class ChangelogTest {
  @Test
  void eachCorrectionHasAnUpgradeStep() throws IOException {
    String[] entries = Files.readString(Path.of("../docs/upgrading.md")).split("\n(- |#)", -1);

    assertThat(entries)
        .filteredOn(entry -> entry.contains("**Corrected:** "))
        .isNotEmpty()
        .allMatch(entry -> entry.contains("Upgrade:"));
  }

  @Test
  void theChangelogBeginsWithThisVersion() throws IOException {
    String changelog = Files.readString(Path.of("../CHANGELOG.md"));
    String newest = changelog.split("\n## ", -1)[1].split("\\s", 2)[0];

    assertThat(Files.readString(Path.of("../pom.xml"))).contains("\n  <version>" + newest);
  }
}
