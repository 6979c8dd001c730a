package dev.cascade.models.http;

import dev.cascade.node.Reference;
import dev.cascade.node.Suggestion;
import dev.cascade.node.Surroundings;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Collectors;

/**
 * A path that one entry requests from another.
 *
 * @param target the entry that receives the request
 * @param path the requested path
 */
public record AskedPath(String target, String path) {
  private static final int SHOWN = 5;

  /**
   * Reports a problem if the target does not serve this path; does nothing if its paths are
   * unknown.
   */
  public void check(String entry, Surroundings others) {
    List<String> served = others.offer(target).paths();
    if (served == null) {
      return;
    }
    if (served.isEmpty()) {
      others.problem(
          entry,
          target,
          "The target (%s) serves no HTTP endpoints.%s"
              .formatted(target, maybe(others.offering())));
    } else if (!served.contains(path)) {
      others.problem(
          entry,
          path,
          "The path (%s) is not an endpoint of (%s).%s"
              .formatted(path, target, Suggestion.maybe(path, served)));
    }
  }

  /** Suggests entries that serve paths, the target's own services first. */
  private String maybe(List<String> offering) {
    String some =
        offering.stream()
            .sorted(Comparator.comparing(name -> !Reference.owner(name).equals(target)))
            .limit(SHOWN)
            .collect(Collectors.joining(", "));
    return some.isEmpty() ? "" : " Maybe " + (offering.size() > 1 ? "one of " : "") + some + "?";
  }
}
