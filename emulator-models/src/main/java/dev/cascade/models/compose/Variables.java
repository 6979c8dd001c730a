package dev.cascade.models.compose;

import dev.cascade.models.manifest.Node;
import dev.cascade.scenario.Location;
import dev.cascade.scenario.config.Tree;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.function.BiFunction;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Variables, and their substitution as in compose files, shells and a container's arguments. No
 * API.
 */
public final class Variables {
  /** Stands in a note for a name that may be a credential. */
  public static final String UNUSUAL_NAME = "a variable with an unusual name";

  /** Characters that substitutions may add in all; variables can double each other. */
  private static final int MAX_ADDED = 16 << 20;

  private static final int MAX_NESTING = 10;
  private static final Pattern NAME = Pattern.compile("[A-Za-z_][A-Za-z0-9_]*+");
  private static final Pattern USUAL_NAME = Pattern.compile("[A-Z][A-Z0-9_]{3,}");
  private static final Pattern OPERATOR = Pattern.compile(":?[-+?=]|:");
  private static final Pattern ASSIGNMENT =
      Pattern.compile("(?m)^\\h*+(?:export\\h++)?([A-Za-z_][\\w.-]*+)\\h*+(?:([=:])\\h*+|$)");
  private static final Pattern REST_OF_LINE = Pattern.compile(".*+");

  public final Map<String, String> values = new LinkedHashMap<>();

  /** Variables that were used without a value or a default. */
  public final Map<String, Node> unset = new LinkedHashMap<>();

  /** Those among them, and the empty ones, that are marked as required. */
  final Map<String, Node> required = new LinkedHashMap<>();

  private final BiFunction<String, String, RuntimeException> failure;
  private long added;

  /** Whether $(A) is a variable, as in a container's arguments but not in compose files. */
  private boolean hasParentheses = true;

  /** Takes what makes a failure from its place and its reason. */
  public Variables(BiFunction<String, String, RuntimeException> failure) {
    this.failure = failure;
  }

  /** Variables for the files of a compose project, which begin with these values. */
  public static Variables ofCompose(
      Map<String, String> values, BiFunction<String, String, RuntimeException> failure) {
    Variables variables = new Variables(failure);
    variables.hasParentheses = false;
    variables.values.putAll(values);
    return variables;
  }

  /**
   * Adds a file of variables to those read so far (compose-go e70e961, dotenv/parser.go). Its
   * values may use these variables, and else the earlier ones.
   */
  public void read(String file, String text, Map<String, Node> read) {
    Map<String, String> before = new LinkedHashMap<>(values);
    read.forEach((name, value) -> values.putIfAbsent(name, value.text()));
    Matcher assignment = ASSIGNMENT.matcher(text);
    int line = 1;
    int counted = 0;
    int at = 0;
    while (assignment.find(at)) {
      line +=
          (int)
              text.substring(counted, assignment.start())
                  .chars()
                  .filter(one -> one == '\n')
                  .count();
      counted = assignment.start();
      Location location = Location.of(file, line, 1);
      String name = assignment.group(1);
      StringBuilder written = new StringBuilder();
      at = unquote(text, assignment.end(), written);
      String value =
          assignment.group(2) == null
              ? before.get(name)
              : expand(written.toString(), new Node(null, location));
      if (value != null) {
        values.put(name, before.getOrDefault(name, value));
        read.put(name, Node.of(Tree.Scalar.of(location, value, Tree.Kind.TEXT)));
      }
    }
    values.clear();
    values.putAll(before);
  }

  /** Copies a value, with $$ for each literal dollar, and returns its end. */
  private static int unquote(String text, int start, StringBuilder value) {
    if (!text.startsWith("\"", start) && !text.startsWith("'", start)) {
      Matcher rest = REST_OF_LINE.matcher(text);
      String line = rest.find(start) ? rest.group() : "";
      value.append(line.split(" #", 2)[0].strip());
      return start + line.length();
    }
    char quote = text.charAt(start);
    int at = start + 1;
    while (at < text.length() && text.charAt(at) != quote) {
      boolean isEscaped = text.charAt(at) == '\\' && at + 1 < text.length();
      at += isEscaped ? 2 : 1;
      char next = text.charAt(at - 1);
      int known = isEscaped && quote == '"' ? "nrt\\$".indexOf(next) : -1;
      value.append(isEscaped && known < 0 && next != quote ? "\\" : "");
      value.append(next == '$' && (isEscaped || quote == '\'') ? "$" : "");
      value.append(known < 0 ? next : "\n\r\t\\$".charAt(known));
    }
    return at;
  }

  /** Replaces $A, $(A), ${A} and its forms with a default or an alternative; $$ is a dollar. */
  public String expand(String text, Node place) {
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
      } else if (hasParentheses
          && text.startsWith("(", at)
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
    if (!operator.lookingAt()) {
      return value(name.group(), place);
    }
    String value = values.get(name.group());
    boolean isSet = value != null && !(value.isEmpty() && operator.group().startsWith(":"));
    if (operator.group().endsWith("?")) {
      if (!isSet) {
        required.putIfAbsent(name.group(), place);
      }
      return value(name.group(), place);
    } else if (operator.group().endsWith("+")) {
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
      throw failure.apply(
          place.place(), "The variables expand to more than 16 MiB. Maybe they repeat each other?");
    }
    return value;
  }
}
