package dev.cascade.schedule;

import com.fasterxml.jackson.annotation.JsonCreator;
import com.fasterxml.jackson.annotation.JsonValue;
import dev.cascade.random.DurationText;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;

/**
 * A moment from which a run draws its faults anew. Up to it, the run has the history that it has
 * without this branch.
 *
 * @param seed seeds the further draws
 * @param host the likely target of a fault at that moment; empty for none
 */
public record Branch(Duration at, int seed, String host) {
  /** Branches of one run; each usually adds a fault, of which a run has 24 by default. */
  public static final int MAX = 32;

  /** Reads branches such as {@code 0s/17+1200ms/5/node-1}. */
  static List<Branch> parseAll(String text) {
    return Stream.of(text.split("\\+", -1)).map(Branch::parse).toList();
  }

  @JsonCreator
  private static Branch parse(String text) {
    String[] parts = text.split("/", 3);
    if (parts.length < 2 || !parts[1].matches("-?[0-9]{1,9}")) {
      throw new IllegalArgumentException(
          "The branch (%s) of a schedule needs a time and a seed. Maybe 1200ms/5, or 1200ms/5/node-1?"
              .formatted(text));
    }
    return new Branch(
        DurationText.parse(parts[0]),
        Integer.parseInt(parts[1]),
        parts.length == 3 ? parts[2] : "");
  }

  @Override
  @JsonValue
  public String toString() {
    return DurationText.format(at) + "/" + seed + (host.isEmpty() ? "" : "/" + host);
  }
}
