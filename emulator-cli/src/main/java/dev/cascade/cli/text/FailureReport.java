package dev.cascade.cli.text;

import dev.cascade.engine.CannotEmulateException;
import dev.cascade.engine.RunFailure;
import dev.cascade.random.DurationText;
import dev.cascade.run.Checks;
import dev.cascade.run.RunResult;
import dev.cascade.text.Wrapping;
import java.io.PrintWriter;
import java.time.Duration;

/** Prints a run failure as one block with the details needed to debug it. */
public final class FailureReport {
  private FailureReport() {}

  public static void print(
      RunResult result, RunFailure failure, String command, boolean verbose, PrintWriter err) {
    err.println("cascade: the run failed (" + kind(failure) + ").");
    result
        .findings()
        .checks()
        .with(Checks.Outcome.VIOLATED)
        .forEach(check -> err.println("  check     " + check.name()));
    String what = "  what      " + failure.message().replace("\n", "\n  ");
    if (CannotEmulateException.caused(failure) || failure.kind() == RunFailure.Kind.MEMORY) {
      what.lines().forEach(line -> Wrapping.of(line, 12).forEach(err::println));
    } else {
      err.println(what);
    }
    err.println("  scenario  " + result.scenario().metadata().name());
    err.println("  seed      " + result.scenario().timing().seed());
    err.println("  time      " + DurationText.format(Duration.ofNanos(failure.timeNanos())));
    err.println("  actor     " + failure.actor());
    if (!failure.lastEvents().isEmpty()) {
      err.println("  before that it handled");
      failure.lastEvents().forEach(line -> err.println("    " + line));
    }
    Throwable cause = failure.cause();
    if (cause != null && verbose) {
      cause.printStackTrace(err);
    } else if (cause != null) {
      err.println("  stack trace: repeat it with -v");
    }
    err.println((result.options().isRealTime() ? "  try again " : "  repeat    ") + command);
    err.flush();
  }

  private static String kind(RunFailure failure) {
    return switch (failure.kind()) {
      case MODEL ->
          CannotEmulateException.caused(failure)
              ? "code cannot be emulated"
              : "an unsupervised exception";
      case CONTACT -> "hosts interacted outside the emulated network";
      case LIVELOCK -> "too many turns in one instant";
      case FOREIGN_THREAD -> "a foreign thread";
      case STUCK -> "a turn does not end";
      case MEMORY -> "out of memory";
      case CONSERVATION -> "the message counts do not balance";
      case VIOLATION -> "a check is violated";
      case INTERNAL -> "a defect of the engine";
    };
  }
}
