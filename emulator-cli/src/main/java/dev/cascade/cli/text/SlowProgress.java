package dev.cascade.cli.text;

import dev.cascade.cli.option.OutputOptions;
import java.util.function.Supplier;

/** Prints a line of progress every ten seconds, for searches whose end is not known. */
public final class SlowProgress {
  private static final long EVERY_NANOS = 10_000_000_000L;

  private final OutputOptions output;
  private long printedNanos = System.nanoTime();

  public SlowProgress(OutputOptions output) {
    this.output = output;
  }

  /** Prints the line if it is time for one. */
  public void print(Supplier<String> line) {
    long now = System.nanoTime();
    if (!output.quiet && now - printedNanos >= EVERY_NANOS) {
      printedNanos = now;
      output.screen().err().println(line.get());
      output.screen().err().flush();
    }
  }
}
