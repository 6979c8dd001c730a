package dev.cascade.jvm.process;

import static dev.cascade.jvm.hook.Hook.At.ENTRY;

import dev.cascade.jvm.hook.Hook;
import dev.cascade.jvm.hook.Internals;
import java.lang.invoke.MethodHandle;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Reads the variables of a waiting thread. The JDK shows them only to that thread itself, so it
 * gets a turn outside the emulation.
 */
public final class LiveFrames {
  private static final String TYPE = "java/lang/LiveStackFrame";

  /**
   * A frame with its values. Compiled code keeps only the variables that it will read again, so a
   * caller must ignore all others.
   *
   * @param locals by their slots
   */
  public record Frame(
      StackTraceElement place, List<@Nullable Object> locals, List<@Nullable Object> operands) {}

  /** Most runs never need it. */
  private static final class Walker {
    static final StackWalker LIVE =
        (StackWalker) Internals.call(Internals.method(TYPE, "getStackWalker"));
    static final MethodHandle LOCALS = Internals.method(TYPE, "getLocals");
    static final MethodHandle OPERANDS = Internals.method(TYPE, "getStack");
  }

  private LiveFrames() {}

  /**
   * Applies a function to the frames, the innermost first. Call it between two turns. The result is
   * empty if the thread has not begun, or cannot run.
   */
  public static <T> Optional<T> read(GuestThread thread, Function<List<Frame>, T> reader) {
    Carrier carrier = thread.carrier;
    if (carrier == null
        || (carrier.waitsAtMonitor()
            && thread.wanted != null
            && thread.jvm().monitors().ownerOf(thread.wanted) != null)) {
      return Optional.empty();
    }
    FutureTask<T> task =
        new FutureTask<>(
            () -> reader.apply(Walker.LIVE.walk(all -> all.map(LiveFrames::copyOf).toList())));
    String hang = carrier.inspect(task);
    if (hang != null) {
      throw new IllegalStateException(hang);
    }
    try {
      return Optional.of(task.get());
    } catch (ExecutionException | InterruptedException failed) {
      if (failed.getCause() instanceof StackOverflowError) {
        return Optional.empty();
      }
      throw new IllegalStateException(failed);
    }
  }

  private static Frame copyOf(StackWalker.StackFrame frame) {
    return new Frame(
        frame.toStackTraceElement(),
        Arrays.asList((Object[]) Internals.call(Walker.LOCALS, frame)),
        Arrays.asList((Object[]) Internals.call(Walker.OPERANDS, frame)));
  }

  /** Keeps the compiler from dissolving an object, which a frame would then show as null. */
  @Hook(at = ENTRY, onEveryThread = true)
  public static void publishObject(Object made) {
    Carrier carrier = Carrier.current();
    if (carrier != null) {
      carrier.published = made;
    }
  }
}
