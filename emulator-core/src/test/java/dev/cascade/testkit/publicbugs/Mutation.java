package dev.cascade.testkit.publicbugs;

import java.util.function.Function;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;

/** A textual rule that plants a bug wherever it matches the formatted source of a protocol. */
enum Mutation {
  /** Removes a sync. The message of an asynchronous one is handled at once. */
  NO_SYNC(
      "disk\\.sync\\((.*)\\);",
      sync -> sync.group(1).isEmpty() ? "{}" : "on(" + sync.group(1) + ");"),

  /** Moves an inline sync, with its condition, behind the next send of its method. */
  LATE_SYNC(
      "((?:if .*)?disk\\.sync\\(\\);)\n((?: {4}.*\n)*? {4,}(?:env\\.send|peers\\.forEach).*\n)",
      sync -> sync.group(2) + sync.group(1)),

  /** Makes a repeating timer fire once, or removes the renewal of a timer right after a send. */
  NO_RETRY(
      "startTimerWithFixedDelay|(env\\.send.*\n) *timers\\.startSingleTimer.*",
      timer -> timer.group(1) == null ? "startSingleTimer" : timer.group(1)),

  /** Lets the term, epoch or fencing token of any message pass a comparison. */
  NO_TERM_CHECK(
      "(?:\\b(?!entry)\\w+\\.(?:term|epoch|token)\\(\\)|\\b(?:term|epoch))"
          + " (?:(==|>=?)|!=|<=?) [\\w.]+(?:\\(\\))?",
      check -> String.valueOf(check.group(1) != null));

  final Pattern pattern;

  private final Function<MatchResult, String> replacement;

  Mutation(String pattern, Function<MatchResult, String> replacement) {
    this.pattern = Pattern.compile(pattern);
    this.replacement = replacement;
  }

  String apply(String source, MatchResult place) {
    return source.substring(0, place.start())
        + replacement.apply(place)
        + source.substring(place.end());
  }
}
