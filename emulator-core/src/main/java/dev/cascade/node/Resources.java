package dev.cascade.node;

import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import org.jspecify.annotations.Nullable;

/** The CPU and memory of a container, as in a Kubernetes manifest. */
public record Resources(
    @Means(Meaning.RESOURCES)
        @JsonPropertyDescription(
            "Guaranteed CPU and memory; an absent request equals its limit. Containers that"
                + " compete for cores share them in proportion to their CPU requests.")
        @Nullable Amounts requests,
    @Means(Meaning.LIMITS)
        @JsonPropertyDescription(
            "Maximum CPU and memory. A container that has used its CPU quota of a 100 ms period"
                + " waits for the next; one above its memory limit is killed.")
        @Nullable Amounts limits) {
  /** No requests and no limits. */
  public static final Resources NONE = new Resources(null, null);

  /** An amount of CPU and an amount of memory; 0 counts as absent, as in Kubernetes. */
  public record Amounts(
      @Means(Meaning.CORES)
          @JsonPropertyDescription("CPU in cores or millicores, such as 2, 0.5 or 500m.")
          @Nullable Quantity cpu,
      @JsonPropertyDescription("Memory, such as 256Mi or 1G.") @Nullable Quantity memory) {
    /** No program starts with less memory, so less is a mistake in the unit. */
    private static final long LEAST_BYTES = 1_000_000;

    public Amounts {
      if (cpu != null && cpu.hasSizeUnit()) {
        throw new IllegalArgumentException(
            "The cpu (%s) has a unit of memory. Maybe %sm for millicores, or %s for cores?"
                .formatted(cpu, cpu.number(), cpu.number()));
      }
      if (memory != null && memory.bytes() > 0 && memory.bytes() < LEAST_BYTES) {
        String meaning =
            memory.text().endsWith("m")
                ? "is in thousandths of a byte"
                : "is only " + memory.bytes() + " bytes";
        throw new IllegalArgumentException(
            "The memory (%s) %s. Maybe %sMi?".formatted(memory, meaning, memory.number()));
      }
    }

    /** Reads both amounts; null for one that is absent. */
    public static Amounts of(@Nullable String cpu, @Nullable String memory) {
      return new Amounts(
          cpu == null ? null : Quantity.parse(cpu), memory == null ? null : Quantity.parse(memory));
    }
  }

  public Resources {
    if (requests != null && limits != null) {
      if (cores(limits) > 0 && cores(requests) > cores(limits)) {
        throw aboveLimit("cpu", requests.cpu(), limits.cpu());
      }
      if (bytes(limits) > 0 && bytes(requests) > bytes(limits)) {
        throw aboveLimit("memory", requests.memory(), limits.memory());
      }
    }
  }

  private static IllegalArgumentException aboveLimit(
      String key, @Nullable Quantity request, @Nullable Quantity limit) {
    return new IllegalArgumentException(
        "The requests (%s: %s) must not exceed the limits (%s: %s). Maybe raise the limit?"
            .formatted(key, request, key, limit));
  }

  /** The CPU request in cores: the limit if it is absent, and 0 if both are. */
  public double cpuRequestCores() {
    return cores(requests == null || requests.cpu() == null ? limits : requests);
  }

  /** The CPU limit in cores; infinite if there is none. */
  public double cpuLimitCores() {
    return cores(limits) > 0 ? cores(limits) : Double.POSITIVE_INFINITY;
  }

  /** The memory request in bytes: the limit if it is absent, and 0 if both are. */
  public long memoryRequestBytes() {
    return bytes(requests == null || requests.memory() == null ? limits : requests);
  }

  /** The memory limit in bytes; {@link Long#MAX_VALUE} if there is none. */
  public long memoryLimitBytes() {
    return bytes(limits) > 0 ? bytes(limits) : Long.MAX_VALUE;
  }

  private static double cores(@Nullable Amounts amounts) {
    Quantity cpu = amounts == null ? null : amounts.cpu();
    return cpu == null ? 0 : cpu.cores();
  }

  private static long bytes(@Nullable Amounts amounts) {
    Quantity memory = amounts == null ? null : amounts.memory();
    return memory == null ? 0 : memory.bytes();
  }
}
