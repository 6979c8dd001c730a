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
 * @param seed seeds the further draws, or is the number of a crash point
 * @param host the likely target of a fault at that moment; empty for none
 * @param isCrashPoint whether the next fault stops that host right before one sort of effect
 */
public record Branch(Duration at, int seed, String host, boolean isCrashPoint) {
  /** Branches of one run; each usually adds a fault, of which a run has 24 by default. */
  public static final int MAX = 32;

  /** Seeds have at most nine digits. */
  public static final int SEEDS = 1_000_000_000;

  private static final String CALM = "none";

  public Branch(Duration at, int seed, String host) {
    this(at, seed, host, false);
  }

  /** The branch of a run without faults, which lists crash points. */
  public static Branch calm() {
    return new Branch(Duration.ZERO, 0, "", true);
  }

  /** Whether it aims at no host, so that no fault follows it. */
  public boolean isCalm() {
    return isCrashPoint && host.isEmpty();
  }

  /** Reads branches such as {@code 0s/17+1200ms/5/node-1}. */
  static List<Branch> parseAll(String text) {
    return Stream.of(text.split("\\+", -1)).map(Branch::parse).toList();
  }

  @JsonCreator
  private static Branch parse(String text) {
    if (text.equals(CALM)) {
      return calm();
    }
    String[] parts = text.split("/", 3);
    boolean isCrashPoint =
        parts.length == 3 && parts[1].matches("p[0-9]{1,9}") && !parts[2].isEmpty();
    if (!isCrashPoint && (parts.length < 2 || !parts[1].matches("-?[0-9]{1,9}"))) {
      throw new IllegalArgumentException(
          "The branch (%s) of a schedule needs a time and a seed. Maybe 1200ms/5, or 1200ms/5/node-1?"
              .formatted(text));
    }
    return new Branch(
        DurationText.parse(parts[0]),
        Integer.parseInt(parts[1].substring(isCrashPoint ? 1 : 0)),
        parts.length == 3 ? parts[2] : "",
        isCrashPoint);
  }

  @Override
  @JsonValue
  public String toString() {
    if (isCalm()) {
      return CALM;
    }
    return DurationText.format(at)
        + (isCrashPoint ? "/p" : "/")
        + seed
        + (host.isEmpty() ? "" : "/" + host);
  }
}
