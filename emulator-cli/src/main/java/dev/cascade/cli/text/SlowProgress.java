package dev.cascade.cli.text;

import java.util.function.Supplier;

/** Prints a line of progress every ten seconds, for searches whose end is not known. */
public final class SlowProgress {
  private static final long EVERY_NANOS = 10_000_000_000L;

  private final Screen screen;
  private final boolean quiet;
  private long printedNanos = System.nanoTime();

  public SlowProgress(Screen screen, boolean quiet) {
    this.screen = screen;
    this.quiet = quiet;
  }

  /** Prints the line if it is time for one. */
  public void print(Supplier<String> line) {
    long now = System.nanoTime();
    if (!quiet && now - printedNanos >= EVERY_NANOS) {
      printedNanos = now;
      screen.err().println(line.get());
      screen.err().flush();
    }
  }
}
