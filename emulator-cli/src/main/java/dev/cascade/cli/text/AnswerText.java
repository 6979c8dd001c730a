package dev.cascade.cli.text;

import dev.cascade.run.result.Answer;
import java.io.PrintWriter;
import java.util.List;

/** Prints the answer with which a run's summary begins. */
final class AnswerText {
  private static final int TERMINAL_COLUMNS = 80;

  private AnswerText() {}

  /** Prints each episode as a paragraph, and the commands that would tell more. */
  static void print(Answer answer, String command, boolean isRepeatable, PrintWriter out) {
    for (List<String> paragraph : answer.paragraphs()) {
      paragraph(String.join(" ", paragraph), out);
      out.println();
    }
    boolean isHurt = answer.harm() != null || answer.violated() != null;
    boolean hasRemedies = isHurt && !answer.untried().isEmpty() && answer.remedies().isEmpty();
    boolean hasCandidates = answer.hasUntestedCauses();
    if (!isRepeatable || !(hasRemedies || hasCandidates)) {
      return;
    }
    String suggestion = answer.suggestion();
    if (hasRemedies && suggestion != null) {
      paragraph(suggestion, out);
    }
    if (hasCandidates) {
      hint("Test the causes:", command + " --causes", out);
    }
    if (hasRemedies) {
      hint("Test the remedies:", command + " --what-helps", out);
    }
    out.println();
  }

  private static void paragraph(String text, PrintWriter out) {
    Wrapping.of("  " + text, 2, TERMINAL_COLUMNS).forEach(out::println);
  }

  /** A command stays in one line, so that it can be copied. */
  private static void hint(String label, String command, PrintWriter out) {
    String line = "  %-18s %s".formatted(label, command);
    if (line.length() <= TERMINAL_COLUMNS) {
      out.println(line);
    } else {
      out.println("  " + label);
      out.println("    " + command);
    }
  }
}
