package dev.cascade.cli.text;

import dev.cascade.cli.report.Marks;
import dev.cascade.property.Conclusion.Match;
import dev.cascade.property.Result;
import dev.cascade.run.result.Line;
import dev.cascade.run.result.LineLayout;
import java.util.List;

/** Colours, where a terminal shows them: green, yellow and red are for verdicts alone. */
public record Paint(boolean colours, LineLayout layout) {
  private static final String GREEN = "\u001b[32m";
  private static final String YELLOW = "\u001b[33m";
  private static final String RED = "\u001b[31m";
  private static final String BOLD = "\u001b[1m";
  private static final String DIM = "\u001b[2m";
  private static final String PLAIN = "\u001b[0m";

  /** The launcher reports a terminal whose locale lacks UTF-8. */
  public Paint(boolean colours) {
    this(
        colours,
        Boolean.getBoolean("cascade.stdout.ascii") ? LineLayout.ASCII : LineLayout.UNICODE);
  }

  /** Lays out lines, with bold labels. */
  public List<String> rows(List<Line> lines, int indent) {
    return layout.rows(lines, indent, this::bold);
  }

  public String bold(String text) {
    return with(BOLD, text);
  }

  public String dim(String text) {
    return with(DIM, text);
  }

  /**
   * Returns the sign of a result, coloured by whether it was expected. An expected violation has no
   * colour.
   */
  public String mark(Result result, Match match) {
    String sign = Marks.sign(result);
    return match == Match.MET && result != Result.HOLDS ? sign : of(match, sign);
  }

  /** Returns the sign of a check that should hold. */
  public String mark(Result result) {
    return mark(result, Marks.match(result));
  }

  public String of(Match match, String text) {
    return switch (match) {
      case MET -> with(GREEN, text);
      case DEVIATED -> with(RED, text);
      case INCONCLUSIVE -> with(YELLOW, text);
    };
  }

  private String with(String code, String text) {
    return colours ? code + text + PLAIN : text;
  }
}
