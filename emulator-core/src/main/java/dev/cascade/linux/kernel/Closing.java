package dev.cascade.linux.kernel;

import java.util.List;

/**
 * Ends a call that has removed descriptors. As it returns, Linux closes their descriptions from the
 * last to the first, and lingers for each socket before it goes on (SO_LINGER). It does so also for
 * one that does not block, and reports no timeout or signal.
 */
public final class Closing {
  private Closing() {}

  /** Returns the call's result, or lets it wait. */
  public static long of(Task task, List<Description> removed, long result) {
    for (Description one : removed) {
      if (one.references > 1) {
        one.release();
      } else {
        task.unclosed.push(one);
      }
    }
    return goOn(task, result);
  }

  private static long goOn(Task task, long result) {
    while (!task.unclosed.isEmpty()) {
      Description next = task.unclosed.pop();
      next.release();
      if (next.lingerNanos() > 0) {
        Machine machine = next.machine;
        long endNanos = machine.clocks.after(next.lingerNanos());
        return machine.await(
            task,
            new Wait(
                () ->
                    next.isLingering() && machine.nowNanos < endNanos
                        ? Wait.GOES_ON
                        : goOn(task, result),
                endNanos,
                () -> Wait.GOES_ON, // the next socket's wait has begun
                () -> result));
      }
    }
    return result;
  }
}
