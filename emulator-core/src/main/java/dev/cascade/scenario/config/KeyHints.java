package dev.cascade.scenario.config;

import dev.cascade.scenario.config.RecordShape.RecordKey;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Explains keys and values that users bring from manifests, and that hosts do not have. */
final class KeyHints {

  private static final List<String> OF_MEMORY = List.of("memory", "memoryLimit", "memoryRequest");

  private KeyHints() {}

  /** Why a key is unknown, as the end of an error message; null if it may be a typo. */
  static @Nullable String ofUnknown(String key, List<String> known) {
    boolean hasMemory = known.stream().anyMatch(other -> other.endsWith("Memory"));
    return OF_MEMORY.contains(key) && !hasMemory
        ? " The memory of hosts and pods is not emulated. Maybe leave it out, and use a crash step"
            + " for a process that is killed for lack of memory?"
        : null;
  }

  /** The error for a fraction where a host's whole cores are due; null for any other value. */
  static @Nullable String ofValue(RecordKey key, Tree value) {
    boolean isFraction =
        value instanceof Tree.Scalar scalar
            && scalar.text().matches("[0-9]*\\.0*[1-9][0-9]*|[0-9]+m");
    return key.name().equals("cores") && Scalars.isWhole(key.type().getRawClass()) && isFraction
        ? "The cores of a host must be a whole number, not (%s). Maybe round up, and take the rest away with a cpu step?"
            .formatted(((Tree.Scalar) value).shown())
        : null;
  }
}
