package dev.cascade.cli.report;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import com.fasterxml.jackson.dataformat.yaml.YAMLFactory;
import com.fasterxml.jackson.dataformat.yaml.YAMLMapper;
import dev.cascade.scenario.ScenarioSource;
import java.io.IOException;
import java.nio.file.Path;
import org.yaml.snakeyaml.LoaderOptions;

/** Reads a saved scenario as a plain tree, which needs no models and keeps the file's words. */
final class SavedSpec {

  private SavedSpec() {}

  /** Returns the file's {@code spec}; a missing node if it cannot be read. */
  static JsonNode read(Path scenario) {
    try {
      return mapper().readTree(scenario.toFile()).path("spec");
    } catch (IOException unreadable) {
      return MissingNode.getInstance(); // the rest of the page still works
    }
  }

  /** Returns the {@code spec} of a scenario's text; a missing node if it cannot be read. */
  static JsonNode parse(String scenario) {
    try {
      return mapper().readTree(scenario).path("spec");
    } catch (IOException unreadable) {
      return MissingNode.getInstance();
    }
  }

  private static YAMLMapper mapper() {
    LoaderOptions options = new LoaderOptions();
    options.setCodePointLimit(ScenarioSource.MAX_BYTES + 1);
    return new YAMLMapper(YAMLFactory.builder().loaderOptions(options).build());
  }
}
