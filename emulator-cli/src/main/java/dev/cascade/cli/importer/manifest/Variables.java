package dev.cascade.cli.importer.manifest;

import dev.cascade.cli.importer.draft.ImportException;
import dev.cascade.cli.importer.draft.Input;
import dev.cascade.scenario.Location;
import dev.cascade.scenario.config.Tree;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Variables, and their substitution as in compose files, shells and a container's arguments. */
final class Variables {
  /** Stands in a note for a name that may be a credential. */
  static final String UNUSUAL_NAME = "a variable with an unusual name";

  /** Characters that substitutions may add in all; variables can double each other. */
  private static final int MAX_ADDED = 16 << 20;

  private static final int MAX_NESTING = 10;
  private static final Pattern NAME = Pattern.compile("[A-Za-z_][A-Za-z0-9_]*+");
  private static final Pattern USUAL_NAME = Pattern.compile("[A-Z][A-Z0-9_]{3,}");
  private static final Pattern OPERATOR = Pattern.compile(":?[-+?=]|:");
  private static final Pattern LINE =
      Pattern.compile("\\s*+(?:export\\s++)?([A-Za-z_][\\w.-]*+)\\s*+[=:]\\s*+(.*+)");

  final Map<String, String> values = new LinkedHashMap<>();

  /** Variables that were used without a value or a default. */
  final Map<String, Node> unset = new LinkedHashMap<>();

  private long added;

  /** Reads a file of variables. Its values may use these variables, and its own earlier ones. */
  Map<String, Node> read(Input file) {
    Map<String, String> before = new LinkedHashMap<>(values);
    Map<String, Node> read = new LinkedHashMap<>();
    List<String> lines = Documents.text(file).lines().toList();
    for (int i = 0; i < lines.size(); i++) {
      Matcher line = LINE.matcher(lines.get(i));
      if (line.matches()) {
        Location location = Location.of(file.name(), i + 1, 1);
        String written = line.group(2);
        String value =
            written.startsWith("'")
                ? unquoted(written)
                : expand(unquoted(written), new Node(null, location));
        values.put(line.group(1), value);
        read.put(line.group(1), Node.of(Tree.Scalar.of(location, value, Tree.Kind.TEXT)));
      }
    }
    values.clear();
    values.putAll(before);
    return read;
  }

  private static String unquoted(String value) {
    if (value.startsWith("\"") || value.startsWith("'")) {
      int end = value.indexOf(value.charAt(0), 1);
      return value.substring(1, end < 0 ? value.length() : end);
    }
    int comment = value.indexOf(" #");
    return (comment < 0 ? value : value.substring(0, comment)).strip();
  }

  /** Replaces $A, $(A), ${A} and its forms with a default or an alternative; $$ is a dollar. */
  String expand(String text, Node place) {
    return expand(text, place, 0);
  }

  private String expand(String text, Node place, int depth) {
    StringBuilder result = new StringBuilder();
    Matcher name = NAME.matcher(text);
    int at = 0;
    for (int dollar = text.indexOf('$'); dollar >= 0; dollar = text.indexOf('$', at)) {
      result.append(text, at, dollar);
      at = dollar + 1;
      if (text.startsWith("$", at)) {
        result.append('$');
        at++;
      } else if (text.startsWith("{", at) && depth < MAX_NESTING) {
        int end = closingBrace(text, at);
        result.append(braced(text.substring(at + 1, end), place, depth));
        at = Math.min(end + 1, text.length());
      } else if (name.region(at, text.length()).lookingAt()) {
        // A dollar sign in a password begins a name too, which must not be reported as unset.
        if (values.containsKey(name.group()) || USUAL_NAME.matcher(name.group()).matches()) {
          result.append(value(name.group(), place));
        }
        at = name.end();
      } else if (text.startsWith("(", at)
          && name.region(at + 1, text.length()).lookingAt()
          && text.startsWith(")", name.end())
          && values.containsKey(name.group())) {
        result.append(value(name.group(), place));
        at = name.end() + 1;
      } else {
        result.append('$');
      }
    }
    return result.append(text, at, text.length()).toString();
  }

  private static int closingBrace(String text, int start) {
    int open = 0;
    for (int i = start; i < text.length(); i++) {
      if (text.charAt(i) == '{') {
        open++;
      } else if (text.charAt(i) == '}' && --open == 0) {
        return i;
      }
    }
    return text.length();
  }

  private String braced(String inside, Node place, int depth) {
    Matcher name = NAME.matcher(inside);
    if (!name.lookingAt()) {
      return "";
    }
    Matcher operator = OPERATOR.matcher(inside).region(name.end(), inside.length());
    if (!operator.lookingAt() || operator.group().endsWith("?")) {
      return value(name.group(), place);
    }
    String value = values.get(name.group());
    boolean isSet = value != null && !(value.isEmpty() && operator.group().startsWith(":"));
    if (operator.group().endsWith("+")) {
      return isSet ? expand(inside.substring(operator.end()), place, depth + 1) : "";
    }
    return isSet
        ? value(name.group(), place)
        : expand(inside.substring(operator.end()), place, depth + 1);
  }

  private String value(String name, Node place) {
    String value = values.get(name);
    if (value == null) {
      unset.putIfAbsent(name, place);
      return "";
    }
    added += value.length();
    if (added > MAX_ADDED) {
      throw new ImportException(
          place.place(), "The variables expand to more than 16 MiB. Maybe they repeat each other?");
    }
    return value;
  }
}
