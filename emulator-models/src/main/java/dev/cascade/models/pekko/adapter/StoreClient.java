package dev.cascade.models.pekko.adapter;

import dev.cascade.models.pekko.store.StoreReply;
import dev.cascade.models.pekko.store.StoreReply.Rejected;
import dev.cascade.models.pekko.store.StoreRequest;
import dev.cascade.node.ReplyTo;
import java.time.Duration;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;

/** All that a plugin needs of its node: the way to the store, and clocks. */
public interface StoreClient {
  /** The client of the node in which the caller runs. Without a store the run fails. */
  static StoreClient current() {
    return Node.current().store.client();
  }

  /** Sends a request. If the stage fails, the request may have taken effect, or may yet do so. */
  CompletionStage<StoreReply> send(Function<ReplyTo, StoreRequest> request, Duration timeout);

  /** Also fails if the store rejects the request. */
  default <R extends StoreReply> CompletionStage<R> ask(
      Class<R> type, Duration timeout, Function<ReplyTo, StoreRequest> request) {
    return send(request, timeout)
        .thenApply(
            reply -> {
              if (reply instanceof Rejected rejected) {
                throw new IllegalStateException(rejected.reason());
              }
              return type.cast(reply);
            });
  }

  String host();

  /** The time since the start of the run, which is the same on all hosts. */
  long runNanos();

  /** The node's wall clock. */
  long epochMillis();
}
