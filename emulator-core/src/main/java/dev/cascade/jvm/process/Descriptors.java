package dev.cascade.jvm.process;

import static dev.cascade.jvm.hook.Internals.UNSAFE;

import java.io.FileDescriptor;
import java.io.IOException;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import org.jspecify.annotations.Nullable;

/**
 * The open files and sockets of a process. No real descriptor has so high a number, so a call that
 * escapes the hooks fails. The numbers also name the process, and programs must not depend on them.
 */
public final class Descriptors {
  private static final int FIRST = 1 << 30;

  /** A usual hard limit of {@code ulimit -n}. */
  public static final int OPEN_MAX = 1 << 16;

  private static final long NUMBER = UNSAFE.objectFieldOffset(FileDescriptor.class, "fd");
  private static final AtomicInteger PROCESSES = new AtomicInteger();

  private final int first = FIRST | ((PROCESSES.getAndIncrement() * OPEN_MAX) & (FIRST - 1));
  private final List<@Nullable Descriptor> open = new ArrayList<>();
  private final BitSet free = new BitSet();
  private final GuestJvm jvm;

  Descriptors(GuestJvm jvm) {
    this.jvm = jvm;
  }

  public static int numberOf(FileDescriptor descriptor) {
    return UNSAFE.getInt(descriptor, NUMBER);
  }

  public static void setNumber(FileDescriptor descriptor, int number) {
    UNSAFE.putInt(descriptor, NUMBER, number);
  }

  /** Whether it is a standard stream, or belongs to some process. */
  public static boolean isEmulated(int number) {
    return number >= FIRST || (number >= 0 && number <= 2);
  }

  /** The number of open ones, with the three standard streams. */
  public long count() {
    return 3 + (long) open.size() - free.cardinality();
  }

  /** Returns the lowest free number. */
  public int add(Descriptor descriptor) throws IOException {
    int index = free.nextSetBit(0);
    if (index >= 0) {
      free.clear(index);
      open.set(index, descriptor);
      return first + index;
    } else if (open.size() == OPEN_MAX) {
      throw new IOException("Too many open files");
    }
    open.add(descriptor);
    return first + open.size() - 1;
  }

  /** Fails the run if the descriptor belongs to another process. */
  public Descriptor get(int number) throws IOException {
    GuestThread.current().leaveIfDead();
    if (number >= 0 && number <= 2) {
      return jvm.terminal();
    } else if (number >= 0 && (number < first || number - first >= open.size())) {
      throw jvm.refuseForeign("socket or file");
    }
    Descriptor found = number < 0 ? null : open.get(number - first);
    if (found == null) {
      throw new IOException("Bad file descriptor");
    }
    return found;
  }

  public void close(int number) throws IOException {
    Descriptor closed = get(number);
    if (number >= FIRST) {
      open.set(number - first, null);
      free.set(number - first);
    }
    closed.close();
  }
}
