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

  /**
   * Prints the lines, or the sentences of an answer that has only notes, and the commands that
   * would tell more.
   */
  static void print(
      Answer answer,
      String command,
      boolean isRepeatable,
      boolean isVerbose,
      Paint paint,
      PrintWriter out) {
    List<String> sentences = answer.sentences();
    if (!Line.besides(sentences, answer.lines()).isEmpty()) {
      List<Line> shown =
          answer.lines().stream().filter(line -> isVerbose || !Digest.isMinorFact(line)).toList();
      paint.rows(shown, 2).forEach(out::println);
      int omitted = answer.lines().size() - shown.size();
      if (omitted > 0) {
        Digest.labelled("omitted", Figures.count(omitted, "minor fact") + " (-v shows all)")
            .forEach(out::println);
      }
      out.println();
      sentences = answer.besideLines();
    }
    if (!sentences.isEmpty()) {
      paragraph(String.join(" ", sentences)).forEach(out::println);
      out.println();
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
      hints.add(causesHint(command));
    }
    if (hasRemedies) {
      hints.add(hint("Test the remedies:", command + " --what-helps"));
    }
    return hints;
  }

  static List<String> causesHint(String command) {
    return hint("Test the causes:", command + " --causes");
  }

  static boolean hasRemedies(Answer answer) {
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
