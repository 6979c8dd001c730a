package dev.cascade.models.http;

import dev.cascade.node.Address;
import dev.cascade.node.Env;
import dev.cascade.node.Outcome;
import dev.cascade.node.Purpose;
import java.time.Duration;
import java.util.function.Function;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.AbstractBehavior;
import org.apache.pekko.actor.typed.javadsl.Receive;
import org.jspecify.annotations.Nullable;

/**
 * The actor of an HTTP health check. Each product adds its schedule and its threshold rules, and
 * names the two messages, which traces and drop counters show.
 *
 * @param <D> message that triggers a check
 * @param <R> message that carries a check's result
 */
public abstract class HttpChecker<D extends HttpChecker.Command, R extends HttpChecker.Result>
    extends AbstractBehavior<HttpChecker.Command> {
  /** A checker's message to itself. */
  public interface Command {}

  /** A check has ended. */
  public interface Result extends Command {
    Outcome outcome();

    /** The target's answer; null if there was none. */
    default @Nullable HttpResponse response() {
      return outcome() instanceof Outcome.Reply reply
              && reply.message() instanceof HttpResponse response
          ? response
          : null;
    }

    /** Whether the target answered without an error. */
    default boolean succeeded() {
      HttpResponse response = response();
      return response != null && response.succeeded();
    }
  }

  protected final Env<Command> env;
  private final Class<D> due;
  private final Class<R> result;

  protected HttpChecker(Env<Command> env, Class<D> due, Class<R> result) {
    super(env.context());
    this.env = env;
    this.due = due;
    this.result = result;
  }

  @Override
  public final Receive<Command> createReceive() {
    return newReceiveBuilder()
        .onMessage(due, this::onDue)
        .onMessage(result, this::onResult)
        .build();
  }

  protected abstract Behavior<Command> onDue(D due);

  protected abstract Behavior<Command> onResult(R result);

  /** Sends a health check on a new connection; {@link #onResult} gets the outcome. */
  protected final void check(
      Address target, String path, Duration timeout, Function<Outcome, R> ended) {
    env.request(Purpose.HEALTH_CHECK, target, to -> new HttpRequest(path, to), timeout, ended);
  }
}
