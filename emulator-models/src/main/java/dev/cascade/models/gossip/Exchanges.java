package dev.cascade.models.gossip;

import dev.cascade.node.Address;
import dev.cascade.node.Cause;
import dev.cascade.node.Env;
import dev.cascade.node.Outcome;
import dev.cascade.node.ProcessSpec;
import dev.cascade.node.ReplyTo;
import dev.cascade.node.WireMessage;
import dev.cascade.node.WireRequest;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Function;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.AbstractBehavior;
import org.apache.pekko.actor.typed.javadsl.Receive;
import org.jspecify.annotations.Nullable;

/**
 * Exchanges full member tables with other members, on join and periodically (net.go). The member
 * that asks connects, writes, reads and merges; the other reads, writes and merges. An exchange
 * occupies a {@link TableThread} once it is connected.
 */
final class Exchanges extends AbstractBehavior<WireMessage> {
  static final String NAME = "exchanges";

  /** The loops that exchange tables after the join, one at a time: push/pull and reconnect. */
  private static final int LOOPS = 2;

  /** The handshake of a connection. */
  record Dial(ReplyTo replyTo) implements WireRequest {}

  /** The answer to a {@link Dial}. */
  record Accepted() implements WireMessage {}

  /** The end of a request; the reply is null if it failed. */
  private record Ended(@Nullable WireMessage reply, Consumer<@Nullable WireMessage> then)
      implements WireMessage {}

  private record Deadline(long nanos, TableThread thread) {}

  private final Env<WireMessage> env;
  private final Agent agent;
  private final Duration timeout;
  private final ArrayDeque<TableThread> idle = new ArrayDeque<>();
  private final ArrayDeque<Deadline> deadlines = new ArrayDeque<>(); // of one timeout's answers
  private int threads;
  private int answering;
  private int busyLoops;
  private boolean isJoining;
  private final Cause joinsBy;

  private Exchanges(Env<WireMessage> env, Agent agent) {
    super(env.context());
    this.env = env;
    this.agent = agent;
    this.joinsBy = agent.startedBy;
    this.timeout = Duration.ofNanos(agent.config.protocol().streamTimeoutNanos());
  }

  static ProcessSpec<WireMessage> spec(Agent agent) {
    return ProcessSpec.of(env -> new Exchanges(env, agent));
  }

  @Override
  public Receive<WireMessage> createReceive() {
    return newReceiveBuilder()
        .onMessage(Agent.Exchange.class, this::onExchange)
        .onMessage(Ended.class, this::onEnded)
        .onMessage(Dial.class, this::onDial)
        .onMessage(Wire.Push.class, this::onPush)
        .build();
  }

  // ---- the member that asks

  /** Starts an exchange, unless the loop that would start it is still busy with the last. */
  private Behavior<WireMessage> onExchange(Agent.Exchange asked) {
    if (asked.isJoin() && !isJoining) {
      isJoining = true;
      join(asked.with(), false);
    } else if (!asked.isJoin() && busyLoops < LOOPS) {
      busyLoops++;
      exchange(asked.with().get(0), isDone -> busyLoops--);
    }
    return this;
  }

  /** Exchanges tables with each seed in turn; only then has the agent joined (Join, serf.go). */
  private void join(List<Address> seeds, boolean hasMerged) {
    if (seeds.isEmpty()) {
      isJoining = false;
      if (hasMerged) {
        agent.joined();
      }
    } else {
      env.resume(joinsBy);
      exchange(seeds.get(0), isDone -> join(seeds.subList(1, seeds.size()), hasMerged || isDone));
    }
  }

  private void exchange(Address peer, Consumer<Boolean> then) {
    Consumer<Boolean> end =
        isDone -> {
          agent.meter.exchanged(isDone);
          then.accept(isDone);
        };
    request(
        peer,
        Dial::new,
        reply -> {
          if (reply == null) {
            end.accept(false);
          } else {
            TableThread thread = takeThread();
            push(
                peer,
                thread,
                isDone -> {
                  release(thread);
                  end.accept(isDone);
                });
          }
        });
  }

  private void push(Address peer, TableThread thread, Consumer<Boolean> end) {
    long untilNanos = agent.nowNanos() + timeout.toNanos();
    thread.write(
        untilNanos,
        mine ->
            request(
                peer, replyTo -> new Wire.Push(mine, replyTo), reply -> pull(reply, thread, end)),
        () -> end.accept(false));
  }

  private void pull(@Nullable WireMessage reply, TableThread thread, Consumer<Boolean> end) {
    if (reply instanceof Wire.Table theirs && agent.keys.accepts(theirs.key())) {
      thread.read(theirs, () -> thread.merge(theirs, () -> end.accept(true)));
    } else {
      end.accept(false);
    }
  }

  private void request(
      Address peer, Function<ReplyTo, WireRequest> request, Consumer<@Nullable WireMessage> then) {
    env.request(
        peer.child(NAME),
        request,
        timeout,
        outcome ->
            new Ended(outcome instanceof Outcome.Reply reply ? reply.message() : null, then));
  }

  private Behavior<WireMessage> onEnded(Ended ended) {
    ended.then().accept(ended.reply());
    return this;
  }

  // ---- the member that is asked

  /** Answers at once, also in a stall, as the kernel does. */
  private Behavior<WireMessage> onDial(Dial dial) {
    env.reply(dial.replyTo(), new Accepted());
    return this;
  }

  private Behavior<WireMessage> onPush(Wire.Push push) {
    if (!agent.keys.accepts(push.table().key())) {
      env.refuse(push, "unreadable");
    } else if (answering >= agent.config.maxExchanges()) {
      env.refuse(push, "too many exchanges");
    } else {
      answer(push);
    }
    return this;
  }

  /**
   * Reads and writes whole tables, however long the peer has been gone: both happen in memory. Only
   * the sending fails then, and with it the merge.
   */
  private void answer(Wire.Push push) {
    long untilNanos = agent.nowNanos() + timeout.toNanos();
    Cause cause = env.cause();
    TableThread thread = takeThread();
    answering++;
    deadlines.add(new Deadline(untilNanos, thread));
    while (deadlines.getFirst().nanos() < agent.nowNanos()) {
      deadlines.removeFirst().thread().dropLateTable();
    }
    Runnable end =
        () -> {
          answering--;
          release(thread);
        };
    Consumer<Wire.Table> send =
        mine -> {
          env.reply(push.replyTo(), mine);
          agent.merges(push.replyTo().client(), cause);
          thread.merge(push.table(), end);
        };
    Runnable fail =
        () -> {
          env.refuse(push, "exchange too slow");
          end.run();
        };
    thread.read(push.table(), () -> thread.write(untilNanos, send, fail));
  }

  // ---- threads

  private TableThread takeThread() {
    TableThread thread =
        idle.isEmpty() ? new TableThread(env, "table-" + ++threads, agent) : idle.pop();
    agent.meter.exchanging(threads - idle.size());
    return thread;
  }

  private void release(TableThread thread) {
    idle.push(thread);
    agent.meter.exchanging(threads - idle.size());
  }
}
