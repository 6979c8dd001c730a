package dev.cascade.engine;

import java.util.List;
import java.util.stream.Collectors;

/** The thread of a turn that does not end, and its stack. */
record StuckTurn(Thread thread, List<StackTraceElement> stack) {
  /** Frames in a message; the failure's cause has all. */
  private static final int SHOWN = 12;

  /** Looks at a shard's thread, or at the one that it waits for. */
  static StuckTurn of(Thread owner) {
    Thread busy =
        Thread.getAllStackTraces().keySet().stream()
            .filter(other -> other instanceof Guard.Deputy deputy && deputy.worksFor(owner))
            .findAny()
            .orElse(owner);
    return new StuckTurn(busy, List.of(busy.getStackTrace()));
  }

  String describe(String actor) {
    return actor
        + " is stuck in one turn."
        + "\n  Maybe a loop never ends, or waits for a clock, which stands still in a turn?"
        + "\n  Replace a wait by a timer, or by the hold time of a Cost. If this code"
        + "\n  neither loops nor waits, the machine had too little CPU: repeat the run."
        + stack.stream()
            .filter(
                frame ->
                    frame.getFileName() != null
                        && !frame
                            .getClassName()
                            .matches("(java.lang.invoke|dev.cascade.engine.agent)\\..*"))
            .limit(SHOWN)
            .map(
                frame ->
                    "\n    at %s.%s(%s)"
                        .formatted(
                            frame.getClassName(),
                            frame.getMethodName(),
                            frame.isNativeMethod()
                                ? "native"
                                : frame.getFileName() + ":" + frame.getLineNumber()))
            .collect(Collectors.joining());
  }

  Throwable trace() {
    Throwable trace = new IllegalStateException("The turn does not end.");
    trace.setStackTrace(stack.toArray(StackTraceElement[]::new));
    return trace;
  }

  /** The last resort, for a loop that the agent has not rewritten. */
  void stop() {
    try {
      Thread.class.getMethod("stop").invoke(thread);
    } catch (ReflectiveOperationException sinceJava20) {
      System.err.println("This JVM cannot stop that thread. End the process.");
    }
  }
}
