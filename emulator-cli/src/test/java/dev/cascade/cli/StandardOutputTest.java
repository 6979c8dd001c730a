package dev.cascade.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.OutputStream;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.charset.StandardCharsets;
import org.junit.jupiter.api.Test;

/** A command fails if its results cannot be written. */
class StandardOutputTest {
  private final StringWriter err = new StringWriter();

  /**
   * Returns the final exit code, given the command's own code and the error from writing its
   * output.
   */
  private int ending(int code, String failure) {
    StandardOutput results =
        new StandardOutput(
            new OutputStream() {
              @Override
              public void write(int octet) throws IOException {
                throw new IOException(failure);
              }
            });
    PrintWriter out = new PrintWriter(results, true, StandardCharsets.UTF_8);
    out.println("a result");
    return CascadeMain.written(code, out, results, new PrintWriter(err));
  }

  @Test
  void fullDiskIsToldAndIsNoSuccess() {
    assertThat(ending(0, "No space left on device")).isEqualTo(2);
    assertThat(err.toString()).contains("could not be written", "No space left on device");
    assertThat(ending(1, "No space left on device")).as("graver than that").isEqualTo(1);
  }

  @Test
  void readerThatHasSeenEnoughIsNoProblem() {
    assertThat(ending(0, "Broken pipe")).isZero();
    assertThat(err.toString()).isEmpty();
  }
}
