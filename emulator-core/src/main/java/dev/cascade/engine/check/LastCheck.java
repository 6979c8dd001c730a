package dev.cascade.engine.check;

import dev.cascade.node.World;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * The state of a program that examines the system once all is quiet.
 *
 * @param problem why it has no result yet; null once it has ended well
 */
public record LastCheck(String host, @Nullable String problem) {
  /** Describes one that has no result, so that the end of the run cannot be judged. */
  public static Optional<String> unfinishedIn(World world) {
    Map<String, LastCheck> latest = new TreeMap<>();
    world.ever(LastCheck.class).forEach(one -> latest.put(one.host, one));
    return latest.values().stream()
        .filter(one -> one.problem != null)
        .findFirst()
        .map(one -> "The last check on %s has no result. %s".formatted(one.host, one.problem));
  }
}
