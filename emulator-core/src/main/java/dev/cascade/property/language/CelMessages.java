package dev.cascade.property.language;

import dev.cascade.node.Suggestion;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Rewords CEL's error messages for scenario authors. */
public final class CelMessages {
  private static final Pattern NO_OVERLOAD =
      Pattern.compile(
          "found no matching overload for '(.*)' applied to '(\\(.*?\\))'(?: \\(candidates: (.*)\\))?");
  private static final Pattern UNDECLARED =
      Pattern.compile("undeclared reference to '(.*?)' \\(in container '.*'\\)");
  private static final Pattern MISMATCH = Pattern.compile("expected type '(.+)' but found '(.+)'");
  private static final Pattern SYNTAX =
      Pattern.compile("(?:mismatched|extraneous) input '(.*)' expecting .*");

  private static final Pattern TOKEN = Pattern.compile("token recognition error at: '(.*)'");

  private static final Pattern PARAMETERS = Pattern.compile("\\([^)]*\\)");

  private CelMessages() {}

  /** Message for the author of an expression. */
  public static String plain(String message) {
    Matcher overload = NO_OVERLOAD.matcher(message);
    if (overload.matches()) {
      String candidates = overload.group(3) == null ? "" : overload.group(3);
      return "%s takes %s, not %s."
          .formatted(operator(overload.group(1)), candidates(candidates), types(overload.group(2)));
    }
    Matcher undeclared = UNDECLARED.matcher(message);
    if (undeclared.matches()) {
      String name = undeclared.group(1);
      return "There is no function (%s).%s".formatted(name, Suggestion.maybe(name, functions()));
    }
    Matcher mismatch = MISMATCH.matcher(message);
    if (mismatch.matches()) {
      return "This must be (%s), not (%s)."
          .formatted(types(mismatch.group(1)), types(mismatch.group(2)));
    }
    Matcher syntax = SYNTAX.matcher(message);
    if (syntax.matches()) {
      return syntax.group(1).equals("<EOF>")
          ? "The expression ends too early."
          : "(%s) is unexpected here.".formatted(syntax.group(1));
    }
    Matcher token = TOKEN.matcher(message);
    if (token.matches()) {
      return "(%s) is unexpected here.%s"
          .formatted(token.group(1), token.group(1).startsWith("=") ? " Maybe ==?" : "");
    }
    return "Invalid CEL expression: " + message + ".";
  }

  private static List<String> functions() {
    List<String> functions = new ArrayList<>();
    for (String name : Language.INSTANCE.names()) {
      if (!name.contains("_")) {
        functions.add(name);
      }
    }
    return functions;
  }

  private static String operator(String function) {
    return function.equals("_?_:_") ? "? :" : function.replace("_", "");
  }

  private static String candidates(String candidates) {
    Set<String> plain = new LinkedHashSet<>();
    Matcher each = PARAMETERS.matcher(candidates);
    while (each.find()) {
      plain.add(types(each.group()));
    }
    return plain.isEmpty() ? "other things" : String.join(" or ", plain);
  }

  private static String types(String parameters) {
    return parameters
        .replaceAll("\\b(double|int)\\b", "number")
        .replaceAll("\\bstring\\b", "text")
        .replaceAll("\\bbool\\b", "true or false");
  }
}
