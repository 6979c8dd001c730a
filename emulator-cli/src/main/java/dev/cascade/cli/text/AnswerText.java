package dev.cascade.cli.text;

import dev.cascade.run.result.Answer;
import dev.cascade.run.result.Line;
import dev.cascade.text.Wrapping;
import java.io.PrintWriter;
import java.util.ArrayList;
import java.util.List;

/** Prints the answer with which a run's summary begins. */
final class AnswerText {
  private static final int TERMINAL_COLUMNS = 80;

  private AnswerText() {}

  /** Prints the lines, each episode as a paragraph, and the commands that would tell more. */
  static void print(
      Answer answer, String command, boolean isRepeatable, Paint paint, PrintWriter out) {
    List<Line> lines = Line.besides(answer.sentences(), answer.lines());
    if (!lines.isEmpty()) {
      paint.rows(lines, 2).forEach(out::println);
      out.println();
    }
    for (List<String> paragraph : answer.paragraphs()) {
      paragraph(String.join(" ", paragraph)).forEach(out::println);
      out.println();
    }
    String suggestion = answer.suggestion();
    if (isRepeatable && hasRemedies(answer) && suggestion != null) {
      paragraph(suggestion).forEach(out::println);
    }
    List<List<String>> hints = hints(answer, command, isRepeatable);
    hints.forEach(hint -> hint.forEach(out::println));
    if (!hints.isEmpty()) {
      out.println();
    }
  }

  /** Returns the lines of each hint at what to try next. */
  static List<List<String>> hints(Answer answer, String command, boolean isRepeatable) {
    List<List<String>> hints = new ArrayList<>();
    boolean hasRemedies = hasRemedies(answer);
    boolean hasCandidates = answer.hasUntestedCauses();
    if (!isRepeatable || !(hasRemedies || hasCandidates)) {
      return hints;
    }
    if (hasCandidates) {
      hints.add(hint("Test the causes:", command + " --causes"));
    }
    if (hasRemedies) {
      hints.add(hint("Test the remedies:", command + " --what-helps"));
    }
    return hints;
  }

  private static boolean hasRemedies(Answer answer) {
    boolean isHurt = answer.harm() != null || answer.violated() != null;
    return isHurt && !answer.untried().isEmpty() && answer.remedies().isEmpty();
  }

  private static List<String> paragraph(String text) {
    return Wrapping.of("  " + text, 2, TERMINAL_COLUMNS);
  }

  /** A command stays in one line, so that it can be copied. */
  private static List<String> hint(String label, String command) {
    String line = "  %-18s %s".formatted(label, command);
    return line.length() <= TERMINAL_COLUMNS
        ? List.of(line)
        : List.of("  " + label, "    " + command);
  }
}
