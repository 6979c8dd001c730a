package dev.cascade.engine.story;

import dev.cascade.random.DurationText;
import java.time.Duration;
import java.util.List;

/**
 * The order to make one attempt again after each fault that fails it, as a client would.
 *
 * @param attempt its number among the story's attempts, from 1; 0 for none
 * @param faults the last of these is followed by no repeat
 * @param settled the first tries, each of which is followed by the pause
 * @param pause the time that a try would have had until the story's end
 * @param probeFor unless it is zero, the system then settles, and gets the attempt without a fault.
 *     The run fails if that is stuck for this long
 */
public record Repeats(int attempt, int faults, int settled, Duration pause, Duration probeFor) {
  public static final Repeats NONE = new Repeats(0, 0, 0, Duration.ZERO, Duration.ZERO);

  /** Begins with a space, unless it is empty. */
  String text() {
    return equals(NONE)
        ? ""
        : " %d %d %d %s %s"
            .formatted(
                attempt,
                faults,
                settled,
                DurationText.format(pause),
                DurationText.format(probeFor));
  }

  static Repeats parse(List<String> words) {
    return words.isEmpty()
        ? NONE
        : new Repeats(
            Integer.parseInt(words.get(0)),
            Integer.parseInt(words.get(1)),
            Integer.parseInt(words.get(2)),
            DurationText.parse(words.get(3)),
            DurationText.parse(words.get(4)));
  }
}
