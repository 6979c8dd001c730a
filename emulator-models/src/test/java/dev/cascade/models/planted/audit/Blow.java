package dev.cascade.models.planted.audit;

import java.util.Arrays;

/**
 * A fault or a burst of load.
 *
 * @param hitsOne whether it hits one replica of its target, and not all
 * @param settings further keys of its step, such as {@code latency: 2s}; empty if it has none
 * @param seconds its duration; 0 if it happens at once
 */
record Blow(String action, String target, boolean hitsOne, String settings, int seconds) {
  static final String BURST = "change-rate";

  static Blow of(String action, String target, String settings) {
    return new Blow(action, target, false, settings, 40);
  }

  /** Whether it aims at this service, in any of the ways to write a target. */
  boolean hits(String service) {
    return Arrays.stream(target.split("/")).anyMatch(name -> name.matches(service + "(-\\d+)?"));
  }

  /** Its steps, as lines of a method. */
  String steps(String name, int at) {
    String whom = hitsOne ? "{name: %s, mode: fixed, value: 1}".formatted(target) : target;
    String step = "  - {name: %s, at: %ss, action: %s, target: %s%s}\n";
    String keys = settings.isEmpty() ? "" : ", " + settings;
    if (action.equals(BURST)) {
      return step.formatted(name, at, action, whom, keys)
          + step.formatted(name + "-ends", at + seconds, action, whom, ", rate: 1x");
    }
    return step.formatted(
        name, at, action, whom, keys + (seconds == 0 ? "" : ", duration: " + seconds + "s"));
  }
}
