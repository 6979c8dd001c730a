package dev.cascade.jvm.jdk;

import static dev.cascade.jvm.hook.Hook.At.AFTER;
import static dev.cascade.jvm.hook.Hook.At.INSTEAD;
import static dev.cascade.jvm.hook.Hook.At.OUTSIDE;

import dev.cascade.engine.LowLevel;
import dev.cascade.engine.check.ProgramLife;
import dev.cascade.jvm.hook.Hook;
import dev.cascade.jvm.process.GuestJvm;
import java.lang.ref.Cleaner;
import java.lang.ref.PhantomReference;
import java.lang.ref.Reference;
import java.lang.ref.WeakReference;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Hides the real collector: a process sees no reference cleared, and no cleaner run. */
public final class CollectorHooks {
  /** The cleaners that only free native memory, by the start of their class's name. */
  private static final List<String> REAL_CLEANERS =
      List.of(
          "java.util.zip.Inflater$",
          "java.util.zip.Deflater$",
          "java.lang.invoke.",
          "sun.nio.fs.NativeBuffer$",
          "sun.nio.ch.IOVecWrapper$",
          "jdk.internal.foreign.");

  private static final int FIRST_SWEEP = 1 << 16;

  private final List<Keeper> keepers = new ArrayList<>();
  private final ProgramLife life;
  private int sweepAt = FIRST_SWEEP;

  /** Keeps a referent for as long as its reference lives. */
  private static final class Keeper extends WeakReference<Reference<?>> {
    @SuppressWarnings("UnusedVariable")
    private final Object referent;

    Keeper(Reference<?> reference, Object referent) {
      super(reference);
      this.referent = referent;
    }
  }

  /** Creates the state of a process. */
  public CollectorHooks(GuestJvm jvm) {
    life = ((LowLevel) jvm.env()).life();
    life.keepsReferents(0);
    jvm.onEnd(keepers::clear);
  }

  @Hook(
      at = AFTER,
      of = {"java/lang/ref/WeakReference.<init>", "java/lang/ref/SoftReference.<init>"})
  public static void keep(Reference<?> reference, @Nullable Object referent) {
    if (referent == null || reference instanceof Keeper) {
      return;
    }
    CollectorHooks own = GuestJvm.current().part(CollectorHooks.class);
    own.keepers.add(new Keeper(reference, referent));
    own.life.keepsReferents(own.keepers.size());
    if (own.keepers.size() == own.sweepAt) {
      own.keepers.removeIf(keeper -> keeper.refersTo(null));
      own.sweepAt = Math.max(FIRST_SWEEP, 2 * own.keepers.size());
    }
  }

  /** The JDK's own subclasses free direct buffers. */
  @Hook(at = AFTER, of = "java/lang/ref/PhantomReference.<init>")
  public static void keepPhantom(Reference<?> reference, @Nullable Object referent) {
    if (reference.getClass() == PhantomReference.class
        || reference.getClass().getClassLoader() != null) {
      keep(reference, referent);
    }
  }

  public static boolean isOfProcess(Object cleaner, Object owner, Runnable action) {
    for (String prefix : REAL_CLEANERS) {
      if (action.getClass().getName().startsWith(prefix)) {
        return false;
      }
    }
    return true;
  }

  @Hook(at = INSTEAD, of = "java/lang/ref/Cleaner.register", when = "isOfProcess")
  public static Cleaner.Cleanable register(Object cleaner, Object owner, Runnable action) {
    return new Cleaner.Cleanable() {
      private boolean isDone;

      @Override
      public void clean() {
        if (!isDone) {
          isDone = true;
          action.run();
        }
      }
    };
  }

  @Hook(
      at = INSTEAD,
      of = {
        "java/lang/Runtime.gc",
        "java/lang/Runtime.runFinalization",
        "jdk/internal/ref/CleanerImpl.start"
      })
  public static void ignore() {}

  /** It waits for the real collector if direct memory is short. */
  @Hook(at = OUTSIDE, of = "java/nio/Bits.reserveMemory")
  public static void reserve() {}
}
