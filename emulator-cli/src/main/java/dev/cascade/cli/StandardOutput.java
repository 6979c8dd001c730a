package dev.cascade.cli;

import java.io.FileDescriptor;
import java.io.FileOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/** The process's standard output, which remembers why something could not be written. */
final class StandardOutput extends OutputStream {
  private final OutputStream out;
  private @Nullable IOException problem;

  StandardOutput(OutputStream out) {
    this.out = out;
  }

  static StandardOutput ofProcess() {
    return new StandardOutput(new FileOutputStream(FileDescriptor.out));
  }

  @Override
  public void write(int octet) throws IOException {
    write(new byte[] {(byte) octet}, 0, 1);
  }

  @Override
  public void write(byte[] bytes, int offset, int length) throws IOException {
    try {
      out.write(bytes, offset, length);
    } catch (IOException failed) {
      problem = problem == null ? failed : problem;
      throw failed;
    }
  }

  /**
   * Returns the system's message for the first write error, or null. A broken pipe, as caused by
   * {@code head}, is not an error.
   */
  @Nullable String problem() {
    String words = problem == null ? null : String.valueOf(problem.getMessage());
    return words == null || words.toLowerCase(Locale.ROOT).contains("pipe") ? null : words;
  }
}
