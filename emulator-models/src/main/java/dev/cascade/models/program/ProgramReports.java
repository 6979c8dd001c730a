package dev.cascade.models.program;

import dev.cascade.engine.LowLevel;
import dev.cascade.engine.OutputExcerpt;
import dev.cascade.engine.PrintedLines;
import dev.cascade.engine.check.Mishap;
import dev.cascade.engine.check.ProgramLife;
import dev.cascade.engine.check.StartProblems;
import dev.cascade.node.Env;
import dev.cascade.node.Metrics;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** The events, metrics and log lines of a host's program. */
final class ProgramReports {
  /** Characters of a line in a failure's message. */
  private static final int LINE_LENGTH_MAX = 300;

  /** Characters that the log takes of a host in an emulated second. */
  private static final int LOGGED_MAX = 4 << 20;

  /** The memory of a logged line beside its text, in bytes; a guess. */
  private static final int LINE_OVERHEAD = 100;

  /** Lines by which two failures are compared; a guess at an error and a farewell. */
  private static final int LAST_LINES = 3;

  private final Env<Object> env;
  private final ProgramKind kind;
  private final ProgramLife life;
  private final @Nullable Consumer<String> consumer;
  private final Metrics.Counter starts;
  private final Metrics.Counter failures;
  private OutputExcerpt output = new OutputExcerpt();
  private long second;
  private long logged;

  ProgramReports(Env<Object> env, ProgramKind kind, @Nullable Consumer<String> consumer) {
    this.env = env;
    this.kind = kind;
    this.life = ((LowLevel) env).life();
    this.consumer = consumer;
    this.starts =
        env.metrics().counter(kind.starts(), "node", ((LowLevel) env).programHost().name());
    this.failures =
        env.metrics().counter(kind.failures(), "node", ((LowLevel) env).programHost().name());
  }

  void started(String name, boolean isUpgraded) {
    output = new OutputExcerpt();
    note("starts " + name + (isUpgraded ? ", upgraded" : ""));
    starts.increment();
    env.event(kind.started(), "upgraded", String.valueOf(isUpgraded));
  }

  void ready() {
    output.dropFirstLines();
  }

  void exited(int status, boolean hasFailed) {
    note("exits with status " + status);
    failures.add(hasFailed ? 1 : 0);
    if (hasFailed) {
      life.errors()
          .printed(env.monotonicNanos(), PrintedLines.MARK + " exits with status " + status);
    }
    env.event(kind.exited(), "status", String.valueOf(status));
  }

  /** Returns the present start's last exception, or else its last lines. */
  String lastWords() {
    return life.problems().lastException().orElseGet(() -> output.lastWords(LAST_LINES));
  }

  /** Counts a failure that a pass must mention. */
  void mishap(Mishap.Kind type, String words) {
    life.add(mishapNow(type, words));
  }

  Mishap mishapNow(Mishap.Kind type, String words) {
    return Mishap.of(type, life.shown(), env.monotonicNanos(), shortened(words));
  }

  private static String shortened(String line) {
    return line.length() > LINE_LENGTH_MAX ? line.substring(0, LINE_LENGTH_MAX) + "..." : line;
  }

  /** Logs a line of Cascade's own. */
  void note(String text) {
    ((LowLevel) env).print(PrintedLines.MARK + " " + text);
  }

  void printed(String line, boolean isNoise) {
    if (consumer != null) {
      consumer.accept(
          PrintedLines.stamped(env.monotonicNanos(), ((LowLevel) env).programHost().name(), line));
    }
    if (!isNoise) {
      output.add(shortened(line));
      life.errors().printed(env.monotonicNanos(), shortened(line));
    }
    long now = TimeUnit.NANOSECONDS.toSeconds(env.monotonicNanos());
    logged = now == second ? logged : 0;
    second = now;
    if (logged < LOGGED_MAX) {
      ((LowLevel) env).print(line);
      logged += line.length() + LINE_OVERHEAD;
      if (logged >= LOGGED_MAX) {
        note("further lines of this second are left out");
      }
    }
  }

  /**
   * Adds an excerpt of the present start's output to a text, with lines that it has yet to print.
   */
  Supplier<String> withOutput(String text) {
    OutputExcerpt present = output;
    return () -> present.after(text);
  }

  /** The same for a start that fails or hangs, with what it has missed and thrown. */
  Supplier<String> withProblems(Supplier<String> reason) {
    OutputExcerpt present = output;
    StartProblems problems = life.problems();
    return () -> present.after(problems.after(reason.get(), present.after("")));
  }
}
