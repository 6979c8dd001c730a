package dev.cascade.models.planted.audit;

import dev.cascade.models.Scenarios;
import dev.cascade.run.Emulation;
import java.time.Duration;
import java.util.List;

/**
 * The failures of one path in an experiment, taken from the load's counters alone.
 *
 * @param worstShare the share of its requests that failed in the worst 10 s, 0 to 1
 * @param outlasts whether a fifth of them still failed a minute after the last blow had ended
 */
record Damage(double worstShare, boolean outlasts) {
  private static final int WINDOW_SECONDS = 10;

  /** A crash loop's back-off and a full queue are over by then. */
  private static final int RECOVERY_SECONDS = 60;

  private static final double LASTING_SHARE = 0.2;

  /**
   * Strikes all blows at once, 10 s after the warm-up, and measures each path.
   *
   * @param spec a scenario's spec, without a duration and a method
   * @param awaitsRecovery whether to run on until it is known if the damage outlasts the blows
   */
  static List<Damage> of(
      String spec, List<Blow> blows, List<String> paths, boolean awaitsRecovery) {
    int warmup = Integer.parseInt(spec.replaceAll("(?s).*warmup: (\\d+)s.*", "$1"));
    int start = warmup + WINDOW_SECONDS;
    int end =
        start
            + blows.stream().mapToInt(Blow::seconds).max().orElse(0)
            + (awaitsRecovery ? RECOVERY_SECONDS : 0)
            + WINDOW_SECONDS;
    StringBuilder text = new StringBuilder(spec + "duration: " + (end + 1) + "s\n");
    text.append(blows.isEmpty() ? "" : "method:\n");
    for (int i = 0; i < blows.size(); i++) {
      text.append(blows.get(i).steps("blow-" + i, start));
    }
    Damage[] damages = new Damage[paths.size()];
    double[] ended = new double[paths.size()];
    double[] failed = new double[paths.size()];
    try (Emulation run = Scenarios.start(text.toString())) {
      for (int time = start; time <= end; time += WINDOW_SECONDS) {
        run.advanceTo(Duration.ofSeconds(time));
        for (int i = 0; i < damages.length; i++) {
          String labels = "{path=\"%s\"}".formatted(paths.get(i));
          double nowEnded = run.counter("http_client_requests_total" + labels);
          double nowFailed = run.counter("http_client_requests_failed" + labels);
          double share = (nowFailed - failed[i]) / Math.max(1, nowEnded - ended[i]);
          damages[i] =
              new Damage(
                  Math.max(share, time == start ? 0 : damages[i].worstShare),
                  awaitsRecovery && share >= LASTING_SHARE);
          ended[i] = nowEnded;
          failed[i] = nowFailed;
        }
      }
    }
    return List.of(damages);
  }
}
