package dev.cascade.models.pekko.adapter;

import dev.cascade.models.pekko.link.ProgramLink;
import dev.cascade.models.pekko.store.StoreReply;
import dev.cascade.models.pekko.store.StoreRequest;
import dev.cascade.node.Address;
import dev.cascade.node.Outcome;
import dev.cascade.node.ReplyTo;
import dev.cascade.random.DurationText;
import java.io.IOException;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeoutException;
import java.util.function.Function;

/** Reaches the store over the emulated network. */
final class NodeClient implements StoreClient {
  private final ProgramLink link;
  private final Address store;

  NodeClient(ProgramLink link, Address store) {
    this.link = link;
    this.store = store;
  }

  @Override
  public CompletionStage<StoreReply> send(
      Function<ReplyTo, StoreRequest> request, Duration timeout) {
    CompletableFuture<StoreReply> answer = new CompletableFuture<>();
    link.request(
        store,
        request,
        timeout,
        outcome -> {
          if (outcome instanceof Outcome.Reply reply) {
            answer.complete((StoreReply) reply.message());
          } else if (outcome instanceof Outcome.TimedOut) {
            answer.completeExceptionally(
                new TimeoutException(
                    "The store %s has not answered within %s."
                        .formatted(store.host(), DurationText.format(timeout))));
          } else {
            answer.completeExceptionally(
                new IOException(
                    "The store %s has %s the connection."
                        .formatted(
                            store.host(),
                            outcome instanceof Outcome.Refused ? "refused" : "reset")));
          }
        });
    return answer;
  }

  @Override
  public String host() {
    return link.spec().host();
  }

  @Override
  public long runNanos() {
    return link.runNanos();
  }

  @Override
  public long epochMillis() {
    return link.epochMillis();
  }
}
