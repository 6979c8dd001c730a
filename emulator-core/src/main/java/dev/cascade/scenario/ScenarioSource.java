package dev.cascade.scenario;

import dev.cascade.node.Suggestion;
import dev.cascade.text.FileText;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.CharacterCodingException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The text of a scenario or values file.
 *
 * @param name the name used in messages: the path that the user typed
 * @param text the full content
 * @param directory the file's directory, which holds the measured data it references; null if the
 *     text is not from a file
 */
public record ScenarioSource(String name, String text, @Nullable Path directory) {
  /** Bytes a file may have; the largest scenarios that people write stay far below. */
  public static final int MAX_BYTES = 16 << 20;

  private static final char HARD_SPACE = '\u00A0';

  private static final Pattern LINE_START =
      Pattern.compile("(?m)^[ \\u00A0-]*+(?:[\\w.]++:[ \\u00A0]*+)?+");

  /** Creates a source that is not backed by a file. */
  public ScenarioSource(String name, String text) {
    this(name, text, null);
  }

  /**
   * Reads a file.
   *
   * @throws ScenarioException if the file is missing, is not Unicode text, or exceeds 16 MiB
   */
  public static ScenarioSource file(Path path) {
    String name = path.toString();
    if (Files.isDirectory(path)) {
      throw problem(name, "This is a directory." + Suggestion.maybe("", within(path)));
    }
    if (Files.notExists(path)) {
      throw problem(name, "There is no such file." + nearestFile(path));
    }
    try (InputStream stream = Files.newInputStream(path)) {
      return read(name, stream, path.toAbsolutePath().getParent());
    } catch (IOException unreadable) {
      throw problem(name, "The file cannot be read (" + unreadable.getMessage() + ").");
    }
  }

  /** Reads a stream, such as that of a resource, with the checks of {@link #file}. */
  public static ScenarioSource read(String name, InputStream stream, @Nullable Path directory)
      throws IOException {
    byte[] bytes = stream.readNBytes(MAX_BYTES + 1);
    if (bytes.length > MAX_BYTES) {
      throw problem(
          name, "The file has more than " + MAX_BYTES + " bytes. Maybe it is not a scenario?");
    }
    try {
      return new ScenarioSource(name, withPlainSpaces(FileText.of(bytes)), directory);
    } catch (CharacterCodingException notText) {
      throw problem(name, FileText.REFUSAL);
    }
  }

  /**
   * Replaces non-breaking spaces in a line's indentation and after its key. Text copied from web
   * pages and word processors contains them invisibly, and YAML treats them as letters.
   */
  private static String withPlainSpaces(String text) {
    return text.indexOf(HARD_SPACE) < 0
        ? text
        : LINE_START
            .matcher(text)
            .replaceAll(start -> Matcher.quoteReplacement(start.group().replace(HARD_SPACE, ' ')));
  }

  private static String nearestFile(Path path) {
    Path directory = path.toAbsolutePath().getParent();
    Path file = path.getFileName();
    if (directory == null || file == null || !Files.isDirectory(directory)) {
      return "";
    }
    return Suggestion.nearest(file.toString(), yamlFiles(directory))
        .map(name -> " Maybe \"" + path.resolveSibling(name) + "\"?")
        .orElse("");
  }

  private static List<String> within(Path directory) {
    return yamlFiles(directory).stream().map(name -> directory.resolve(name).toString()).toList();
  }

  private static List<String> yamlFiles(Path directory) {
    try (Stream<Path> files = Files.list(directory)) {
      return files
          .map(file -> String.valueOf(file.getFileName()))
          .filter(name -> name.endsWith(".yaml") || name.endsWith(".yml"))
          .sorted()
          .toList();
    } catch (IOException unreadable) {
      return List.of(); // only a hint is lost
    }
  }

  private static ScenarioException problem(String name, String message) {
    return new ScenarioException(
        List.of(new ScenarioProblem(ScenarioProblem.Severity.ERROR, Location.of(name), message)));
  }
}
