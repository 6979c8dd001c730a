package dev.cascade.node;

import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import org.jspecify.annotations.Nullable;

/** The memory that a program uses. Its container's {@link Resources} say how much it may use. */
public record MemoryUse(
    @JsonProperty(defaultValue = "0B")
        @JsonPropertyDescription("Memory of the idle program, from its start.")
        Size base,
    @Scales(Scaling.BYTES)
        @JsonProperty(defaultValue = "0B")
        @JsonPropertyDescription(
            "Memory of each request or message while it is queued or in progress.")
        Size perRequest,
    @Scales(Scaling.BYTES)
        @JsonProperty(defaultValue = "0B")
        @JsonPropertyDescription(
            "Memory that each request or message leaks until the program ends.")
        Size leakPerRequest,
    @JsonProperty(defaultValue = "0B")
        @JsonPropertyDescription("Memory that the program leaks in a minute, whatever its load.")
        Size leakPerMinute,
    @Scales(Scaling.UNFIT)
        @JsonPropertyDescription(
            "Heap with a garbage collector, whose pauses grow as it fills (docs/reference/scenario/levels.md); none if absent.")
        @Nullable Heap heap) {
  /** Sanity limit: sums over a million requests stay within a long. */
  private static final Size MAX = Size.parse("1Ti");

  public MemoryUse {
    requirePlausible("base", base);
    requirePlausible("perRequest", perRequest);
    requirePlausible("leakPerRequest", leakPerRequest);
    requirePlausible("leakPerMinute", leakPerMinute);
  }

  /** The lower of the limits of a program's heap and container; the largest long if it has none. */
  public static long limitBytes(@Nullable MemoryUse use, @Nullable Resources resources) {
    Heap heap = use == null ? null : use.heap();
    return Math.min(
        heap == null ? Long.MAX_VALUE : heap.usableBytes(),
        resources == null ? Long.MAX_VALUE : resources.memoryLimitBytes());
  }

  /**
   * Checks an amount of memory.
   *
   * @throws IllegalArgumentException if it is above 1Ti
   */
  public static void requirePlausible(String key, Size size) {
    if (size.bytes() > MAX.bytes()) {
      throw new IllegalArgumentException(
          "The %s (%s) must not exceed %s.".formatted(key, size, MAX));
    }
  }
}
