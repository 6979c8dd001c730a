package dev.cascade.jvm.process;

import static dev.cascade.jvm.hook.Internals.UNSAFE;

import java.io.InputStream;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import org.jspecify.annotations.Nullable;

/**
 * The standard streams of a process. Nobody types at its input, and its output goes to the log by
 * lines.
 */
public final class Terminal extends OutputStream implements Descriptor {
  /** A longer line is split, as Docker's log drivers do. */
  private static final int LINE_BYTES_MAX = 16 << 10;

  private final GuestJvm jvm;
  private final byte[] line = new byte[LINE_BYTES_MAX];
  private int length;
  private long lines;

  /** It never ends, as many servers run until a key is pressed. */
  public static final class Input extends InputStream {
    @Override
    public int read() {
      throw GuestThread.current().stop();
    }

    @Override
    public int read(byte[] into, int offset, int count) {
      return count == 0 ? 0 : read();
    }
  }

  Terminal(GuestJvm jvm) {
    this.jvm = jvm;
  }

  @Override
  public void write(int next) {
    if (next == '\n' || length == line.length) {
      GuestThread.current().systemRun(this::endLine);
    }
    if (next != '\n') {
      line[length++] = (byte) next;
    }
  }

  @Override
  public int write(@Nullable Object base, long offset, int count) {
    for (int i = 0; i < count; i++) {
      write(UNSAFE.getByte(base, offset + i));
    }
    return count;
  }

  private void endLine() {
    jvm.observer().printed(new String(line, 0, length, StandardCharsets.UTF_8));
    length = 0;
    lines++;
  }

  /** The number of lines that the process has printed. */
  long lines() {
    return lines;
  }

  /** Logs a last line that has no end. */
  void finish() {
    if (length > 0) {
      endLine();
    }
  }

  @Override
  public int read(@Nullable Object base, long offset, int count) {
    throw GuestThread.current().stop();
  }
}
