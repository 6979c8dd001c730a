package dev.cascade.engine.check;

import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** The starts and failures of one host's program, across reboots. */
public final class ProgramLife {
  /** A program that runs this long has started; the value of Docker's restart policies. */
  private static final long STARTED_NANOS = 10_000_000_000L;

  /**
   * A start must last twice as long as the failed one, plus this, to count as a recovery; a guess.
   */
  private static final long MARGIN_NANOS = 1_000_000_000;

  private BooleanSupplier isHalted = () -> true;
  private @Nullable Failure last;
  private long startNanos = -1;
  private boolean isDown;
  private boolean hasRun;

  private record Failure(long startNanos, long lifeNanos, Supplier<String> words) {}

  /** Names the process that runs the program now. While that is halted, nothing is expected. */
  public void runBy(BooleanSupplier halted) {
    isHalted = halted;
  }

  public void started(long nowNanos) {
    hasRun |= startNanos >= 0 && !isDown;
    startNanos = nowNanos;
    isDown = false;
  }

  /** Notes that the program does not serve until its next start, and why. */
  public void down(long nowNanos, Supplier<String> words) {
    last = new Failure(startNanos, startNanos < 0 ? 0 : nowNanos - startNanos, words);
    hasRun |= last.lifeNanos() >= STARTED_NANOS;
    isDown = true;
  }

  /** Whether any start before the present one has succeeded. */
  public boolean hasRun() {
    return hasRun;
  }

  /** Says why the program is down at the end of a run, or is likely to fail again. */
  public Optional<String> outage(long quietFromNanos, long endNanos) {
    Failure failure = last;
    if (failure == null || isHalted.getAsBoolean()) {
      return Optional.empty();
    }
    boolean isLooping =
        failure.startNanos() >= (hasRun ? quietFromNanos : 0)
            && endNanos - startNanos <= 2 * failure.lifeNanos() + MARGIN_NANOS;
    return isDown || isLooping ? Optional.of(failure.words().get()) : Optional.empty();
  }
}
