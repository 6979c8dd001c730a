package dev.cascade.models.classifier;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Parses the YAML subset that classifiers use: block mappings and sequences of plain scalars. Every
 * prefix of such a file is accepted or rejected as YAML specifies; a test compares with a YAML
 * library, byte by byte.
 */
final class BlockYaml {
  /** Signals invalid YAML. */
  private static final class Broken extends RuntimeException {
    private static final long serialVersionUID = 1L;

    Broken() {
      super("not YAML", null, false, false);
    }
  }

  private record Line(int indent, String text) {
    boolean isItem() {
      return text.equals("-") || text.startsWith("- ");
    }

    /** Where the key ends; -1 if it has none. */
    int colon() {
      int colon = text.indexOf(": ");
      return colon < 0 && text.endsWith(":") ? text.length() - 1 : colon;
    }
  }

  private final List<Line> lines = new ArrayList<>();
  private int at;

  private BlockYaml(String text) {
    for (String line : text.split("\n", -1)) {
      String words = line.strip();
      if (!words.isEmpty()) {
        int indent = 0;
        while (line.charAt(indent) == ' ') {
          indent++;
        }
        lines.add(new Line(indent, words));
      }
    }
  }

  /**
   * Parses a file into ordered maps, lists and strings; omitted values and an empty file become
   * null.
   *
   * @return empty if the YAML is invalid
   */
  static Optional<Document> read(String text) {
    BlockYaml yaml = new BlockYaml(text);
    try {
      Object root = yaml.lines.isEmpty() ? null : yaml.node(-1);
      yaml.require(yaml.at == yaml.lines.size());
      return Optional.of(new Document(root));
    } catch (Broken broken) {
      return Optional.empty();
    }
  }

  /** A parsed file; the root is null if the file is empty. */
  record Document(@Nullable Object root) {}

  private void require(boolean kept) {
    if (!kept) {
      throw new Broken();
    }
  }

  private @Nullable Line peek() {
    return at < lines.size() ? lines.get(at) : null;
  }

  /** Parses the node indented deeper than its parent, if any. */
  private @Nullable Object node(int parent) {
    Line line = peek();
    if (line == null || line.indent() <= parent) {
      return null;
    }
    if (line.isItem()) {
      return sequence(line.indent());
    }
    return line.colon() < 0 ? words(parent) : mapping(line.indent());
  }

  private Map<String, @Nullable Object> mapping(int indent) {
    Map<String, @Nullable Object> map = new LinkedHashMap<>();
    for (Line line = peek(); line != null && line.indent() >= indent; line = peek()) {
      require(line.indent() == indent && !line.isItem() && line.colon() >= 0);
      String key = line.text().substring(0, line.colon());
      require(!map.containsKey(key));
      String rest = line.text().substring(line.colon() + 1).strip();
      at++;
      map.put(key, rest.isEmpty() ? value(indent) : wordsOn(rest, indent));
    }
    return map;
  }

  /** Parses a value that starts on the next line; a sequence may have its key's indentation. */
  private @Nullable Object value(int indent) {
    Line line = peek();
    return line != null && line.indent() == indent && line.isItem()
        ? sequence(indent)
        : node(indent);
  }

  private List<@Nullable Object> sequence(int indent) {
    List<@Nullable Object> items = new ArrayList<>();
    for (Line line = peek();
        line != null && line.indent() == indent && line.isItem();
        line = peek()) {
      String rest = line.text().substring(1).strip();
      at++;
      items.add(item(rest, indent));
    }
    Line next = peek();
    require(next == null || next.indent() <= indent);
    return items;
  }

  private @Nullable Object item(String rest, int indent) {
    if (rest.isEmpty()) {
      return node(indent);
    }
    Line line = new Line(indent + 2, rest);
    require(!line.isItem());
    if (line.colon() < 0) {
      return wordsOn(rest, indent);
    }
    // A single-key mapping after a dash; classifiers never write more keys there.
    Map<String, @Nullable Object> map = new LinkedHashMap<>();
    String words = rest.substring(line.colon() + 1).strip();
    map.put(
        rest.substring(0, line.colon()),
        words.isEmpty() ? node(indent + 2) : wordsOn(words, indent));
    return map;
  }

  private String words(int parent) {
    Line first = lines.get(at++);
    return wordsOn(first.text(), parent);
  }

  /** Continues a plain scalar over deeper-indented lines, which must contain no key. */
  private String wordsOn(String first, int parent) {
    require(!first.contains(": ") && !first.endsWith(":"));
    require(
        !first.equals("-") && !first.startsWith("- ")); // a sequence begins on a line of its own
    StringBuilder all = new StringBuilder(first);
    for (Line line = peek(); line != null && line.indent() > parent; line = peek()) {
      require(line.colon() < 0);
      all.append(' ').append(line.text());
      at++;
    }
    return all.toString();
  }
}
