package dev.cascade.models.consul;

import dev.cascade.node.Env;
import dev.cascade.node.ReplyTo;
import dev.cascade.node.WireMessage;
import java.time.Duration;
import java.util.function.Consumer;
import java.util.function.Function;
import org.apache.pekko.actor.typed.javadsl.TimerScheduler;

/**
 * A lock on a key that a program keeps by a session on its host, with the rules of Consul's own
 * client library (api/lock.go and api/session.go, Consul 1.2.3). The library waits for changes of
 * the key in blocking queries; here the key is read again every second.
 *
 * <pre>
 * idle    lock()                        waiting
 * waiting the key is free, and acquired held      Owner.acquired
 * waiting any call fails                idle      Owner.failed
 * held    the key has another session,  held      Owner.lost, owner must unlock()
 *         or too many reads failed
 * held    unlock()                      idle
 * </pre>
 */
public final class ConsulLock {
  /** Listener of a lock. */
  public interface Owner {
    /** The lock is held from now on. */
    void acquired();

    /** The attempt to get the lock has ended. */
    void failed(String reason);

    /** The lock is no longer held, or its state is unknown. */
    void lost();

    /** Another session holds the lock and has written this value. */
    void heldBy(String value);
  }

  /** Messages of a lock to itself; to be given to {@link #on}. */
  public sealed interface Notice extends WireMessage {}

  private record RenewDue(long attempt) implements Notice {}

  private record ReadDue(long attempt) implements Notice {}

  /** Wait after an attempt that was denied: DefaultLockRetryTime. */
  private static final Duration DENIED_RETRY = Duration.ofSeconds(5);

  /** Wait after a failed read of a lock that is held: DefaultMonitorRetryTime. */
  private static final Duration MONITOR_RETRY = Duration.ofSeconds(2);

  /** Wait after a failed renewal: RenewPeriodic in api/session.go. */
  private static final Duration RENEW_RETRY = Duration.ofSeconds(1);

  /** Interval between two reads, in place of blocking queries: a guess. */
  private static final Duration READ_INTERVAL = Duration.ofSeconds(1);

  private enum Phase {
    IDLE,
    WAITING,
    HELD
  }

  private final Env<WireMessage> env;
  private final TimerScheduler<WireMessage> timers;
  private final ConsulClient client;
  private final String key;
  private final LockConfig config;
  private final Duration callTimeout;
  private final Owner owner;

  private Phase phase = Phase.IDLE;
  private String value = "";
  private String session = "";
  private long attempt;
  private long renewedNanos;
  private int failedReads;

  /**
   * A lock that is not held yet; one for each actor.
   *
   * @param callTimeout timeout of each call
   */
  public ConsulLock(
      Env<WireMessage> env,
      TimerScheduler<WireMessage> timers,
      ConsulClient client,
      String key,
      LockConfig config,
      Duration callTimeout,
      Owner owner) {
    this.env = env;
    this.timers = timers;
    this.client = client;
    this.key = key;
    this.config = config;
    this.callTimeout = callTimeout;
    this.owner = owner;
  }

  /** Tries to get the lock, for as long as another holds it. */
  public void lock(String newValue) {
    end();
    phase = Phase.WAITING;
    value = newValue;
    ask(
        to ->
            ConsulCall.createSession(
                env.host().name(), config.sessionTtl(), config.lockDelay(), false, to),
        this::onSession);
  }

  /** Releases the lock, or abandons the attempt to acquire it. */
  public void unlock() {
    String old = session;
    String written = value;
    if (phase == Phase.HELD) {
      end();
      client.ask(
          callTimeout, to -> ConsulCall.release(key, written, old, to), released -> destroy(old));
    } else if (phase == Phase.WAITING) {
      end();
      destroy(old);
    }
  }

  private void end() {
    attempt++; // invalidates earlier responses and timers
    phase = Phase.IDLE;
    session = "";
    timers.cancel(RenewDue.class);
    timers.cancel(ReadDue.class);
  }

  private void destroy(String old) {
    if (!old.isEmpty()) {
      client.ask(callTimeout, to -> ConsulCall.destroySession(old, to), destroyed -> {});
    }
  }

  private void ask(Function<ReplyTo, ConsulCall> call, Consumer<ConsulReply> then) {
    long asked = attempt;
    client.ask(
        callTimeout,
        call,
        reply -> {
          if (asked == attempt) {
            then.accept(reply);
          }
        });
  }

  /** Takes a message of this lock to itself. */
  public void on(Notice notice) {
    if (notice instanceof RenewDue due && due.attempt() == attempt) {
      ask(to -> ConsulCall.renewSession(session, to), this::onRenewed);
    } else if (notice instanceof ReadDue due && due.attempt() == attempt) {
      read();
    }
  }

  private void onSession(ConsulReply reply) {
    if (reply instanceof ConsulReply.Session created) {
      session = created.id();
      renewedNanos = env.monotonicNanos();
      renewAfter(config.sessionTtl().dividedBy(2));
      read();
    } else {
      fail("failed to create session", reply);
    }
  }

  private void onRenewed(ConsulReply reply) {
    if (reply instanceof ConsulReply.Done) {
      renewedNanos = env.monotonicNanos();
      renewAfter(config.sessionTtl().dividedBy(2));
    } else if (env.monotonicNanos() - renewedNanos <= config.sessionTtl().toNanos()) {
      renewAfter(RENEW_RETRY);
    } // else the library stops, though servers wait for twice the TTL: the session will end
  }

  private void renewAfter(Duration wait) {
    timers.startSingleTimer(RenewDue.class, new RenewDue(attempt), wait);
  }

  private void read() {
    ask(to -> ConsulCall.readLock(key, to), this::onRead);
  }

  private void readAfter(Duration wait) {
    timers.startSingleTimer(ReadDue.class, new ReadDue(attempt), wait);
  }

  private void onRead(ConsulReply reply) {
    if (reply instanceof ConsulReply.Failed) {
      onReadFailed(reply);
      return;
    }
    failedReads = 0;
    String holder = reply instanceof ConsulReply.Lock lock ? lock.session() : "";
    if (phase == Phase.HELD) {
      if (holder.equals(session)) {
        readAfter(READ_INTERVAL);
      } else {
        owner.lost();
      }
    } else if (holder.isEmpty()) {
      ask(to -> ConsulCall.acquire(key, value, session, to), this::onAcquired);
    } else {
      readAfter(READ_INTERVAL);
      owner.heldBy(((ConsulReply.Lock) reply).value());
    }
  }

  private void onReadFailed(ConsulReply reply) {
    if (phase != Phase.HELD) {
      fail("failed to read lock", reply);
    } else if (failedReads < config.monitorRetries()) {
      failedReads++;
      readAfter(MONITOR_RETRY);
    } else {
      owner.lost();
    }
  }

  private void onAcquired(ConsulReply reply) {
    if (reply instanceof ConsulReply.Done) {
      phase = Phase.HELD;
      failedReads = 0;
      readAfter(READ_INTERVAL);
      owner.acquired();
    } else if (reply instanceof ConsulReply.Denied) {
      readAfter(DENIED_RETRY);
    } else {
      fail("failed to acquire lock", reply);
    }
  }

  private void fail(String what, ConsulReply reply) {
    String why = reply instanceof ConsulReply.Failed failed ? failed.reason() : "unexpected answer";
    unlock();
    owner.failed(what + ": " + why);
  }
}
