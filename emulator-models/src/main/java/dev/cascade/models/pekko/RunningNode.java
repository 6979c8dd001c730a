package dev.cascade.models.pekko;

import dev.cascade.history.Invocation;
import dev.cascade.history.SequentialOperation;
import dev.cascade.models.pekko.adapter.Node;
import dev.cascade.node.Address;
import dev.cascade.node.Disk;
import dev.cascade.node.Outcome;
import dev.cascade.node.ReplyTo;
import dev.cascade.node.WireRequest;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.javadsl.Adapter;

/** A {@link PekkoNode} on its adapter. Each node loads it anew. */
record RunningNode(Node node) implements PekkoNode {
  @Override
  public String name() {
    return node.link().spec().host();
  }

  @Override
  public int number() {
    return node.link().spec().number();
  }

  @Override
  public String cluster() {
    return node.link().spec().cluster();
  }

  @Override
  public Duration now() {
    return Duration.ofNanos(node.link().runNanos());
  }

  @Override
  @SuppressWarnings("unchecked") // the test knows its guardian
  public <M> ActorSystem<M> system() {
    return (ActorSystem<M>) Adapter.toTyped(node.system());
  }

  @Override
  public void after(Duration delay, Runnable task) {
    node.link().after(Math.max(0, delay.toNanos()), task);
  }

  @Override
  public void every(Duration interval, Runnable task) {
    if (interval.toNanos() <= 0) {
      throw new IllegalArgumentException("The interval (%s) must be positive.".formatted(interval));
    }
    after(
        interval,
        () -> {
          every(interval, task);
          task.run();
        });
  }

  @Override
  public boolean isEnding() {
    return node.link().isEnding();
  }

  @Override
  public void publish(Object state) {
    node.link().publish(state);
  }

  @Override
  public <R> Invocation<R> invoke(SequentialOperation<?, R> operation) {
    return node.link().invoke(operation);
  }

  @Override
  public Invocation<Object> invoke(String operation) {
    return node.link().invoke(operation);
  }

  @Override
  public CompletionStage<Outcome> request(
      Address to, Function<ReplyTo, ? extends WireRequest> request, Duration timeout) {
    CompletableFuture<Outcome> outcome = new CompletableFuture<>();
    node.link()
        .request(
            to, request, timeout, answer -> node.link().execute(() -> outcome.complete(answer)));
    return outcome;
  }

  @Override
  public Disk disk() {
    return node.link().disk();
  }
}
