package dev.cascade.cli.report;

import dev.cascade.property.Conclusion.Match;
import dev.cascade.property.Result;
import dev.cascade.run.Verdict;
import dev.cascade.run.result.PropertyReport;

/** Verdict marks: a symbol, a colour, and text for screen readers. */
final class Marks {
  private static final String GOOD = "good";
  private static final String BAD = "bad";
  private static final String OPEN = "open";

  /** Style of an expected outage: neither green nor red. */
  static final String OUTAGE = "outage";

  private Marks() {}

  /** Writes the badge for a run's verdict. */
  static void verdict(Html html, Verdict verdict) {
    badge(html, style(verdict), verdict.word());
  }

  /** The class of a verdict's mark. */
  static String style(Verdict verdict) {
    return switch (verdict) {
      case PASS -> GOOD;
      case FAIL -> BAD;
      case INCONCLUSIVE -> OPEN;
    };
  }

  /** Writes a badge with a symbol and text. */
  static void badge(Html html, String style, String words) {
    html.open("strong", "class", "badge " + style);
    html.element("span", sign(style), "aria-hidden", "true").text(" " + words);
    html.close("strong").text(" ");
  }

  /** Writes the mark that shows whether a property met its expectation. */
  static void of(Html html, Match match) {
    mark(html, ofMatch(match.word()), match.word());
  }

  /** Writes the mark for a result: holds, violated or unknown. */
  static void ofResult(Html html, Result result) {
    String style = result == Result.HOLDS ? GOOD : result == Result.VIOLATED ? BAD : OPEN;
    mark(html, style, result.word());
  }

  /** Writes a mark of the given CSS class, with text for screen readers. */
  static void mark(Html html, String style, String words) {
    html.open("span", "class", "mark " + style);
    html.element("span", sign(style), "aria-hidden", "true");
    html.element("span", words, "class", "unseen").close("span");
  }

  static String sign(PropertyReport property) {
    return sign(style(property));
  }

  /** The class of a property's mark. */
  static String style(PropertyReport property) {
    return ofMatch(property.conclusion().word());
  }

  /** The class of a mark for whether something was as expected. */
  static String ofMatch(String match) {
    return switch (match) {
      case "met" -> GOOD;
      case "deviated" -> BAD;
      default -> OPEN;
    };
  }

  private static String sign(String style) {
    return switch (style) {
      case GOOD, OUTAGE -> "✓";
      case BAD -> "✗";
      default -> "?";
    };
  }
}
