package dev.cascade.node;

import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The request paths that an entry serves, as far as configurations show.
 *
 * @param paths the served paths, empty if it serves none; null if not known in advance
 */
public record Offer(@Nullable List<String> paths) {
  /** The paths are not known in advance. */
  public static final Offer UNKNOWN = new Offer(null);

  /** The entry serves no request paths. */
  public static final Offer NOTHING = new Offer(List.of());

  public Offer {
    paths = paths == null ? null : List.copyOf(paths);
  }
}
