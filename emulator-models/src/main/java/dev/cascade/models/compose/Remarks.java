package dev.cascade.models.compose;

import dev.cascade.models.manifest.Node;
import dev.cascade.scenario.Location;
import dev.cascade.scenario.config.Problems;
import java.nio.file.Path;
import java.util.Locale;
import java.util.Set;
import java.util.TreeSet;

/** Collects a project's errors, and its keys without an effect for one warning. */
final class Remarks {
  private final Problems problems;
  private final Set<String> withoutEffect = new TreeSet<>();

  Remarks(Problems problems) {
    this.problems = problems;
  }

  /** Reads a switch as compose-go's toBoolean does. */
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
    problems.notice(place.location(), message);
  }

  /** Adds the way out to the reason why a key of a service would change the result. */
  void refuse(Node place, String reason, String service, String key) {
    error(
        place,
        "%s If %s works without that, replace its %s in a compose.override.yaml, with !reset or !override. Else give it a profile there, which leaves it out."
            .formatted(reason, service, key));
  }

  void hasNoEffect(String key) {
    withoutEffect.add(key);
  }

  /** Takes the project's main file. */
  void finish(Path file) {
    if (!withoutEffect.isEmpty()) {
      problems.notice(
          Location.of(file.toString()),
          "These keys have no effect here: %s.".formatted(String.join(", ", withoutEffect)));
    }
  }
}
