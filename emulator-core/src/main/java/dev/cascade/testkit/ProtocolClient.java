package dev.cascade.testkit;

import dev.cascade.history.Invocation;
import dev.cascade.history.SequentialOperation;
import dev.cascade.node.Env;
import dev.cascade.node.WireMessage;
import java.time.Duration;
import java.util.function.Consumer;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * A client that runs one operation at a time, and records it for the checks of linearizability and
 * progress. It pauses, calls {@link #onNext}, and waits for {@link #ok}, {@link #failed}, {@link
 * #unknown} or its timeout. It begins no operation once the run {@linkplain Env#isEnding is
 * ending}.
 *
 * <p>Requests and replies carry the operation's id. An outcome for any other id than the open one
 * is ignored, so late and repeated replies are never recorded.
 */
public abstract class ProtocolClient extends ProtocolProcess {
  private enum ClientTimer {
    NEXT,
    TIMEOUT
  }

  private record Open(String id, Invocation<?> invocation, Consumer<WireMessage> succeed) {}

  private final Duration timeout;
  private final Duration longestPause;
  private String idPrefix = "";
  private long operations;
  private @Nullable String unusedId; // set from the call of onNext until it invokes
  private @Nullable Open open;

  /**
   * Creates a client.
   *
   * @param timeout the time after which an operation's outcome is unknown
   * @param longestPause the bound of the uniformly drawn pause before each operation
   */
  protected ProtocolClient(Duration timeout, Duration longestPause) {
    if (timeout.toNanos() <= 0 || longestPause.toNanos() <= 0) {
      throw new IllegalArgumentException(
          "The timeout (%s) and the longestPause (%s) of %s must be positive."
              .formatted(timeout, longestPause, getClass().getName()));
    }
    this.timeout = timeout;
    this.longestPause = longestPause;
  }

  /**
   * Begins an operation: call {@code invoke} once, and then send the request.
   *
   * @param id unique in the run, also across restarts, so it can serve as a value to write
   */
  protected abstract void onNext(String id);

  /** Runs after an operation has timed out: the place to choose another server. */
  protected void onTimeout() {}

  /** Records an operation without a sequential model, which counts only for progress. */
  protected final void invoke(String operation) {
    Invocation<Object> invocation = env().invoke(operation);
    begin(invocation, reply -> invocation.ok());
  }

  /** Records an operation without a result, such as a write. */
  protected final void invoke(SequentialOperation<?, Void> operation) {
    Invocation<Void> invocation = env().invoke(operation);
    begin(invocation, reply -> invocation.ok());
  }

  /**
   * Records an operation with a result: {@code invoke(register.read(), Done.class, Done::value)}.
   *
   * @param result takes the result from the reply that {@link #ok} gets
   */
  protected final <M extends WireMessage, R> void invoke(
      SequentialOperation<?, R> operation, Class<M> replyType, Function<M, @Nullable R> result) {
    Invocation<R> invocation = env().invoke(operation);
    begin(
        invocation,
        reply -> {
          if (!replyType.isInstance(reply)) {
            throw new IllegalArgumentException(
                "The operation (%s) expects a %s, but ok() got %s. Maybe that reply is a refusal?"
                    .formatted(operation, replyType.getSimpleName(), reply));
          }
          invocation.ok(result.apply(replyType.cast(reply)));
        });
  }

  /** Whether this operation still waits for its outcome. Ask before a retry or a further step. */
  protected final boolean isOpen(String id) {
    return open != null && open.id().equals(id);
  }

  /** Ends the operation, if it is open: it took effect, as this reply says. */
  protected final void ok(String id, WireMessage reply) {
    end(id, one -> one.succeed().accept(reply));
  }

  /** Ends the operation, if it is open: no copy of its request had an effect, or ever will. */
  protected final void failed(String id) {
    end(id, one -> one.invocation().failed());
  }

  /** Ends the operation, if it is open: it may have taken effect, or may still do so. */
  protected final void unknown(String id) {
    end(id, one -> one.invocation().unknown());
  }

  @Override
  final void dispatchStart() {
    // A reply to the client's previous life must not match an operation of this one.
    long startNanos = env().monotonicNanos();
    idPrefix = env().self() + (startNanos == 0 ? "" : "@" + startNanos) + "#";
    onStart();
    pause();
  }

  @Override
  final void dispatch(Object message) {
    if (!(message instanceof ClientTimer)) {
      onMessage(message);
    } else if (open != null) {
      unknown(open.id());
      onTimeout();
    } else if (!env().isEnding()) {
      next();
    }
  }

  private void next() {
    unusedId = idPrefix + ++operations;
    onNext(unusedId);
    if (unusedId != null) {
      throw new IllegalStateException(
          "%s.onNext recorded no operation. Maybe call invoke(…), not env().invoke(…)?"
              .formatted(getClass().getName()));
    }
  }

  private void begin(Invocation<?> invocation, Consumer<WireMessage> succeed) {
    if (unusedId == null) {
      throw new IllegalStateException(
          ("%s calls invoke outside onNext, or twice in it. Maybe use more clients, for several"
                  + " operations at a time? A retry needs no invoke.")
              .formatted(getClass().getName()));
    }
    open = new Open(unusedId, invocation, succeed);
    unusedId = null;
    after(timeout, ClientTimer.TIMEOUT);
  }

  private void end(String id, Consumer<Open> outcome) {
    if (open != null && isOpen(id)) {
      outcome.accept(open);
      open = null;
      cancel(ClientTimer.TIMEOUT);
      pause();
    }
  }

  private void pause() {
    long nanos = 1 + env().random("ProtocolClient.pause").nextLong(longestPause.toNanos());
    after(Duration.ofNanos(nanos), ClientTimer.NEXT);
  }
}
