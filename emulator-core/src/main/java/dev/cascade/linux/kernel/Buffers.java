package dev.cascade.linux.kernel;

import static dev.cascade.os.Errno.EINVAL;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import dev.cascade.linux.ptrace.Memory;
import dev.cascade.os.Errno;
import java.nio.ByteBuffer;
import java.util.Arrays;

/** The places in a thread's memory that one call reads or fills. */
public final class Buffers {
  /** Linux's UIO_MAXIOV. */
  private static final int PARTS_MAX = 1024;

  /** A larger call moves only this much, as Linux does beyond 2 GiB. It bounds the heap. */
  private static final int BYTES_MAX = 256 << 20;

  private final Memory memory;

  /** An address and a length for each part. */
  private final long[] parts;

  private boolean hasMovedBytes;

  private Buffers(Memory memory, long... parts) {
    this.memory = memory;
    this.parts = parts;
    for (int i = 1; i < parts.length; i += 2) {
      EINVAL.failIf(parts[i] < 0);
    }
  }

  /** Takes the second and third arguments as a pointer and a length. */
  public static Buffers single(Task task) {
    return new Buffers(task.memory, task.argument(1), task.argument(2));
  }

  /** Takes them as an array of iovec, and its length. */
  public static Buffers vector(Task task) {
    return vector(task, task.argument(1), task.argument(2));
  }

  public static Buffers vector(Task task, long at, long count) {
    EINVAL.failIf(count < 0 || count > PARTS_MAX);
    long[] parts = new long[2 * (int) count];
    task.memory.getStruct(at, parts.length * Long.BYTES).asLongBuffer().get(parts);
    return new Buffers(task.memory, parts);
  }

  /** The bytes that are left. */
  public int size() {
    long sum = 0;
    for (int i = 1; i < parts.length; i += 2) {
      sum += Math.min(parts[i], BYTES_MAX);
    }
    return (int) Math.min(sum, BYTES_MAX);
  }

  public byte[] gather() {
    if (parts.length == 2) {
      return get(parts[0], size());
    }
    ByteBuffer all = ByteBuffer.allocate(size());
    for (int i = 0; i < parts.length; i += 2) {
      all.put(get(parts[i], (int) Math.min(parts[i + 1], all.remaining())));
    }
    return all.array();
  }

  private byte[] get(long at, int length) {
    try {
      byte[] bytes = memory.get(at, length);
      hasMovedBytes |= length > 0;
      return bytes;
    } catch (Errno.Failure bad) {
      throw partOrNothing(() -> memory.get(at, 1));
    }
  }

  private void put(long at, byte[] bytes) {
    try {
      memory.put(at, bytes);
      hasMovedBytes |= bytes.length > 0;
    } catch (Errno.Failure bad) {
      throw partOrNothing(() -> memory.put(at, Arrays.copyOf(bytes, 1)));
    }
  }

  /** If only its end is bad, the result depends on the kind of file and on Linux's pages. */
  private UnsupportedCall partOrNothing(Runnable moveFirstByte) {
    if (!hasMovedBytes) {
      moveFirstByte.run(); // fails with EFAULT
    }
    return new UnsupportedCall("a buffer that reaches into a bad address");
  }

  /** Stores bytes behind those that it has had before, and returns their number. */
  @CanIgnoreReturnValue
  public int fill(byte[] bytes) {
    for (int i = 0, done = 0; done < bytes.length; i += 2) {
      int count = (int) Math.min(parts[i + 1], (long) bytes.length - done);
      put(parts[i], count == bytes.length ? bytes : Arrays.copyOfRange(bytes, done, done + count));
      parts[i] += count;
      parts[i + 1] -= count;
      done += count;
    }
    return bytes.length;
  }
}
