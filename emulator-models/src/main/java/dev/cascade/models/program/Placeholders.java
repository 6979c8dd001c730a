package dev.cascade.models.program;

import java.util.Optional;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * The values that stand for names in braces in a program's settings. No API.
 *
 * @param podAddress null on a host of its own
 * @param app the path of a JVM program's distribution; null without one
 */
public record Placeholders(String host, @Nullable String podAddress, @Nullable String app) {
  /** After a $, the braces belong to a variable of a shell, of JavaScript or of Spring. */
  private static final Pattern PLACEHOLDER = Pattern.compile("(?<!\\$)\\{(host|number|ip|app)}");

  /** Returns the first one that any pod would replace in a text. */
  public static Optional<String> firstIn(String text) {
    return PLACEHOLDER
        .matcher(text)
        .results()
        .map(MatchResult::group)
        .filter(found -> !found.equals("{app}"))
        .findFirst();
  }

  public String fill(String text) {
    return PLACEHOLDER
        .matcher(text)
        .replaceAll(
            found -> {
              String value =
                  switch (found.group(1)) {
                    case "host" -> host;
                    case "number" -> host.substring(host.lastIndexOf('-') + 1);
                    case "ip" -> podAddress;
                    default -> app;
                  };
              return Matcher.quoteReplacement(value == null ? found.group() : value);
            });
  }
}
