package dev.cascade.study.audit.experiment;

import dev.cascade.random.DurationText;
import dev.cascade.scenario.graph.Key;
import dev.cascade.scenario.graph.Setting;
import dev.cascade.scenario.patch.ScenarioPatch;
import dev.cascade.study.audit.system.CallSite;
import dev.cascade.study.audit.system.Outline;
import java.math.BigDecimal;
import java.math.MathContext;
import java.time.Duration;

/**
 * The times of every run of an audit, in seconds.
 *
 * @param start when the triggers begin
 * @param grace the time for which users wait for a request, so that its failure shows this late
 */
public record Timetable(int warmup, int start, int grace) {
  /** Long enough for three failed probes at Kubernetes' default period, and their effect. */
  public static final int FAULT = 45;

  /** The time in which requests are counted together. */
  public static final int BUCKET = 5;

  /** The time after a trigger that a run usually covers. */
  public static final int RECOVERY = 45;

  /** The same for a run that has no harm in its last 10 s by then. */
  public static final int BRIEF_RECOVERY = 15;

  /** The length of a busy system's undisturbed run. */
  public static final int GLIMPSE = 20;

  /** The same for a run whose harm had not ended by then. */
  public static final int LONG_RECOVERY = 300;

  /** Harm must outlast its trigger by this much to count as metastable: longer than a restart. */
  public static final int OUTLASTS = 120;

  private static final int CALM = 10;
  private static final int POD_START = 30;
  private static final int MAX_GRACE = 60;
  private static final int MAX_RAMP = 600;

  public static Timetable of(AuditedSystem subject) {
    Outline outline = subject.outline;
    boolean startsPods =
        outline.clusters.stream()
            .anyMatch(cluster -> !cluster.config().get(Key.WARM_START).text().equals("true"));
    double warmup =
        Math.max(subject.scenario().timing().warmup().toSeconds(), startsPods ? POD_START : CALM);
    double grace = 0;
    for (CallSite load : outline.loads()) {
      warmup = Math.max(warmup, Math.min(MAX_RAMP, peakSeconds(load)));
      grace = Math.max(grace, Math.min(MAX_GRACE, load.longestSeconds()));
    }
    return new Timetable(buckets(warmup), buckets(warmup) + CALM, buckets(grace));
  }

  /** The time at which a load in stages first has its highest level. */
  private static double peakSeconds(CallSite load) {
    double time = 0;
    double peakTime = 0;
    double peak = load.call().get(Key.START_RATE).number(0);
    for (Setting stage : load.call().get(Key.STAGES).items()) {
      time += stage.get(Key.DURATION).seconds(0);
      if (stage.get(Key.TARGET).number(0) > peak) {
        peak = stage.get(Key.TARGET).number(0);
        peakTime = time;
      }
    }
    return peakTime;
  }

  private static int buckets(double seconds) {
    return (int) Math.ceil(seconds / BUCKET) * BUCKET;
  }

  /** The time from the start to the end of a run. */
  public int length(Experiment experiment, int recovery) {
    return buckets(experiment.seconds() == 0 ? FAULT : experiment.seconds()) + grace + recovery;
  }

  /** The length that shows whether harm ends with its trigger. */
  public int briefLength(Experiment experiment) {
    double late = experiment.triggers().stream().mapToDouble(Trigger::addedSeconds).max().orElse(0);
    return experiment.seconds() == 0
        ? FAULT
        : buckets(experiment.seconds() + Math.min(late, grace)) + BRIEF_RECOVERY;
  }

  /** The timing and the steps of a run that goes on for this long after the start. */
  public ScenarioPatch patch(Experiment experiment, int length) {
    ScenarioPatch patch =
        ScenarioPatch.EMPTY
            .set("duration", (start + length) + "s")
            .set("warmup", warmup + "s")
            .set("sampling", "1s");
    for (int i = 0; i < experiment.triggers().size(); i++) {
      Trigger trigger = experiment.triggers().get(i);
      patch =
          trigger.addTo(
              patch,
              trigger.action() + (experiment.triggers().size() > 1 ? "-" + (i + 1) : ""),
              start);
    }
    return patch;
  }

  /** A duration as a file has it; one below a minute keeps two digits. */
  public static String text(double seconds) {
    BigDecimal rounded =
        seconds < 60
            ? BigDecimal.valueOf(seconds).round(new MathContext(2))
            : BigDecimal.valueOf(Math.round(seconds));
    return seconds >= 1 && seconds < 60
        ? rounded.stripTrailingZeros().toPlainString() + "s"
        : DurationText.format(Duration.ofNanos(rounded.movePointRight(9).longValue()));
  }

  /** A duration for a trigger's sentence: {@code 1.5 s}. One with minutes stays as it is. */
  static String spaced(String duration) {
    return duration.replaceFirst("^([0-9.]+)(m?s)$", "$1 $2");
  }
}
