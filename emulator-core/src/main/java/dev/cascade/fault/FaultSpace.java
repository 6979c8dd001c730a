package dev.cascade.fault;

import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.soabase.recordbuilder.core.RecordBuilder;
import java.time.Duration;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The faults that a system should survive. Each run draws some of them from its seed. */
@RecordBuilder
public record FaultSpace(
    @JsonPropertyDescription("Kinds of fault. Each run uses some of them.") List<FaultKind> kinds,
    @JsonPropertyDescription(
            "Maximum number of hosts that drawn faults pause, crash, kill or cut off at the same time. If absent, all may be.")
        @Nullable Integer atOnce,
    @JsonPropertyDescription("Maximum number of faults in one run, up to 1000.")
        @JsonProperty(defaultValue = "" + PER_RUN)
        int perRun,
    @JsonPropertyDescription(
            "Time in which the system must make progress after the last fault. Faults end 4/3 of it before the run does. If absent, it is 30 % of the run after its warmup.")
        @Nullable Duration progressWithin,
    @JsonPropertyDescription(
            "Whether recorded operations must go on succeeding after the last fault.")
        @JsonProperty(defaultValue = "true")
        boolean progress,
    @JsonPropertyDescription(
            "Whether a run draws faults. It is false in a saved or shrunk run, whose method has them as steps.")
        @JsonProperty(defaultValue = "true")
        boolean draw,
    @JsonPropertyDescription(
            "Longest time that a recorded operation may take, also during faults, without the pauses and stalls of its own client. If absent, there is no limit.")
        @Nullable Duration operationsWithin) {
  /** A guess: enough for several bursts of faults, and few enough to leave time between them. */
  static final int PER_RUN = 24;

  public FaultSpace {
    kinds = List.copyOf(kinds);
    if (atOnce != null && atOnce < 1) {
      throw new IllegalArgumentException("The atOnce (%d) must be at least 1.".formatted(atOnce));
    }
    if (perRun < 1 || perRun > 1000) {
      throw new IllegalArgumentException(
          "The perRun (%d) must range from 1 to 1000.".formatted(perRun));
    }
    requirePositive("progressWithin", progressWithin);
    requirePositive("operationsWithin", operationsWithin);
  }

  /** A space without a limit on the time of operations. */
  public FaultSpace(
      List<FaultKind> kinds,
      @Nullable Integer atOnce,
      int perRun,
      @Nullable Duration progressWithin,
      boolean progress,
      boolean draw) {
    this(kinds, atOnce, perRun, progressWithin, progress, draw, null);
  }

  static void requirePositive(String key, @Nullable Duration time) {
    if (time != null && (time.isNegative() || time.isZero())) {
      throw new IllegalArgumentException("The %s must be longer than zero.".formatted(key));
    }
  }

  /** These kinds, with the default limits. */
  public static FaultSpace of(FaultKind... kinds) {
    return new FaultSpace(List.of(kinds), null, PER_RUN, null, true, true);
  }

  /** Whether a run gets faults that its method does not have. */
  public boolean drawsAny() {
    return draw && !kinds.isEmpty();
  }

  /** The bound on progress, in a run of this length after its warm-up. */
  public Duration progressBound(Duration measured) {
    return progressWithin != null ? progressWithin : measured.multipliedBy(3).dividedBy(10);
  }

  /**
   * The length of the period of faults, which follows the warm-up. The rest of the run is longer
   * than the bound on progress, so that a reply that was under way cannot hide a standstill.
   */
  public Duration period(Duration measured) {
    return measured.minus(progressBound(measured).multipliedBy(4).dividedBy(3));
  }
}
