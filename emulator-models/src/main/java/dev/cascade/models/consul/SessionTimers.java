package dev.cascade.models.consul;

import dev.cascade.node.Env;
import dev.cascade.node.Outcome;
import dev.cascade.node.WireMessage;
import java.time.Duration;
import java.util.TreeSet;
import org.apache.pekko.actor.typed.javadsl.TimerScheduler;

/**
 * The leader's expiry timers for sessions with a TTL. They are in its memory only: a new leader
 * gives each session its full time again.
 */
final class SessionTimers {
  /** The leader waits for twice the TTL (SessionTTLMultiplier, agent/structs/structs.go). */
  private static final int TTL_MULTIPLIER = 2;

  /**
   * Delay before a failed write is retried (invalidateRetryBase, agent/consul/session_ttl.go, which
   * waits twice as long each time, and gives up after six).
   */
  private static final Duration RETRY = Duration.ofSeconds(10);

  /** How long a write may wait: enqueueLimit (agent/consul/rpc.go). */
  static final Duration WRITE_LIMIT = Duration.ofSeconds(30);

  /** Messages of the leader to itself about a session. */
  sealed interface Notice extends WireMessage {}

  /** The session was not renewed in time. */
  private record Expired(String session) implements Notice {}

  private record Destroyed(String session, Outcome outcome) implements Notice {}

  private final Env<WireMessage> env;
  private final TimerScheduler<WireMessage> timers;
  private final Sessions sessions;
  private final TreeSet<String> running = new TreeSet<>();

  SessionTimers(Env<WireMessage> env, TimerScheduler<WireMessage> timers, Sessions sessions) {
    this.env = env;
    this.timers = timers;
    this.sessions = sessions;
  }

  /** Starts all session timers on gaining leadership, or stops them on losing it. */
  void lead(boolean isLeader) {
    running.forEach(session -> timers.cancel(new Expired(session)));
    running.clear();
    if (isLeader) {
      sessions.all().forEach(session -> renew(session.id()));
    }
  }

  /** Restarts a session's timer; returns whether the session exists. */
  boolean renew(String id) {
    Sessions.Session session = sessions.get(id);
    if (session != null && session.ttlNanos() > 0) {
      start(id, Duration.ofNanos(TTL_MULTIPLIER * session.ttlNanos()));
    }
    return session != null;
  }

  private void start(String id, Duration after) {
    running.add(id);
    timers.startSingleTimer(new Expired(id), new Expired(id), after);
  }

  /** A session has ended, whatever the reason. */
  void ended(String id) {
    if (running.remove(id)) {
      timers.cancel(new Expired(id));
    }
  }

  void on(Notice notice) {
    if (notice instanceof Expired expired && running.contains(expired.session())) {
      env.request(
          env.self(),
          to -> ConsulCall.destroySession(expired.session(), to).forwardedOver(to),
          WRITE_LIMIT,
          outcome -> new Destroyed(expired.session(), outcome));
    } else if (notice instanceof Destroyed destroyed && running.contains(destroyed.session())) {
      start(destroyed.session(), RETRY);
    }
  }
}
