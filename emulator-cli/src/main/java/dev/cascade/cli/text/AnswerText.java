package dev.cascade.cli.text;

import dev.cascade.run.result.Answer;
import java.io.PrintWriter;

/** Prints the answer with which a run's summary begins. */
final class AnswerText {
  private static final int TERMINAL_COLUMNS = 80;

  private AnswerText() {}

  static void print(Answer answer, String whatHelps, PrintWriter out) {
    Wrapping.of("  " + String.join(" ", answer.sentences()), 2, TERMINAL_COLUMNS)
        .forEach(out::println);
    boolean isHurt = answer.harm() != null || answer.violated() != null;
    if (isHurt && !answer.untried().isEmpty() && answer.remedies().isEmpty()) {
      out.println("  What would have helped: " + whatHelps);
    }
    out.println();
  }
}
