package dev.cascade.models.sparta;

import dev.cascade.node.Address;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.Set;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** The sessions of one instance. A session abandoned without a close remains until it expires. */
final class AllocatorSessions {
  /** A session. */
  static final class Session {
    final int service;
    final long number;
    final Address client;
    private final BitSet subscriptions = new BitSet();
    private long heardNanos;
    private long told; // last version sent to the client
    private long changes;

    private Session(Wire.Open open, long nowNanos) {
      this.service = open.service();
      this.number = open.session();
      this.client = open.client();
      this.heardNanos = nowNanos;
      open.subscriptions().forEach(subscriptions::set);
    }

    /** Returns a full snapshot and records its version as sent. */
    Wire.Snapshot snapshot(Allocation allocation) {
      told = allocation.version();
      return new Wire.Snapshot(number, changes, allocation);
    }

    /** Returns the changes that the client subscribes to; null if there are none. */
    Wire.@Nullable Delta delta(Allocation allocation, Set<Integer> changed) {
      List<Wire.Changed> wanted = new ArrayList<>();
      for (int each : changed) {
        if (subscriptions.get(each)) {
          wanted.add(new Wire.Changed(each, allocation.shares().get(each)));
        }
      }
      if (wanted.isEmpty()) {
        return null;
      }
      Wire.Delta delta = new Wire.Delta(number, changes++, told, allocation.version(), wanted);
      told = allocation.version();
      return delta;
    }
  }

  private record Key(int service, long number) implements Comparable<Key> {
    @Override
    public int compareTo(Key other) {
      int byService = Integer.compare(service, other.service);
      return byService != 0 ? byService : Long.compare(number, other.number);
    }
  }

  private final TreeMap<Key, Session> open = new TreeMap<>();

  int count() {
    return open.size();
  }

  /** Opens a session, or returns the existing one for a repeated request. */
  Session open(Wire.Open request, long nowNanos) {
    return open.computeIfAbsent(
        new Key(request.service(), request.session()), key -> new Session(request, nowNanos));
  }

  @Nullable Session find(Wire.FromClient request) {
    return open.get(new Key(request.service(), request.session()));
  }

  /** Renews and returns a client's session; null if it has ended. */
  @Nullable Session heard(Wire.FromClient request, long nowNanos) {
    Session session = find(request);
    if (session != null) {
      session.heardNanos = nowNanos;
    }
    return session;
  }

  /** Ends a session; null if there is none. */
  @Nullable Session close(Wire.FromClient request) {
    return open.remove(new Key(request.service(), request.session()));
  }

  /** Removes and returns the sessions whose clients were silent for the TTL. */
  List<Session> expire(long nowNanos, long ttlNanos) {
    List<Session> expired =
        open.values().stream()
            .filter(session -> nowNanos - session.heardNanos >= ttlNanos)
            .toList();
    expired.forEach(session -> open.remove(new Key(session.service, session.number)));
    return expired;
  }

  /** Returns all sessions, ordered by service. */
  List<Session> all() {
    return List.copyOf(open.values());
  }
}
