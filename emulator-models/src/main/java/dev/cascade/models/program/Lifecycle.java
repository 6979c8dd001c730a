package dev.cascade.models.program;

import java.time.Duration;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The settings of a program that its {@link Supervisor} needs.
 *
 * @param sign shows that the program serves; null if nothing does
 * @param readyAfter time from the sign, or else from a start, until the host counts as ready
 * @param restartAfter time from a failure, or an exit in a rolling restart, until the next start
 * @param grace time from the stop signal until SIGKILL
 * @param dependsOn entries whose hosts must all be ready before the first start
 * @param lastCheck whether it starts only near the end of the run, to examine the system
 */
public record Lifecycle(
    @Nullable ReadyWhen sign,
    @Nullable Duration readyAfter,
    Duration restartAfter,
    Duration grace,
    List<String> dependsOn,
    boolean lastCheck,
    @Nullable OfImage ofImage) {
  /** Docker's policies after an exit. */
  public enum Restart {
    NEVER,
    ON_FAILURE,
    ALWAYS
  }

  /**
   * The further settings of a program from an image. It waits only for the programs that it names.
   *
   * @param startsAfter entries whose hosts must all have started before the first start
   * @param restart null to follow restartAfter
   * @param isJob whether only an exit makes it ready
   */
  public record OfImage(List<String> startsAfter, @Nullable Restart restart, boolean isJob) {}

  /** Creates one without an image. */
  public Lifecycle(
      @Nullable ReadyWhen sign,
      @Nullable Duration readyAfter,
      Duration restartAfter,
      Duration grace,
      List<String> dependsOn,
      boolean lastCheck) {
    this(sign, readyAfter, restartAfter, grace, dependsOn, lastCheck, null);
  }

  /** The entries for which it waits in any way. */
  public List<String> needs() {
    return ofImage == null ? dependsOn : Lists.plus(dependsOn, ofImage.startsAfter);
  }

  public Lifecycle {
    dependsOn = List.copyOf(dependsOn);
  }
}
