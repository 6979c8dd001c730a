package dev.cascade.models.gossip;

import dev.cascade.node.Address;
import dev.cascade.node.Env;
import dev.cascade.node.Outcome;
import dev.cascade.node.ProcessSpec;
import dev.cascade.node.WireMessage;
import java.time.Duration;
import java.util.ArrayDeque;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.AbstractBehavior;
import org.apache.pekko.actor.typed.javadsl.Receive;

/**
 * Exchanges full member tables with other members, on join and periodically. Each exchange occupies
 * a {@link TableThread} while it uses CPU time.
 */
final class Exchanges extends AbstractBehavior<WireMessage> {
  static final String NAME = "exchanges";

  private record Exchanged(boolean isJoin, Outcome outcome) implements WireMessage {}

  private final Env<WireMessage> env;
  private final Agent agent;
  private final ArrayDeque<ActorRef<TableThread.Work>> idle = new ArrayDeque<>();
  private int threads;

  private Exchanges(Env<WireMessage> env, Agent agent) {
    super(env.context());
    this.env = env;
    this.agent = agent;
  }

  static ProcessSpec<WireMessage> spec(Agent agent) {
    return ProcessSpec.of(env -> new Exchanges(env, agent));
  }

  @Override
  public Receive<WireMessage> createReceive() {
    return newReceiveBuilder()
        .onMessage(Agent.Exchange.class, asked -> work(0, ownEntries(), Long.MAX_VALUE, asked))
        .onMessage(
            Exchanged.class, exchanged -> work(entries(exchanged), 0, Long.MAX_VALUE, exchanged))
        .onMessage(Wire.Push.class, this::onPush)
        .onMessage(TableThread.Done.class, this::onDone)
        .build();
  }

  /**
   * Number of entries in this agent's table when it is written. Serf adds a status for each member
   * that failed or left, long after memberlist has forgotten it (LocalState, delegate.go, June
   * 2018).
   */
  private int ownEntries() {
    View view = agent.memberlist.view();
    int statuses = view.known() + agent.memberlist.intents().left();
    return agent.config.intents() ? Math.max(view.size(), statuses) : view.size();
  }

  /** Number of members in the reply's table. */
  private static int entries(Exchanged exchanged) {
    return exchanged.outcome() instanceof Outcome.Reply reply
            && reply.message() instanceof Wire.Table table
        ? table.memberCount()
        : 0;
  }

  /**
   * Reads the peer's table and writes this agent's, unless too many exchanges are open. The
   * connection times out on this side as it does on the peer's. During a stall the request is held,
   * then redelivered.
   */
  private Behavior<WireMessage> onPush(Wire.Push push) {
    if (agent.isStalled()) {
      ActorRef<WireMessage> self = getContext().getSelf();
      return take(() -> self.tell(push));
    }
    if (!agent.keys.accepts(push.table().key())) {
      env.refuse(push, "unreadable");
    } else if (threads - idle.size() >= agent.config.maxExchanges()) {
      env.refuse(push, "too many exchanges");
    } else {
      long untilNanos = agent.nowNanos() + agent.config.protocol().streamTimeoutNanos();
      work(push.table().memberCount(), ownEntries(), untilNanos, push);
    }
    return this;
  }

  /**
   * Runs the given numbers of entry reads and writes on a table thread, then handles the message.
   */
  private Behavior<WireMessage> work(int read, int written, long untilNanos, WireMessage message) {
    ActorRef<TableThread.Work> thread = idle.poll();
    if (thread == null) {
      thread =
          env.spawn(
              "table-" + ++threads,
              TableThread.spec(agent.config.timeSlice(), getContext().getSelf()));
    }
    long entryNanos = agent.config.entryCpu().toNanos();
    thread.tell(
        new TableThread.Work(
            (read + written) * entryNanos, written * entryNanos, untilNanos, message));
    agent.meter.exchanging(threads - idle.size());
    return this;
  }

  private Behavior<WireMessage> onDone(TableThread.Done done) {
    idle.push(done.thread());
    agent.meter.exchanging(threads - idle.size());
    if (done.message() instanceof Agent.Exchange asked) {
      push(asked);
    } else if (done.message() instanceof Exchanged exchanged) {
      take(() -> onExchanged(exchanged));
    } else if (done.message() instanceof Wire.Push push) {
      if (done.isInTime()) {
        take(() -> answer(push));
      } else {
        env.refuse(push, "exchange too slow");
      }
    }
    return this;
  }

  private void push(Agent.Exchange asked) {
    Wire.Table mine = agent.table();
    for (Address peer : asked.with()) {
      agent.meter.sent(mine);
      env.request(
          peer.child(NAME),
          replyTo -> new Wire.Push(mine, replyTo),
          Duration.ofNanos(agent.config.protocol().streamTimeoutNanos()),
          outcome -> new Exchanged(asked.isJoin(), outcome));
    }
  }

  private Behavior<WireMessage> take(Runnable work) {
    agent.take(env, work);
    return this;
  }

  private void onExchanged(Exchanged exchanged) {
    boolean isDone =
        exchanged.outcome() instanceof Outcome.Reply reply
            && reply.message() instanceof Wire.Table table
            && agent.keys.accepts(table.key())
            && merge(table, exchanged.isJoin());
    agent.meter.exchanged(isDone);
  }

  private boolean merge(Wire.Table table, boolean isJoin) {
    agent.merge(table);
    if (isJoin) {
      agent.joined();
    }
    return true;
  }

  private void answer(Wire.Push push) {
    Wire.Table mine = agent.table();
    agent.meter.sent(mine);
    env.reply(push.replyTo(), mine);
    agent.merge(push.table());
  }
}
