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
    boolean lastCheck) {
  public Lifecycle {
    dependsOn = List.copyOf(dependsOn);
  }
}
