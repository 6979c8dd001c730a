package dev.cascade.cli.report;

import com.fasterxml.jackson.databind.JsonNode;
import dev.cascade.run.Verdict;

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
  static void of(Html html, JsonNode property) {
    mark(html, style(property), property.path("conclusion").asText());
  }

  /** Writes the mark for a result: holds, violated or unknown. */
  static void ofResult(Html html, String result) {
    String style = result.equals("holds") ? GOOD : result.equals("violated") ? BAD : OPEN;
    mark(html, style, result);
  }

  /** Writes a mark of the given CSS class, with text for screen readers. */
  static void mark(Html html, String style, String words) {
    html.open("span", "class", "mark " + style);
    html.element("span", sign(style), "aria-hidden", "true");
    html.element("span", words, "class", "unseen").close("span");
  }

  static String sign(JsonNode property) {
    return sign(style(property));
  }

  /** The class of a property's mark. */
  static String style(JsonNode property) {
    return ofMatch(property.path("conclusion").asText());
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
