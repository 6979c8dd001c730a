package dev.cascade.models.compose;

import dev.cascade.models.manifest.Node;
import dev.cascade.scenario.Location;
import dev.cascade.scenario.config.Problems;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;

/** What is said about a project: its errors, and once the keys that have no effect. */
final class Remarks {
  private final Problems problems;
  private final Map<String, Location> withoutEffect = new TreeMap<>();

  Remarks(Problems problems) {
    this.problems = problems;
  }

  /** By the rule of compose-go's toBoolean. */
  static boolean isTrue(Node value) {
    return value.text().toLowerCase(Locale.ROOT).matches("true|y|yes|on");
  }

  /** Reports the bad value that some work meets at a place. */
  void at(Node place, Runnable work) {
    try {
      work.run();
    } catch (IllegalArgumentException wrong) {
      error(place, String.valueOf(wrong.getMessage()));
    }
  }

  void error(Node place, String message) {
    problems.error(place.location(), message);
  }

  void note(Node place, String message) {
    problems.warn(place.location(), message);
  }

  /** Adds the way out to the reason why a key of a service would change the result. */
  void refuse(Node place, String reason, String service, String key) {
    error(
        place,
        "%s If %s works without that, replace its %s in a compose.override.yaml, with !reset or !override. Else give it a profile there, which leaves it out."
            .formatted(reason, service, key));
  }

  void hasNoEffect(String key, Node place) {
    withoutEffect.putIfAbsent(key, place.location());
  }

  void finish() {
    withoutEffect.values().stream()
        .findFirst()
        .ifPresent(
            first ->
                problems.warn(
                    Location.of(first.source()),
                    "These keys have no effect here: %s."
                        .formatted(String.join(", ", withoutEffect.keySet()))));
  }
}
