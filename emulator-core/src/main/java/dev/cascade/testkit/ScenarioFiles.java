package dev.cascade.testkit;

import dev.cascade.run.MetricVocabulary;
import dev.cascade.scenario.ModelCatalog;
import dev.cascade.scenario.Overrides;
import dev.cascade.scenario.ScenarioFile;
import dev.cascade.scenario.ScenarioReader;
import dev.cascade.scenario.ScenarioSource;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/** Reads the scenario files that tests name. */
final class ScenarioFiles {
  private ScenarioFiles() {}

  static ScenarioFile read(String name, String... set) {
    ModelCatalog models =
        ModelCatalog.load().withBuiltIns(MetricVocabulary.ENGINE_METRICS, List.of());
    return new ScenarioReader(models).read(source(name), Overrides.set(set));
  }

  /** A file from the working directory; if there is none, a resource. */
  static ScenarioSource source(String name) {
    Path path = Path.of(name);
    if (!Files.exists(path)) {
      try (InputStream in =
          Thread.currentThread().getContextClassLoader().getResourceAsStream(name)) {
        if (in != null) {
          return ScenarioSource.read(name, in, null);
        }
      } catch (IOException unreadable) {
        throw new UncheckedIOException(unreadable);
      }
    }
    return ScenarioSource.file(path);
  }
}
