package dev.cascade.models.http;

import dev.cascade.node.Offer;
import dev.cascade.node.PathPattern;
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
    check(entry, others, others.offer(target));
  }

  /** Like {@link #check}, but the scenario stays valid whatever the target offers. */
  public void warn(String entry, Surroundings others) {
    check(entry, others, others.offer(target).lenient());
  }

  private void check(String entry, Surroundings others, Offer offer) {
    others.request(target, path);
    List<String> served = offer.paths();
    if (served == null || PathPattern.first(served, path) != null) {
      if (served != null
          && PathPattern.method(path) != null
          && served.stream().allMatch(one -> PathPattern.method(one) == null)) {
        others.problem(
            entry,
            path,
            "The path (%s) names a method, but no endpoint of (%s) has one. Maybe %s?"
                .formatted(path, target, PathPattern.withoutMethod(path)));
      }
      return;
    }
    String where = served.isEmpty() ? target : path;
    String fact =
        served.isEmpty()
            ? "The target (%s) serves no HTTP endpoints".formatted(target)
            : "The path (%s) is not an endpoint of (%s)".formatted(path, target);
    String hint = served.isEmpty() ? maybe(others.offering()) : Suggestion.maybe(path, served);
    List<String> otherMethods = Methods.sharingPath(served, path);
    if (!otherMethods.isEmpty()) {
      hint = " Maybe " + String.join(" or ", otherMethods) + "?";
    }
    if (others.config(target, ProgramSettings.class) != null) {
      hint = " Maybe give it an httpPort?";
    }
    if (offer.isStrict()) {
      others.problem(entry, where, fact + "." + hint);
    } else {
      others.warning(entry, where, fact + ", so each such request fails." + hint);
    }
  }

  private String maybe(List<String> offering) {
    String some =
        offering.stream()
            .sorted(Comparator.comparing(name -> !Reference.owner(name).equals(target)))
            .limit(SHOWN)
            .collect(Collectors.joining(", "));
    return some.isEmpty() ? "" : " Maybe " + (offering.size() > 1 ? "one of " : "") + some + "?";
  }
}
