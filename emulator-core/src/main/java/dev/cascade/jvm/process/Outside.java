package dev.cascade.jvm.process;

import static dev.cascade.jvm.hook.Hook.At.ENTRY;

import dev.cascade.jvm.hook.Hook;
import dev.cascade.jvm.hook.Internals;
import java.util.concurrent.Callable;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Runs code on an emulated thread as on a real one: without hooks. That code must call no program.
 */
public final class Outside {
  private Outside() {}

  public static void run(Runnable code) {
    beginOutside(true);
    try {
      code.run();
    } finally {
      endOutside();
    }
  }

  /** Passes on checked exceptions too. */
  public static <T extends @Nullable Object> T get(Callable<T> code) {
    beginOutside(true);
    try {
      return code.call();
    } catch (Exception thrown) {
      throw Internals.rethrow(thrown);
    } finally {
      endOutside();
    }
  }

  /** Returns into the emulation for one call, from code that has left it once. */
  public static <T extends @Nullable Object> T callProgram(Supplier<T> code) {
    endOutside();
    try {
      return code.get();
    } finally {
      beginOutside(true);
    }
  }

  @Hook(at = ENTRY, onEveryThread = true)
  public static boolean isEmulated() {
    Carrier carrier = Carrier.current();
    return carrier != null && carrier.inside != null;
  }

  /** Each call needs its {@link #endOutside}, wanted or not. */
  @Hook(at = ENTRY, onEveryThread = true)
  public static void beginOutside(boolean isWanted) {
    Carrier carrier = Carrier.current();
    if (carrier != null) {
      carrier.beginOutside(isWanted);
    }
  }

  @Hook(at = ENTRY, onEveryThread = true)
  public static void endOutside() {
    Carrier carrier = Carrier.current();
    if (carrier != null) {
      carrier.endOutside();
    }
  }
}
