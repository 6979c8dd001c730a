package dev.cascade.models.pekko.adapter;

import dev.cascade.models.pekko.link.NodeEvents;
import dev.cascade.models.pekko.link.ProgramLink;
import dev.cascade.node.Cost;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.regex.Pattern;
import org.apache.pekko.actor.ActorCell;
import org.apache.pekko.actor.ActorInitializationException;
import org.apache.pekko.actor.AutoReceivedMessage;
import org.apache.pekko.actor.DeathPactException;
import org.apache.pekko.dispatch.Envelope;
import org.apache.pekko.dispatch.Mailbox;
import org.apache.pekko.dispatch.sysmsg.Failed;
import org.jspecify.annotations.Nullable;

/**
 * Follows the living actors of a node: their costs, the fill of their mailboxes, and their
 * failures.
 */
final class Actors {
  /** Messages in one mailbox, some 100 MB; one more fails the run. */
  private static final int WAITING_MAX = 1_000_000;

  private static final Pattern OF_APPLICATION =
      Pattern.compile("/user|/remote/|/system/(sharding/|singleton)");

  /** One actor. */
  static final class State {
    final String path;
    private final NodeEvents.Limits limits;
    private final boolean isOfApplication;
    private @Nullable String instance;
    private int waiting;

    private State(String path, NodeEvents.Limits limits) {
      this.path = path;
      this.limits = limits;
      this.isOfApplication = OF_APPLICATION.matcher(path).lookingAt();
    }

    Cost cost() {
      return limits.cost();
    }

    /** Whether it is a user's actor, or one that sharding or a singleton puts before those. */
    boolean isOfApplication() {
      return isOfApplication;
    }

    /** Notes that messages have left its mailbox. */
    void recount(Mailbox mailbox, int taken) {
      waiting = mailbox.hasMessages() ? Math.max(1, waiting - taken) : 0;
    }
  }

  private final Node node;
  private final ProgramLink link;
  private final Map<ActorCell, State> states = new LinkedHashMap<>();

  Actors(Node node, ProgramLink link) {
    this.node = node;
    this.link = link;
  }

  State of(ActorCell cell) {
    State state = states.get(cell);
    if (state == null) {
      String path = pathOf(cell);
      if (cell.isTerminated()) {
        return new State(path, NodeEvents.Limits.NONE);
      }
      state =
          new State(
              path, link.spec().hasRules() ? link.events().limitsOf(path) : NodeEvents.Limits.NONE);
      if (state.limits.capacity() < Integer.MAX_VALUE
          && cell.dispatcher().getClass().getSimpleName().equals("BalancingDispatcher")) {
        throw link.refuse(
            "The mailbox of %s cannot be limited, as a BalancingPool shares it. Maybe a bounded mailbox in its configuration?"
                .formatted(path));
      }
      states.put(cell, state);
    }
    return state;
  }

  private static String pathOf(ActorCell cell) {
    return cell.self().path().toStringWithoutAddress();
  }

  /** Whether a message may enter a mailbox. */
  boolean admits(ActorCell cell, Envelope envelope) {
    if (cell.mailbox().actor() == null || cell.isTerminated()) {
      return true;
    }
    State state = of(cell);
    if (state.waiting >= state.limits.capacity()
        && !(envelope.message() instanceof AutoReceivedMessage)) {
      return false;
    }
    if (++state.waiting > WAITING_MAX) {
      state.waiting = cell.numberOfMessages(); // a bounded mailbox has dropped some
      if (state.waiting >= WAITING_MAX) {
        throw link.refuse(
            "%s messages wait for %s, as they would until a real heap is full. Maybe limit its mailbox?"
                .formatted(WAITING_MAX, state.path));
      }
    }
    return true;
  }

  void signalled(Object signal) {
    if (signal instanceof Failed failed) {
      Throwable cause = unwrapped(failed.cause());
      link.events()
          .failed(
              failed.child().path().toStringWithoutAddress(),
              cause.getClass().getName(),
              cause,
              node.isGuardian(failed.child()));
      String own = ActorNames.ofPekkos(failed.child());
      if (own != null
          && !(cause instanceof DeathPactException)) { // with which a connection follows its user
        link.events().pekkoFailed(own, cause.getClass().getName());
      }
    }
  }

  private static Throwable unwrapped(Throwable thrown) {
    if (thrown instanceof scala.Product typed
        && typed.productPrefix().equals("TypedActorFailedException")) {
      return unwrapped((Throwable) typed.productElement(0));
    }
    return thrown instanceof ActorInitializationException && thrown.getCause() != null
        ? thrown.getCause()
        : thrown;
  }

  void started(ActorCell cell) {
    State state = of(cell);
    String name = state.instance == null ? ActorNames.instanceOf(cell) : null;
    if (name != null) {
      state.instance = name;
      link.events().instance(name, true);
    }
  }

  void stopped(ActorCell cell) {
    State state = states.remove(cell);
    if (state != null && state.instance != null) {
      link.events().instance(state.instance, false);
    }
  }
}
