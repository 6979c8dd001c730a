package dev.cascade.importer.manifest;

import dev.cascade.importer.draft.ImportException;
import dev.cascade.importer.draft.Input;
import dev.cascade.importer.draft.Shown;
import dev.cascade.models.manifest.ForeignText;
import dev.cascade.models.manifest.Node;
import dev.cascade.scenario.ScenarioProblem;
import dev.cascade.scenario.ScenarioSource;
import dev.cascade.scenario.config.Problems;
import dev.cascade.scenario.config.Tree;
import dev.cascade.text.FileText;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.CharacterCodingException;
import java.util.List;

/** Reads the text and the YAML or JSON documents of a file, within bounds. */
public final class Documents {
  public static final String UNRENDERED =
      "This is part of a Helm chart, not a manifest. Render the chart first:"
          + " helm template NAME CHART | cascade import -";

  private Documents() {}

  /** The whole text of a file. */
  public static String text(Input input) {
    try (InputStream stream = input.open()) {
      byte[] bytes = stream.readNBytes(ScenarioSource.MAX_BYTES + 1);
      if (bytes.length > ScenarioSource.MAX_BYTES) {
        throw new ImportException(
            input.name(),
            "The file has more than 16 MiB. Maybe write one file for each namespace?");
      }
      return FileText.ofForeign(bytes);
    } catch (CharacterCodingException notText) {
      throw new ImportException(input.name(), FileText.REFUSAL);
    } catch (IOException unreadable) {
      throw new ImportException(input.name(), "The file cannot be read to its end.");
    }
  }

  /** The documents that are not empty. */
  public static List<Node> parse(String name, String text) {
    return trees(name, text).stream().map(Node::of).filter(Node::exists).toList();
  }

  /** All documents; a broken one is an {@link ImportException}. */
  public static List<Tree> trees(String name, String text) {
    Problems problems = new Problems();
    List<Tree> trees = ForeignText.parse(name, text, problems);
    if (!problems.errors().isEmpty()) {
      ScenarioProblem first = problems.errors().get(0);
      // The problems of parseForeign never quote the file.
      throw new ImportException(
          name + ":" + first.location().line(),
          "%s",
          ForeignText.isTemplate(text) ? UNRENDERED : Shown.trusted(first.message()));
    }
    return trees;
  }
}
