package dev.cascade.models.raft;

import dev.cascade.node.Address;
import dev.cascade.node.Cause;
import dev.cascade.node.Env;
import dev.cascade.node.Guess;
import dev.cascade.node.Outcome;
import dev.cascade.node.WireMessage;
import dev.cascade.random.RandomStream;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.SortedMap;
import java.util.TreeMap;
import org.apache.pekko.actor.typed.javadsl.TimerScheduler;
import org.jspecify.annotations.Nullable;

/**
 * A member's pending client calls. The leader answers reads at once and writes when they are
 * committed; other members forward calls to it. Without a leader, calls are held until they time
 * out with an error.
 */
public final class Calls {
  /** The service-specific part of call handling. */
  public interface Desk {
    /** Returns the log command for a call; null if the leader answers from its local state. */
    @Nullable String command(LeaderCall call);

    /** Answers a call without a command. */
    WireMessage read(LeaderCall call);

    /**
     * Offers the answer of {@link #read} to a desk that needs time for it.
     *
     * @return whether the desk will send it; otherwise it is sent at once
     */
    default boolean sendsLater(LeaderCall call, WireMessage answer) {
      return false;
    }

    /** Whether a forwarded call outlasts the hold if the member still follows the same leader. */
    default boolean waitsForSlowLeader() {
      return false;
    }

    /** Returns the error reply for a failed call. */
    WireMessage failed(LeaderCall call, String reason);

    /** Reports a call's answer, which is null if the call was refused. */
    void answered(LeaderCall call, @Nullable WireMessage answer);
  }

  /** A member's internal message about a call; pass it to {@link #on}. */
  public sealed interface Notice extends WireMessage {}

  /** The outcome of a call forwarded to the leader. */
  private record Forwarded(long call, Outcome outcome) implements Notice {}

  /** Timer that retries a call, or fails it if its deadline has passed. */
  private record TryDue(long call) implements Notice {}

  /** Timer that fails a forwarded call unless the member still follows that leader. */
  private record HoldOver(long call, Address leader) implements Notice {}

  /** Longest wait for a slow leader. */
  @Guess("a bound where Consul has none, as long as its longest blocking query")
  private static final Duration SLOW_LEADER_LIMIT = Duration.ofMinutes(10);

  /** Consul tries again after a random part of a sixteenth of the hold (agent/consul/rpc.go). */
  private static final int RETRIES_IN_HOLD = 16;

  private static final String LEADER_LOST = "the leader was lost before it answered";

  private static final class Open {
    final LeaderCall call;
    final Cause cause;
    long deadlineNanos;
    boolean handedOn;
    @Nullable Address forwardedTo;
    long forwardedNanos;
    long index;

    Open(LeaderCall call, Cause cause, long deadlineNanos) {
      this.cause = cause;
      this.call = call;
      this.deadlineNanos = deadlineNanos;
    }
  }

  private final Env<WireMessage> env;
  private final TimerScheduler<WireMessage> timers;
  private final RaftNode node;
  private final Desk desk;
  private final Duration hold;
  private final int capacity;
  private final RandomStream retries;

  private final SortedMap<Long, Open> open = new TreeMap<>();
  private final SortedMap<Long, Long> byIndex = new TreeMap<>();
  private long lastNumber;

  /**
   * Creates an empty set of calls.
   *
   * @param hold how long a call waits for a leader
   * @param capacity calls that may be open; more are refused
   */
  public Calls(
      Env<WireMessage> env,
      TimerScheduler<WireMessage> timers,
      RaftNode node,
      Desk desk,
      Duration hold,
      int capacity) {
    this.env = env;
    this.timers = timers;
    this.node = node;
    this.desk = desk;
    this.hold = hold;
    this.capacity = capacity;
    this.retries = env.random("retry");
    node.listener(
        new RaftNode.Listener() {
          @Override
          public void applied(long index, WireMessage answer) {
            onApplied(index, answer);
          }

          @Override
          public void changed() {
            onChanged();
          }
        });
  }

  /** Takes a client's call. */
  public void take(LeaderCall call) {
    if (call.forwarded() && !node.isReady()) {
      env.resume(node.whyLeaderless());
      env.reply(call.replyTo(), new NotLeader());
      return;
    }
    if (open.size() >= capacity) {
      desk.answered(call, null);
      env.refuse(call, "too-many-open-calls");
      return;
    }
    long number = ++lastNumber;
    open.put(number, new Open(call, env.cause(), env.monotonicNanos() + hold.toNanos()));
    attempt(number);
  }

  /** Fails the calls that have outlasted their hold at a former leader that is known to be dead. */
  public void failForwardedTo(Address dead) {
    if (Objects.equals(dead, node.leader())) {
      return;
    }
    for (long number : List.copyOf(open.keySet())) {
      Open call = Objects.requireNonNull(open.get(number));
      if (call.handedOn
          && Objects.equals(dead, call.forwardedTo)
          && call.deadlineNanos < env.monotonicNanos()) {
        fail(number, LEADER_LOST);
      }
    }
  }

  /** Calls that are not answered yet. */
  public int size() {
    return open.size();
  }

  private void attempt(long number) {
    Open call = open.get(number);
    if (call == null || call.handedOn || call.index > 0) {
      return;
    }
    long leftNanos = call.deadlineNanos - env.monotonicNanos();
    Address leader = node.leader();
    if (leftNanos <= 0) {
      env.resume(node.whyLeaderless());
      fail(number, "no cluster leader");
    } else if (node.isReady()) {
      answerAsLeader(number, call);
    } else if (leader == null || leader.equals(env.self())) {
      Duration left = Duration.ofNanos(leftNanos);
      timers.startSingleTimer(new TryDue(number), new TryDue(number), left);
    } else {
      forward(number, call, leader, Duration.ofNanos(leftNanos));
    }
  }

  private void forward(long number, Open call, Address leader, Duration left) {
    call.handedOn = true;
    call.forwardedTo = leader;
    call.forwardedNanos = env.monotonicNanos();
    Duration limit = left;
    if (desk.waitsForSlowLeader()) {
      timers.startSingleTimer(new TryDue(number), new HoldOver(number, leader), left);
      limit = SLOW_LEADER_LIMIT;
    }
    env.request(leader, call.call::forwardedOver, limit, outcome -> new Forwarded(number, outcome));
  }

  private void answerAsLeader(long number, Open call) {
    String command = desk.command(call.call);
    if (command == null) {
      WireMessage answer = desk.read(call.call);
      close(number, answer);
      if (!desk.sendsLater(call.call, answer)) {
        env.reply(call.call.replyTo(), answer);
      }
      return;
    }
    call.index = node.nextIndex();
    byIndex.put(call.index, number); // before proposing: a lone member commits at once
    node.propose(command);
  }

  private void onApplied(long index, WireMessage answer) {
    Long number = byIndex.remove(index);
    Open call = number == null ? null : open.get(number);
    if (number != null && call != null) {
      env.resume(call.cause);
      answer(number, answer);
    }
  }

  /**
   * Fails uncommitted writes after a loss of leadership, though they may still commit. Retries held
   * calls once a leader is known.
   */
  private void onChanged() {
    if (!node.isReady()) {
      for (long number : List.copyOf(byIndex.values())) {
        fail(number, "leadership lost while committing");
      }
      byIndex.clear();
    }
    if (node.leader() != null) {
      List.copyOf(open.keySet()).forEach(this::attempt);
    }
  }

  /** Handles an internal message of this member. */
  public void on(Notice notice) {
    if (notice instanceof Forwarded forwarded) {
      onForwarded(forwarded);
    } else if (notice instanceof TryDue due) {
      attempt(due.call());
    } else if (notice instanceof HoldOver over && !Objects.equals(over.leader(), node.leader())) {
      env.resume(node.whyLeaderless());
      fail(over.call(), LEADER_LOST);
    }
  }

  private void onForwarded(Forwarded forwarded) {
    long number = forwarded.call();
    Open call = open.get(number);
    if (call == null) {
      return;
    }
    call.handedOn = false;
    boolean wasNotDone =
        forwarded.outcome() instanceof Outcome.Refused
            || (forwarded.outcome() instanceof Outcome.Reply refusal
                && refusal.message() instanceof NotLeader);
    long part = hold.toNanos() / RETRIES_IN_HOLD;
    long waitedNanos = env.monotonicNanos() - call.forwardedNanos;
    if (wasNotDone && desk.waitsForSlowLeader() && waitedNanos > part) {
      call.deadlineNanos += waitedNanos; // the hold is for the time without a leader
    }
    if (forwarded.outcome() instanceof Outcome.Reply reply && !wasNotDone) {
      answer(number, reply.message());
    } else if (wasNotDone || call.call.isRead()) {
      Duration wait = Duration.ofNanos(1 + retries.nextLong(part));
      timers.startSingleTimer(new TryDue(number), new TryDue(number), wait);
    } else {
      fail(number, LEADER_LOST);
    }
  }

  private void fail(long number, String reason) {
    Open call = open.get(number);
    if (call != null) {
      answer(number, desk.failed(call.call, reason));
    }
  }

  private void answer(long number, WireMessage answer) {
    Open call = close(number, answer);
    if (call != null) {
      env.reply(call.call.replyTo(), answer);
    }
  }

  /** Removes a call and reports its answer; returns null if it was not open. */
  private @Nullable Open close(long number, WireMessage answer) {
    Open call = open.remove(number);
    if (call != null) {
      timers.cancel(new TryDue(number));
      desk.answered(call.call, answer);
    }
    return call;
  }
}
