package dev.cascade.models.consul;

import dev.cascade.models.raft.Fields;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/** Sessions, and the keys that they hold. */
final class Sessions {
  /** The shortest TTL (SessionTTLMin, agent/consul/config.go). */
  static final Duration TTL_MIN = Duration.ofSeconds(10);

  /** The longest TTL (SessionTTLMax, agent/structs/structs.go). */
  static final Duration TTL_MAX = Duration.ofHours(24);

  /** The longest lock-delay; more is cut down to it (MaxLockDelay, agent/structs/structs.go). */
  static final Duration LOCK_DELAY_MAX = Duration.ofSeconds(60);

  /**
   * One session.
   *
   * @param node the node whose serfHealth the session depends on
   * @param ttlNanos how long it lives unless it is renewed; 0 for ever
   * @param lockDelayNanos time after the session ends during which its keys cannot be acquired
   * @param deletesKeys whether its keys are deleted when it ends, rather than released
   */
  record Session(String id, String node, long ttlNanos, long lockDelayNanos, boolean deletesKeys) {}

  private final TreeMap<String, Session> sessions = new TreeMap<>();
  private final Map<String, TreeSet<String>> byNode = new LinkedHashMap<>();
  private final TreeMap<String, String> holders = new TreeMap<>();

  /**
   * When the lock-delays of keys end, by this server's own clock. Like Consul's they are no part of
   * the replicated state.
   */
  private final TreeMap<String, Long> delays = new TreeMap<>();

  /** Whether Consul accepts the TTL of a session; none is fine. */
  static boolean isTtlValid(Session session) {
    return session.ttlNanos() == 0
        || (session.ttlNanos() >= TTL_MIN.toNanos() && session.ttlNanos() <= TTL_MAX.toNanos());
  }

  void create(Session session) {
    sessions.put(session.id(), session);
    byNode.computeIfAbsent(session.node(), node -> new TreeSet<>()).add(session.id());
  }

  @Nullable Session get(String id) {
    return sessions.get(id);
  }

  List<Session> all() {
    return List.copyOf(sessions.values());
  }

  /** Sessions that depend on a node. */
  List<Session> of(String node) {
    return byNode.getOrDefault(node, new TreeSet<>()).stream().map(sessions::get).toList();
  }

  int size() {
    return sessions.size();
  }

  /** Keys that are locked. */
  int locks() {
    return holders.size();
  }

  /**
   * Ends a session and releases its keys.
   *
   * @return keys to delete
   */
  List<String> end(Session session, long nowNanos) {
    sessions.remove(session.id());
    TreeSet<String> left = byNode.get(session.node());
    if (left != null && left.remove(session.id()) && left.isEmpty()) {
      byNode.remove(session.node());
    }
    delays.values().removeIf(until -> until <= nowNanos);
    List<String> held = new ArrayList<>();
    holders.forEach(
        (key, holder) -> {
          if (holder.equals(session.id())) {
            held.add(key);
          }
        });
    long delayNanos = Math.min(session.lockDelayNanos(), LOCK_DELAY_MAX.toNanos());
    for (String key : held) {
      holders.remove(key);
      delays.put(key, nowNanos + delayNanos);
    }
    return session.deletesKeys() ? held : List.of();
  }

  /** Whether the key's lock-delay is still running. */
  boolean isDelayed(String key, long nowNanos) {
    return delays.getOrDefault(key, Long.MIN_VALUE) > nowNanos;
  }

  /** The session that holds a key; empty if none does. */
  String holder(String key) {
    return holders.getOrDefault(key, "");
  }

  /** Locks a key; returns whether the session holds it now. */
  boolean acquire(String key, String session) {
    return session.equals(holders.computeIfAbsent(key, free -> session));
  }

  /** Unlocks a key; returns whether the session held it. */
  boolean release(String key, String session) {
    return holders.remove(key, session);
  }

  /** A key is gone, and with it its lock. */
  void deleted(String key) {
    holders.remove(key);
  }

  /** All sessions and locks as a text; empty if there are none. */
  String snapshot() {
    if (sessions.isEmpty()) {
      return "";
    }
    List<String> all = new ArrayList<>();
    for (Session session : sessions.values()) {
      all.add(
          Fields.join(
              session.id(),
              session.node(),
              Long.toString(session.ttlNanos()),
              Long.toString(session.lockDelayNanos()),
              Boolean.toString(session.deletesKeys())));
    }
    List<String> locks = new ArrayList<>();
    holders.forEach((key, holder) -> locks.add(Fields.join(key, holder)));
    return Fields.join(Fields.join(all), Fields.join(locks));
  }

  /** Restores the state from a {@link #snapshot}. */
  void restore(String state) {
    sessions.clear();
    byNode.clear();
    holders.clear();
    if (!state.isEmpty()) {
      List<String> parts = Fields.split(state);
      Fields.split(parts.get(0)).forEach(session -> create(read(Fields.split(session))));
      for (String lock : Fields.split(parts.get(1))) {
        List<String> fields = Fields.split(lock);
        holders.put(fields.get(0), fields.get(1));
      }
    }
  }

  /** A session from its fields: id, node, TTL, lock-delay, and whether it deletes its keys. */
  static Session read(List<String> fields) {
    return new Session(
        fields.get(0),
        fields.get(1),
        Long.parseLong(fields.get(2)),
        Long.parseLong(fields.get(3)),
        Boolean.parseBoolean(fields.get(4)));
  }
}
