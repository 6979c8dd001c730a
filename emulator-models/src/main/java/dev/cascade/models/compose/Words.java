package dev.cascade.models.compose;

import dev.cascade.models.manifest.Node;
import dev.cascade.scenario.config.Tree;
import java.math.BigDecimal;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;

/** Compose's ways to write a command and a time. */
final class Words {
  private static final Pattern TIME_PART =
      Pattern.compile("(\\d{1,9}(?:\\.\\d{1,9})?)(ns|us|ms|s|m|h)");

  private Words() {}

  /**
   * Takes a list, or splits a text as mattn/go-shellwords does for Compose: no variable is
   * replaced, and the command ends at an operator of the shell.
   *
   * @throws IllegalArgumentException if a quote stays open
   */
  static List<String> of(Node command) {
    if (!(command.tree() instanceof Tree.Scalar)) {
      return command.items().stream().map(Node::text).toList();
    }
    String text = command.text();
    List<String> words = new ArrayList<>();
    StringBuilder word = new StringBuilder();
    boolean hasWord = false;
    char quote = 0;
    for (int at = 0; at < text.length(); at++) {
      char next = text.charAt(at);
      if (next == '\\' && quote != '\'' && at + 1 < text.length()) {
        word.append(text.charAt(++at));
      } else if (quote == 0 ? next == '"' || next == '\'' : next == quote) {
        quote = quote == 0 ? next : 0;
      } else if (quote == 0 && ";&|<>".indexOf(next) >= 0) {
        hasWord &= next != '>' || !word.toString().matches("\\d+"); // the 2 of 2>&1
        break;
      } else if (quote == 0 && Character.isWhitespace(next)) {
        words.addAll(hasWord ? List.of(word.toString()) : List.of());
        word.setLength(0);
        hasWord = false;
        continue;
      } else {
        word.append(next);
      }
      hasWord = true;
    }
    if (quote != 0) {
      throw new IllegalArgumentException("A quote in the command is not closed.");
    }
    words.addAll(hasWord ? List.of(word.toString()) : List.of());
    return words;
  }

  /**
   * Reads a time as Go does.
   *
   * @throws IllegalArgumentException if it is none
   */
  static Duration timeOf(Node time) {
    String text = time.text().equals("0") ? "0s" : time.text();
    if (text.length() > 40 || text.isEmpty() || !TIME_PART.matcher(text).replaceAll("").isEmpty()) {
      throw new IllegalArgumentException("This is no time. Maybe 10s, or 1m30s?");
    }
    Duration sum =
        TIME_PART.matcher(text).results().map(Words::timeOf).reduce(Duration.ZERO, Duration::plus);
    if (sum.toDays() > 365) {
      throw new IllegalArgumentException("This time is over a year.");
    }
    return sum;
  }

  private static Duration timeOf(MatchResult part) {
    Duration unit =
        switch (part.group(2)) {
          case "ns" -> Duration.ofNanos(1);
          case "us" -> Duration.ofNanos(1000);
          case "ms" -> Duration.ofMillis(1);
          case "s" -> Duration.ofSeconds(1);
          case "m" -> Duration.ofMinutes(1);
          default -> Duration.ofHours(1);
        };
    return unit.multipliedBy(new BigDecimal(part.group(1)).movePointRight(9).longValue())
        .dividedBy(1_000_000_000);
  }
}
