package dev.cascade.architecture;

import static org.assertj.core.api.Assertions.assertThat;

import dev.cascade.scenario.Metadata;
import dev.cascade.scenario.ScenarioReader;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** docs/reference/scenario/bundled.md has a row for each file of config/scenarios. */
class ScenarioPageTest {
  private static final String WRITE = "cascade.writeSchema";
  private static final Path ROOT = Path.of("").toAbsolutePath().getParent();
  private static final Path PAGE = ROOT.resolve("docs/reference/scenario/bundled.md");

  private static final String TEMPLATE =
      """
      # Bundled scenarios

      <!-- Generated from config/scenarios: mvn -Dunchecked test -Dtest=ScenarioPageTest -D%s -->

      `./cascade run NAME` runs one, `./cascade plan NAME` describes it without running it, and `./cascade compare NAME` ranks its mitigations.

      ## Incidents

      Real outages, rebuilt from their post-mortems. Each page says where the emulation agrees with the post-mortem.

      %s
      ## One mechanism each

      %s""";

  @Test
  void pageListsEveryScenario() throws IOException {
    List<Metadata> all;
    try (Stream<Path> files = Files.list(ROOT.resolve("config/scenarios"))) {
      all = files.sorted().map(ScenarioReader::metadata).toList();
    }
    String generated = TEMPLATE.formatted(WRITE, table(all, true), table(all, false));
    if (Boolean.getBoolean(WRITE)) {
      Files.writeString(PAGE, generated);
    }

    assertThat(all).allSatisfy(one -> assertThat(one.title()).as(one.name()).isNotBlank());
    assertThat(Files.readString(PAGE)).as("write it anew with -D%s", WRITE).isEqualTo(generated);
  }

  private static String table(List<Metadata> all, boolean ofIncidents) {
    StringBuilder table = new StringBuilder("| scenario | shows | class | layer |\n");
    table.append("| --- | --- | --- | --- |\n");
    String link = ofIncidents ? "../../incidents/%s.md" : "../../../config/scenarios/%s.yaml";
    for (Metadata one : all) {
      if ("incident".equals(one.labels().get("level")) == ofIncidents) {
        table.append(
            "| [%s](%s) | %s | %s | %s |\n"
                .formatted(
                    one.name(),
                    link.formatted(one.name()),
                    one.title(),
                    one.labels().getOrDefault("class", ""),
                    one.labels().getOrDefault("layer", "")));
      }
    }
    return table.toString();
  }
}
