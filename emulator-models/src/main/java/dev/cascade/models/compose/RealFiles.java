package dev.cascade.models.compose;

import dev.cascade.engine.check.ProgramModel;
import dev.cascade.models.manifest.ForeignText;
import dev.cascade.models.manifest.Node;
import dev.cascade.scenario.Location;
import dev.cascade.scenario.ScenarioException;
import dev.cascade.scenario.ScenarioProblem;
import dev.cascade.scenario.ScenarioSource;
import dev.cascade.scenario.config.Problems;
import dev.cascade.scenario.config.Tree;
import dev.cascade.text.FileText;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.CharacterCodingException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** The files of a project that runs: none stands in for another, and a missing one is an error. */
record RealFiles(Map<String, String> variables, Problems problems) implements ProjectFiles<Path> {
  @Override
  public String name(Path file) {
    return file.toString();
  }

  @Override
  public String folderName(Path file) {
    return Objects.toString(folderOf(file).getFileName(), "");
  }

  static Path folderOf(Path file) {
    return file.toAbsolutePath().resolveSibling(".").normalize();
  }

  @Override
  public String text(Path file) {
    try (InputStream in = Files.newInputStream(file)) {
      if (!ProgramModel.isAllowed(file.toRealPath())) {
        throw failure(
            name(file),
            "This command reads no file of a compose project without your permission. Maybe add --allow-binaries %s to it, if you trust that folder and the scenario?"
                .formatted(folderOf(file.toRealPath())));
      }
      byte[] bytes = in.readNBytes(ScenarioSource.MAX_BYTES + 1);
      if (bytes.length > ScenarioSource.MAX_BYTES) {
        throw failure(name(file), "The file has more than 16 MiB. Maybe it is another one?");
      }
      return FileText.ofForeign(bytes);
    } catch (CharacterCodingException notText) {
      throw failure(name(file), FileText.REFUSAL);
    } catch (IOException unreadable) {
      throw failure(name(file), "The file is missing, or cannot be read.");
    }
  }

  @Override
  public List<Node> documents(Path file) {
    Problems own = new Problems();
    List<Tree> trees = ForeignText.parse(name(file), text(file), own);
    own.throwIfAny();
    return trees.stream().map(Node::of).filter(Node::exists).toList();
  }

  @Override
  public @Nullable Path sibling(Path file, String path) {
    Path other = file.resolveSibling(path).normalize();
    return Files.isRegularFile(other) ? other : null;
  }

  @Override
  public Optional<Map<String, String>> environment() {
    return Optional.of(variables);
  }

  @Override
  public void missing(Missing kind, Node place, String service) {
    problems.error(
        place.location(),
        switch (kind) {
          case ENV_FILE ->
              "The env_file of %s is missing. Maybe copy the project's example to that name?"
                  .formatted(service);
          case INCLUDE -> "The included file is missing.";
          case EXTENDS -> "The service that this one extends is missing, or its file is.";
        });
  }

  @Override
  public RuntimeException failure(String place, String reason) {
    return new ScenarioException(
        List.of(new ScenarioProblem(ScenarioProblem.Severity.ERROR, Location.of(place), reason)));
  }
}
