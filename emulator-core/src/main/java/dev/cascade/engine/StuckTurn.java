package dev.cascade.engine;

import java.lang.management.ManagementFactory;
import java.util.List;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Collectors;

/** The thread of a turn that does not end, and its stack. */
record StuckTurn(Thread thread, List<StackTraceElement> stack) {
  /** Frames in a message; the failure's cause has all. */
  private static final int SHOWN = 12;

  /** EX_SOFTWARE of sysexits.h. */
  private static final int EXIT_CODE = 70;

  /** Looks at a shard's thread, or at the one that it waits for. */
  static StuckTurn of(Thread owner) {
    Thread busy =
        Thread.getAllStackTraces().keySet().stream()
            .filter(other -> Guard.Deputy.isAtWork(other, owner))
            .findAny()
            // No list has the virtual threads.
            .orElse(LockSupport.getBlocker(owner) instanceof Thread mounted ? mounted : owner);
    return new StuckTurn(busy, List.of(busy.getStackTrace()));
  }

  String describe(String actor) {
    return actor
        + " is stuck in one turn."
        + "\n  Maybe a loop never ends, or waits for a clock? No time passes in a turn."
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

  /** Nothing can end a loop that the agent has not rewritten. */
  static void warnOfEnd() {
    System.err.printf(
        "Unless that turn ends within %d s, Cascade ends this JVM.%n",
        Watchdog.PATIENCE.toSeconds());
    System.err.println("This JVM cannot stop that thread.");
  }

  /** The last resort against a build that hangs. Shutdown hooks might wait for the stuck run. */
  static void endJvm() {
    // A turn at a debugger's breakpoint looks stuck too.
    if (ManagementFactory.getRuntimeMXBean().getInputArguments().stream()
        .noneMatch(option -> option.contains("jdwp"))) {
      Runtime.getRuntime().halt(EXIT_CODE);
    }
  }
}
