package dev.cascade.importer;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.cascade.cli.process.Models;
import dev.cascade.scenario.ScenarioReader;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CancellationException;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** An import that ends when its check run begins. */
@Tag("incident")
class InterruptedImportTest {
  private static final ScenarioReader READER = new ScenarioReader(Models.catalog());

  @TempDir Path folder = Path.of("");

  private Path interruptedImport() throws IOException {
    Path compose =
        Files.writeString(
            folder.resolve("compose.yaml"),
            "services: {web: {image: shop/web, ports: ['8080:8080']}}");
    Importer importer =
        new Importer(
            folder.resolve("out"),
            READER,
            stage -> {
              if (stage.equals("running the scenario")) {
                throw new CancellationException();
              }
            });
    assertThatThrownBy(() -> importer.run(List.of(compose), InputStream.nullInputStream()))
        .isInstanceOf(CancellationException.class);
    return importer.scenarioFile();
  }

  @Test
  void leavesAValidScenario() throws IOException {
    assertThat(READER.read(interruptedImport()).scenario().entry("web")).isPresent();
  }

  @Test
  void keepsAnEarlierScenario() throws IOException {
    Files.writeString(
        Files.createDirectories(folder.resolve("out")).resolve("scenario.yaml"), "earlier");

    assertThat(interruptedImport()).hasContent("earlier");
  }
}
