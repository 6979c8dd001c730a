package dev.cascade.node;

import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The request paths that an entry serves, as far as configurations show.
 *
 * @param paths the served paths, empty if it serves none; null if not known in advance
 * @param isStrict whether a request for another path makes a scenario invalid, or gets a warning
 * @param closesConnections whether it closes an HTTP/1.1 connection after one request, for want of
 *     a setting
 * @param sessions its limit if idle connections hold a slot; null if they do not
 */
public record Offer(
    @Nullable List<String> paths,
    boolean isStrict,
    boolean closesConnections,
    @Nullable SessionLimit sessions) {
  /** The paths are not known in advance. */
  public static final Offer UNKNOWN = new Offer(null);

  /** The entry serves no request paths. */
  public static final Offer NOTHING = new Offer(List.of());

  public Offer {
    paths = paths == null ? null : List.copyOf(paths);
  }

  /** Creates an offer that says nothing about connections. */
  public Offer(@Nullable List<String> paths, boolean isStrict) {
    this(paths, isStrict, false, null);
  }

  /** Creates a strict offer. */
  public Offer(@Nullable List<String> paths) {
    this(paths, true);
  }

  /** The same paths, but a scenario that asks for another can still be run. */
  public Offer lenient() {
    return new Offer(paths, false, closesConnections, sessions);
  }

  /** The same paths, served by an entry that does or does not close each connection. */
  public Offer closingConnections(boolean closes) {
    return new Offer(
        paths,
        isStrict,
        closes,
        sessions == null
            ? null
            : new SessionLimit(sessions.slots(), sessions.isKeptByPools(), true));
  }

  /** The same paths, served by an entry at which each open connection holds one of these slots. */
  public Offer limitedTo(long slots, boolean isKeptByPools) {
    return new Offer(
        paths, isStrict, closesConnections, new SessionLimit(slots, isKeptByPools, false));
  }
}
