package dev.cascade.models.pekko.jvm;

import dev.cascade.engine.agent.Sentry;
import dev.cascade.node.Cost;
import dev.cascade.node.PathPattern;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.apache.pekko.actor.ActorCell;
import org.apache.pekko.actor.ActorRefWithCell;
import org.apache.pekko.actor.AutoReceivedMessage;
import org.apache.pekko.actor.Dropped;
import org.apache.pekko.actor.typed.internal.adapter.ActorAdapter;
import org.apache.pekko.dispatch.Envelope;
import org.apache.pekko.dispatch.Mailbox;
import org.apache.pekko.dispatch.sysmsg.Failed;
import org.jspecify.annotations.Nullable;

/** Keeps the costs of a JVM's living actors, and the fill of their mailboxes. */
final class Actors {
  /** Messages in one mailbox, some 100 MB; one more fails the run. */
  private static final int WAITING_MAX = 1_000_000;

  /** One actor. */
  static final class State {
    Cost cost = Cost.FREE;
    int capacity = Integer.MAX_VALUE;
    int waiting;

    /** The {@link Threads#stamp} of its newest message. */
    long touched;

    /** Tells the observer of its end; null before its first step. */
    @Nullable Runnable onStop;
  }

  private final Jvm jvm;
  private final List<ActorRule> rules;
  private final Map<Mailbox, State> states = new LinkedHashMap<>();

  Actors(Jvm jvm, List<ActorRule> rules) {
    this.jvm = jvm;
    this.rules = rules;
  }

  State of(Mailbox mailbox) {
    State state = states.get(mailbox);
    if (state == null) {
      state = new State();
      for (ActorRule rule : rules) {
        if (PathPattern.matches(rule.path(), pathOf(mailbox))) {
          jvm.observer().matched(rule);
          if (state.cost.isFree()) {
            state.cost = Cost.of(rule.cpu(), rule.blocks());
          }
          if (state.capacity == Integer.MAX_VALUE && rule.mailbox() != null) {
            if (mailbox.dispatcher().getClass().getSimpleName().equals("BalancingDispatcher")) {
              throw jvm.sentry()
                  .refuse(
                      "The mailbox of %s cannot be limited, as a BalancingPool shares it. Maybe a bounded mailbox in its configuration?"
                          .formatted(pathOf(mailbox)));
            }
            state.capacity = rule.mailbox();
          }
        }
      }
      states.put(mailbox, state);
    }
    return state;
  }

  static String pathOf(Mailbox mailbox) {
    return mailbox.actor().self().path().toStringWithoutAddress();
  }

  /** Whether a message may enter a mailbox; if not, it is published as dropped. */
  boolean admits(Mailbox mailbox, Envelope envelope) {
    if (!isOpen(mailbox)) {
      return true;
    }
    State state = of(mailbox);
    state.touched = jvm.threads().stamp();
    if (state.waiting >= state.capacity && !(envelope.message() instanceof AutoReceivedMessage)) {
      jvm.system()
          .eventStream()
          .publish(
              new Dropped(
                  envelope.message(),
                  "the mailbox is full",
                  envelope.sender(),
                  mailbox.actor().self()));
      return false;
    }
    if (++state.waiting > WAITING_MAX) {
      state.waiting = mailbox.numberOfMessages(); // a bounded mailbox has dropped some
      if (state.waiting >= WAITING_MAX) {
        throw jvm.sentry()
            .refuse(
                "%s messages wait for %s, as they would until a real heap is full. Maybe limit its mailbox?"
                    .formatted(WAITING_MAX, pathOf(mailbox)));
      }
    }
    return true;
  }

  void signalled(Mailbox mailbox, Object signal) {
    if (isOpen(mailbox)) {
      of(mailbox).touched = jvm.threads().stamp();
    }
    if (signal instanceof Failed failed) {
      jvm.observer()
          .failed(
              failed.child(),
              failed.cause() instanceof ActorAdapter.TypedActorFailedException typed
                  ? typed.cause()
                  : failed.cause());
    }
  }

  private boolean isOpen(Mailbox mailbox) {
    if (mailbox.actor() == null || mailbox.isClosed()) {
      return false;
    }
    if (!mailbox.actor().system().equals(jvm.system())) {
      throw jvm.sentry()
          .refuse(
              ("A message%s goes straight to %s, which is in another ActorSystem. Maybe a static field,"
                      + " or a TestProbe, holds its reference? Show results with node.publish.")
                  .formatted(Sentry.place(), mailbox.actor().self().path()));
    }
    return true;
  }

  @Nullable Envelope take(Mailbox mailbox, State state) {
    Envelope next = mailbox.dequeue();
    state.waiting = mailbox.hasMessages() ? Math.max(1, state.waiting - 1) : 0;
    return next;
  }

  void started(Mailbox mailbox, State state) {
    ActorCell cell = mailbox.actor();
    Object parent =
        cell.parent() instanceof ActorRefWithCell ref && ref.underlying() instanceof ActorCell above
            ? above.actor()
            : null;
    state.onStop =
        jvm.observer()
            .started(
                cell.self(),
                cell.props().actorClass(),
                Objects.requireNonNullElse(parent, cell.parent()));
  }

  void stopped(Mailbox mailbox) {
    State state = states.remove(mailbox);
    if (state != null && state.onStop != null) {
      state.onStop.run();
    }
  }
}
