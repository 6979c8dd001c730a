package dev.cascade.models.jvm;

import dev.cascade.engine.LowLevel;
import dev.cascade.engine.PrintedLines;
import dev.cascade.engine.check.Mishap;
import dev.cascade.node.Env;
import dev.cascade.node.EventInfo;
import dev.cascade.node.MetricInfo;
import dev.cascade.node.Metrics;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** The events, metrics and log lines of a host's JVMs. */
final class JvmReports {
  private static final String STARTS = "jvm_starts_total";
  private static final String FAILURES = "jvm_failures_total";
  private static final String UNCAUGHT = "jvm_uncaught_total";

  static final List<MetricInfo> METRICS =
      List.of(
          MetricInfo.counter(STARTS, "Starts of the program, without its set-up.", "node"),
          MetricInfo.counter(FAILURES, "Exits with an error that no SIGTERM caused.", "node"),
          MetricInfo.counter(UNCAUGHT, "Threads that ended with an exception.", "node"),
          ModelClients.REQUESTS,
          ModelConnection.CALLS);

  static final List<EventInfo> EVENTS =
      List.of(
          new EventInfo("jvm-started", List.of("upgraded"), "The program has started."),
          new EventInfo(
              "jvm-exited",
              List.of("status"),
              "It has ended, other than by a fault. SIGTERM gives 143, and the end of the grace 137."),
          new EventInfo(
              "thread-failed",
              List.of("thread", "exception"),
              "A thread has ended with an exception."));

  /** Lines in a failure's message, and the characters of each. */
  private static final int LAST_LINES = 8;

  private static final Pattern STACK_FRAME = Pattern.compile("\t+(at |\\.{3})");

  private static final int LAST_LENGTH = 300;

  /** Characters that the log takes of a host in an emulated second. */
  private static final int LOGGED_MAX = 4 << 20;

  /** The memory of a logged line beside its text, in bytes; a guess. */
  private static final int LINE_OVERHEAD = 100;

  private final Env<Object> env;
  private final @Nullable Consumer<String> consumer;
  private final Metrics.Counter starts;
  private final Metrics.Counter failures;
  private final Metrics.Counter uncaught;
  private Deque<String> last = new ArrayDeque<>();
  private long second;
  private long logged;

  JvmReports(Env<Object> env, @Nullable Consumer<String> consumer) {
    this.env = env;
    this.consumer = consumer;
    this.starts = env.metrics().counter(STARTS, "node", env.host().name());
    this.failures = env.metrics().counter(FAILURES, "node", env.host().name());
    this.uncaught = env.metrics().counter(UNCAUGHT, "node", env.host().name());
  }

  void started(String main, boolean isUpgraded) {
    last = new ArrayDeque<>();
    note("starts " + main.substring(main.lastIndexOf('.') + 1) + (isUpgraded ? ", upgraded" : ""));
    starts.increment();
    env.event("jvm-started", "upgraded", String.valueOf(isUpgraded));
  }

  void exited(int status, boolean hasFailed) {
    note("exits with status " + status);
    failures.add(hasFailed ? 1 : 0);
    env.event("jvm-exited", "status", String.valueOf(status));
  }

  void threadFailed(String thread, Class<?> exception) {
    uncaught.increment();
    env.event("thread-failed", "thread", thread, "exception", exception.getName());
  }

  /** Counts a failure that a pass must mention. */
  void mishap(Mishap.Kind kind, String words) {
    ((LowLevel) env).life().add(mishapNow(kind, words));
  }

  void threadDied(Class<?> cause, String words) {
    ((LowLevel) env).life().add(mishapNow(Mishap.Kind.DEAD_THREAD, words).causedBy(cause));
  }

  private Mishap mishapNow(Mishap.Kind kind, String words) {
    return Mishap.of(kind, env.self(), env.monotonicNanos(), shortened(words));
  }

  private static String shortened(String line) {
    return line.length() > LAST_LENGTH ? line.substring(0, LAST_LENGTH) + "..." : line;
  }

  /** Logs a line of Cascade's own. */
  void note(String text) {
    ((LowLevel) env).print(PrintedLines.MARK + " " + text);
  }

  void printed(String line) {
    if (consumer != null) {
      consumer.accept(PrintedLines.stamped(env.monotonicNanos(), env.host().name(), line));
    }
    if (!line.isBlank()
        && !STACK_FRAME.matcher(line).lookingAt()) { // frames would hide their cause
      last.add(shortened(line));
      if (last.size() > LAST_LINES) {
        last.remove();
      }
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

  /** Adds the last lines of the present JVM to a text, with those that it has yet to print. */
  Supplier<String> withLastLines(String text) {
    Deque<String> lines = last;
    return () ->
        lines.isEmpty() ? text : text + "\nIts last lines:\n  " + String.join("\n  ", lines);
  }
}
