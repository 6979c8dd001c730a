package dev.cascade.node;

import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The request paths that an entry serves, as far as configurations show.
 *
 * @param paths the served paths, empty if it serves none; null if not known in advance
 * @param isStrict whether a request for another path makes a scenario invalid, or gets a warning
 */
public record Offer(@Nullable List<String> paths, boolean isStrict) {
  /** The paths are not known in advance. */
  public static final Offer UNKNOWN = new Offer(null);

  /** The entry serves no request paths. */
  public static final Offer NOTHING = new Offer(List.of());

  public Offer {
    paths = paths == null ? null : List.copyOf(paths);
  }

  /** Creates a strict offer. */
  public Offer(@Nullable List<String> paths) {
    this(paths, true);
  }

  /** The same paths, but a scenario that asks for another can still be run. */
  public Offer lenient() {
    return new Offer(paths, false);
  }
}
