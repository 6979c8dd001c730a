package dev.cascade.models.pekko;

import dev.cascade.history.Invocation;
import dev.cascade.history.SequentialOperation;
import dev.cascade.models.pekko.jvm.Jvm;
import dev.cascade.node.Address;
import dev.cascade.node.Disk;
import dev.cascade.node.Env;
import dev.cascade.node.Outcome;
import dev.cascade.node.ReplyTo;
import dev.cascade.node.WireRequest;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.javadsl.Adapter;
import org.jspecify.annotations.Nullable;

/** A {@link PekkoNode} on its JVM. */
record RunningNode(Jvm jvm, String cluster) implements PekkoNode {
  private Env<Object> env() {
    jvm.checkAlive();
    jvm.sentry().checkTurn("PekkoNode");
    return jvm.env();
  }

  @Override
  public String name() {
    return jvm.env().host().name();
  }

  @Override
  public int number() {
    return Deployment.numberOf(name());
  }

  @Override
  public Duration now() {
    return Duration.ofNanos(env().monotonicNanos());
  }

  @Override
  @SuppressWarnings("unchecked") // the test knows its guardian
  public <M> ActorSystem<M> system() {
    return (ActorSystem<M>) Adapter.toTyped(jvm.system());
  }

  @Override
  public void after(Duration delay, Runnable task) {
    jvm.sentry().checkTurn("PekkoNode");
    jvm.timers().after(Math.max(0, delay.toNanos()), () -> jvm.startDriver(task));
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
    return env().isEnding();
  }

  @Override
  public void publish(Object state) {
    env().publish(state);
  }

  @Override
  public <R> Invocation<R> invoke(SequentialOperation<?, R> operation) {
    return new WhileAlive<>(jvm, env().invoke(operation));
  }

  @Override
  public Invocation<Object> invoke(String operation) {
    return new WhileAlive<>(jvm, env().invoke(operation));
  }

  @Override
  public CompletionStage<Outcome> request(
      Address to, Function<ReplyTo, ? extends WireRequest> request, Duration timeout) {
    CompletableFuture<Outcome> outcome = new CompletableFuture<>();
    jvm.request(to, request, timeout, answer -> jvm.startDriver(() -> outcome.complete(answer)));
    return outcome;
  }

  @Override
  public Disk disk() {
    return new OwnDisk(this);
  }

  private record WhileAlive<R>(Jvm jvm, Invocation<R> inner) implements Invocation<R> {
    @Override
    public void ok(@Nullable R result) {
      jvm.checkAlive();
      inner.ok(result);
    }

    @Override
    public void failed() {
      jvm.checkAlive();
      inner.failed();
    }

    @Override
    public void unknown() {
      inner.unknown();
    }
  }

  /** Asks for the disk at each use, which a thread of an ended JVM cannot. */
  private record OwnDisk(RunningNode node) implements Disk {
    private Disk disk() {
      return node.env().disk(Lifetime.MACHINE);
    }

    @Override
    public void write(String file, Object value) {
      disk().write(file, value);
    }

    @Override
    public <T> Optional<T> read(String file, Class<T> type) {
      return disk().read(file, type);
    }

    @Override
    public void delete(String file) {
      disk().delete(file);
    }

    @Override
    public List<String> files() {
      return disk().files();
    }
  }
}
