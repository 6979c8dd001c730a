package dev.cascade.jvm.process;

import java.io.IOException;
import org.jspecify.annotations.Nullable;

/**
 * An open file, socket or pipe. The JDK uses the same native methods for some calls on all of them.
 */
public interface Descriptor {
  /**
   * Reads into memory as {@code RawMemory} addresses it.
   *
   * @return the number of bytes, or a code of {@code sun.nio.ch.IOStatus}: -1 at the end
   */
  int read(@Nullable Object base, long offset, int length) throws IOException;

  /** Writes from memory; returns the number of bytes, or such a code. */
  int write(@Nullable Object base, long offset, int length) throws IOException;

  /** Wakes the threads that wait for it, as it is about to be closed. */
  default void preClose() {}

  /** Called by the program; the end of its process calls only {@link GuestJvm#onEnd}. */
  void close() throws IOException;
}
