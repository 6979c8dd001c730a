package dev.cascade.jvm.process;

import static dev.cascade.jvm.hook.Hook.At.AFTER;
import static dev.cascade.jvm.hook.Hook.At.ENTRY;
import static dev.cascade.jvm.hook.Internals.UNSAFE;

import dev.cascade.jvm.hook.Hook;
import dev.cascade.random.Hash64;
import java.lang.reflect.Proxy;
import org.jspecify.annotations.Nullable;

/**
 * Draws identity hashes from the seed, and writes each into its object's header before its first
 * use, so that real threads see the same. This depends on HotSpot's mark word.
 */
public final class IdentityHashes {
  /** Begins the suffix of a generated class whose name another process has taken. */
  public static final String VARIANT = "_cascade_";

  private static final long HASH_BITS = 0x7fff_ffff;
  private static final long LOCK_BITS = 3;
  private static final long UNLOCKED = 1;
  private static final long INFLATED = 2;
  private static final int SHIFT = findShift();

  /** Whether a lock moves the header to the thread's stack, or to a monitor, and points there. */
  private static final boolean LOCK_DISPLACES = isDisplaced(false);

  private static final boolean MONITOR_DISPLACES = isDisplaced(true);

  /** Stands for no hash under a debugger. */
  private static final long PLACEHOLDER = 1;

  /** The hook for a JVM with a debugger, which takes the hash of each object that it shows. */
  public static final class Debugged {
    public static final boolean IS_NEEDED = Hangs.IS_DEBUGGED;

    private Debugged() {}

    @Hook(at = ENTRY)
    public static void createdWithoutConstructor(@Nullable Object object) {
      if (object != null && (UNSAFE.getLong(object, 0) & LOCK_BITS) == UNLOCKED) {
        created(object);
      }
    }

    @Hook(at = AFTER, of = "java/lang/Object.<init>")
    public static void created(Object object) {
      long header = UNSAFE.getLong(object, 0);
      if (hashIn(header) == 0
          && !UNSAFE.compareAndSetLong(object, 0, header, header | (PLACEHOLDER << SHIFT))) {
        created(object);
      }
    }
  }

  private IdentityHashes() {}

  private static int findShift() {
    Object probe = new Object();
    int hash = probe.hashCode();
    for (int shift = 0; shift <= Integer.SIZE; shift++) {
      if (((UNSAFE.getLong(probe, 0) >>> shift) & HASH_BITS) == hash) {
        return shift;
      }
    }
    throw new LinkageError("The header of its objects is unknown");
  }

  @SuppressWarnings("WaitNotInLoop") // only to inflate the lock
  private static boolean isDisplaced(boolean inflates) {
    Object probe = new Object();
    int hash = probe.hashCode();
    synchronized (probe) {
      try {
        if (inflates) {
          probe.wait(1);
        }
      } catch (InterruptedException interrupted) {
        Thread.currentThread().interrupt();
      }
      return hashIn(UNSAFE.getLong(probe, 0)) != hash;
    }
  }

  private static long hashIn(long header) {
    return (header >>> SHIFT) & HASH_BITS;
  }

  /** Precedes a call of hashCode, which its class may override. */
  @Hook(at = ENTRY, onEveryThread = true)
  public static void stamp(@Nullable Object object) {
    Carrier carrier = Carrier.current();
    if (carrier != null
        && object != null
        && !(object instanceof ConstantKeys.Alias)
        && !(object instanceof String || object instanceof Integer || object instanceof Long)) {
      stampIfNew(carrier, object, 0);
    }
  }

  @Hook(at = ENTRY, onEveryThread = true)
  public static void stampIdentity(@Nullable Object object) {
    Carrier carrier = Carrier.current();
    if (carrier != null && object != null) {
      stampIfNew(carrier, object, 1L << Integer.SIZE);
    }
  }

  private static void stampIfNew(Carrier carrier, Object object, long purpose) {
    long header = UNSAFE.getLong(object, 0);
    long lock = header & LOCK_BITS;
    if (lock == UNLOCKED || !(lock == INFLATED ? MONITOR_DISPLACES : LOCK_DISPLACES)) {
      if (hashIn(header) <= PLACEHOLDER) {
        write(object, 0, header, valueFor(carrier.inside, object, purpose));
      }
    } else if (carrier.inside != null
        && (lock == INFLATED
            || Thread.holdsLock(object)
            || carrier.inside.jvm().monitors().ownerOf(object) != null)) {
      long displaced = UNSAFE.getLong(null, header - lock);
      if ((displaced & LOCK_BITS) == UNLOCKED && hashIn(displaced) <= PLACEHOLDER) {
        long value = valueFor(carrier.inside, object, purpose);
        if (UNSAFE.getLong(object, 0) == header) {
          write(null, header - lock, displaced, value);
        } else {
          stampWith(object, value); // the JVM has freed the monitor meanwhile
        }
      }
    }
  }

  /**
   * Objects that may outlive a process get a hash that does not depend on it. Returns 0 for none.
   */
  private static long valueFor(@Nullable GuestThread thread, Object object, long purpose) {
    Class<?> type = object.getClass();
    if (object instanceof Class<?> named) {
      return keyOf(named);
    } else if (object instanceof Enum<?> constant) {
      return constant.name().hashCode() | Long.MIN_VALUE;
    } else if (thread == null) {
      return 0;
    } else if (object instanceof String || object instanceof Integer || object instanceof Long) {
      return object.hashCode() | Long.MIN_VALUE;
    }
    return type.isHidden() && type.getModule().isNamed()
        ? 1
        : thread.jvm().draw(keyOf(type) ^ purpose);
  }

  /** The names of lambdas and proxies differ between real JVMs. */
  private static long keyOf(Class<?> type) {
    if (type.isHidden() || type.getSuperclass() == Proxy.class) {
      return 1;
    }
    String name = type.getName();
    int suffix = name.indexOf(VARIANT);
    return Integer.toUnsignedLong((suffix < 0 ? name : name.substring(0, suffix)).hashCode()) + 2;
  }

  /** Gives a hash to a new object that is not locked. */
  public static void stampWith(Object object, long value) {
    long header = UNSAFE.getLong(object, 0);
    if ((header & LOCK_BITS) == UNLOCKED && hashIn(header) <= PLACEHOLDER) {
      write(object, 0, header, value);
    }
  }

  /** The hash that a class or an enum constant gets, unless a real thread is first. */
  static int ofConstant(Object constant) {
    return (int) hashFor(valueFor(null, constant, 0));
  }

  private static long hashFor(long value) {
    return value == 0 ? 0 : Math.max(PLACEHOLDER + 1, Hash64.mix(value) & HASH_BITS);
  }

  private static void write(@Nullable Object base, long offset, long header, long value) {
    long hash = hashFor(value);
    if (hash != hashIn(header)
        && !UNSAFE.compareAndSetLong(
            base, offset, header, (header & ~(HASH_BITS << SHIFT)) | (hash << SHIFT))
        && base != null) {
      stampWith(base, value); // a collection has changed its age
    }
  }
}
