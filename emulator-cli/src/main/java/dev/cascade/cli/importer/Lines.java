package dev.cascade.cli.importer;

import dev.cascade.cli.importer.draft.Keys;
import dev.cascade.cli.importer.draft.Origin;
import dev.cascade.cli.importer.draft.Shown;
import dev.cascade.scenario.GuessedValue;
import dev.cascade.scenario.config.YamlWriter;
import java.math.BigDecimal;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** Lines of YAML that say where their values come from. Guesses refer to the configuration. */
final class Lines {
  /** The origin of names and other keys that only give the scenario its shape. */
  static final Origin STRUCTURE = new Origin(Origin.Kind.READ, "");

  private static final int COMMENT_COLUMN = 64;
  private static final int LONGEST_ITEM = 150;

  private record Guess(String key, String value, String basis) {}

  private final StringBuilder text = new StringBuilder();
  private final Map<Guess, String> guesses = new LinkedHashMap<>();
  private final Names guessNames = new Names();
  private final String folder;
  private String subject = "";

  /** Begins a text whose comments leave this folder out of the names of files. */
  Lines(String folder) {
    this.folder = folder;
  }

  void line(int indent, String line) {
    text.append(line.isEmpty() ? "" : " ".repeat(indent)).append(line).append('\n');
  }

  /** Writes each key on a line of its own. */
  void block(int indent, Keys keys) {
    block(indent, "", keys);
  }

  /** Writes an item of a list, each key on a line of its own. */
  void blockItem(int indent, Keys keys) {
    block(indent + 2, "- ", keys);
  }

  private void block(int indent, String dash, Keys keys) {
    String lead = " ".repeat(indent - dash.length()) + dash;
    for (Map.Entry<String, Keys.Setting> entry : keys.all().entrySet()) {
      commented(lead + pair(entry.getKey(), entry.getValue()), List.of(entry.getValue()));
      lead = " ".repeat(indent);
    }
  }

  /** Writes an item of a list on one line, unless that would be too long to read. */
  void item(int indent, Keys keys) {
    String line =
        keys.all().entrySet().stream()
            .map(entry -> pair(entry.getKey(), entry.getValue()))
            .collect(Collectors.joining(", ", "- {", "}"));
    if (line.length() > LONGEST_ITEM) {
      blockItem(indent, keys);
    } else {
      commented(" ".repeat(indent) + line, keys.all().values());
    }
  }

  private String pair(String key, Keys.Setting setting) {
    String value = flow(setting.value());
    if (setting.origin().kind() != Origin.Kind.GUESSED) {
      return key + ": " + value;
    }
    String name =
        guesses.computeIfAbsent(
            new Guess(key, value, setting.origin().detail()),
            guess -> guessNames.unique(GuessedValue.PREFIX + guessName(key)));
    return "%s: $(%s)".formatted(key, name);
  }

  private String guessName(String key) {
    return subject + key.replaceAll("([A-Z])", "-$1").toLowerCase(Locale.ROOT);
  }

  /** Sets the word that begins the names of further guesses; empty for none. */
  void about(String word) {
    subject = word.isEmpty() ? "" : word + "-";
  }

  /** A mapping on one line whose guesses are named one by one. */
  Object mapping(Keys keys) {
    return new Written(
        keys.all().entrySet().stream()
            .map(entry -> pair(entry.getKey(), entry.getValue()))
            .collect(Collectors.joining(", ", "{", "}")));
  }

  private record Written(String text) {}

  static String flow(Object value) {
    if (value instanceof Written written) {
      return written.text();
    }
    if (value instanceof Map<?, ?> map) {
      return map.entrySet().stream()
          .map(entry -> flow(entry.getKey()) + ": " + flow(entry.getValue()))
          .collect(Collectors.joining(", ", "{", "}"));
    }
    if (value instanceof List<?> list) {
      return list.stream().map(Lines::flow).collect(Collectors.joining(", ", "[", "]"));
    }
    if (value instanceof Double number) {
      return BigDecimal.valueOf(number).stripTrailingZeros().toPlainString();
    }
    // A dollar sign would begin a reference to the configuration.
    return value instanceof String || value instanceof Shown
        ? YamlWriter.inFlow(value.toString().replace("$", "%24"))
        : value.toString();
  }

  private void commented(String line, Collection<Keys.Setting> settings) {
    Map<Origin.Kind, Set<String>> details = new TreeMap<>();
    for (Keys.Setting setting : settings) {
      Origin origin = setting.origin();
      if (origin.kind() != Origin.Kind.GUESSED && !origin.detail().isEmpty()) {
        String detail = origin.detail();
        details
            .computeIfAbsent(origin.kind(), kind -> new LinkedHashSet<>())
            .add(detail.startsWith(folder) ? detail.substring(folder.length()) : detail);
      }
    }
    text.append(
        withComment(
            line,
            details.entrySet().stream()
                .map(
                    entry ->
                        entry.getKey().name().toLowerCase(Locale.ROOT)
                            + ": "
                            + String.join(", ", entry.getValue()))
                .collect(Collectors.joining("; "))));
  }

  static String withComment(String line, String comment) {
    return comment.isEmpty()
        ? line + "\n"
        : line
            + " ".repeat(Math.max(2, COMMENT_COLUMN - line.length()))
            + "# "
            + Shown.printable(comment)
            + "\n";
  }

  /** The entries of the configuration for all guesses so far. */
  String guesses(int indent) {
    StringBuilder lines = new StringBuilder();
    guesses.entrySet().stream()
        .sorted(Map.Entry.comparingByValue())
        .forEach(
            entry ->
                lines.append(
                    withComment(
                        " ".repeat(indent) + entry.getValue() + ": " + entry.getKey().value(),
                        "guessed: " + entry.getKey().basis())));
    return lines.toString();
  }

  String text() {
    return text.toString();
  }
}
