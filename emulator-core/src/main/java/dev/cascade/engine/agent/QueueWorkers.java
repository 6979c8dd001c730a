package dev.cascade.engine.agent;

/** Finds a library's real threads that work on a queue; {@link RealThreads} finds the user's. */
public final class QueueWorkers {
  static final Redirect FEEDING =
      Redirect.of(
          "java.util.concurrent.\\w*Blocking\\w+",
          "add|offer|put",
          (call, all) -> {
            ClockAndChance.emulator().feeding(all[0], call.caller());
            return call.proceed(all);
          });

  private QueueWorkers() {}

  /** Whether one waits at a queue of this class; the JDK does not tell at which instance. */
  public static boolean isAnyWaitingAt(Class<?> queue) {
    for (StackTraceElement[] stack : Thread.getAllStackTraces().values()) {
      for (int i = 1; i + 1 < stack.length; i++) {
        if (stack[i].getClassName().equals(queue.getName())
            && stack[i - 1].getMethodName().startsWith("await")
            && isCalledByLibrary(stack, i)) {
          return true;
        }
      }
    }
    return false;
  }

  private static boolean isCalledByLibrary(StackTraceElement[] stack, int called) {
    for (int i = called + 1; i < stack.length; i++) {
      String name = stack[i].getClassName();
      if (!name.startsWith("java.")) {
        Class<?> type = Origins.find(name, Thread.currentThread().getContextClassLoader());
        return type != null
            && Origins.isUsers(type)
            && !Origins.isInFolder(type.getProtectionDomain());
      } else if (name.endsWith("Executor")) { // an idle pool
        return false;
      }
    }
    return false;
  }
}
