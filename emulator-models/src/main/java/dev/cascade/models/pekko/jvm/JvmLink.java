package dev.cascade.models.pekko.jvm;

import dev.cascade.engine.agent.Sentry;
import dev.cascade.history.Invocation;
import dev.cascade.history.SequentialOperation;
import dev.cascade.models.pekko.link.Frames;
import dev.cascade.models.pekko.link.NodeEvents;
import dev.cascade.models.pekko.link.NodeLink;
import dev.cascade.models.pekko.link.NodeSpec;
import dev.cascade.node.Address;
import dev.cascade.node.Disk;
import dev.cascade.node.Env;
import dev.cascade.node.Outcome;
import dev.cascade.node.ReplyTo;
import dev.cascade.node.WireRequest;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** The runtime of an unisolated node. */
public record JvmLink(Jvm jvm, NodeSpec spec, NodeEvents events) implements NodeLink {
  private Env<Object> env() {
    jvm.checkAlive();
    jvm.sentry().checkTurn("PekkoNode");
    return jvm.env();
  }

  @Override
  public Frames frames() {
    return jvm.part(Frames.class);
  }

  @Override
  public boolean isIsolated() {
    return false;
  }

  @Override
  public String settings() {
    return "pekko { scheduler.implementation = %s, jvm-shutdown-hooks = off, cluster.jmx.enabled = off }"
        .formatted(NodeScheduler.class.getName());
  }

  @Override
  public long stamp() {
    return jvm.threads().stamp();
  }

  @Override
  public long runNanos() {
    return env().monotonicNanos();
  }

  @Override
  public long epochMillis() {
    return jvm.now().toEpochMilli();
  }

  @Override
  public void execute(Runnable task) {
    jvm.startDriver(task);
  }

  @Override
  public void after(long nanos, Runnable task) {
    jvm.sentry().checkTurn("PekkoNode");
    jvm.timers().after(nanos, () -> execute(task));
  }

  @Override
  public void request(
      Address to,
      Function<ReplyTo, ? extends WireRequest> request,
      Duration timeout,
      Consumer<Outcome> then) {
    jvm.request(to, request, timeout, then);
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
  public boolean isEnding() {
    return env().isEnding();
  }

  @Override
  public Disk disk() {
    return new OwnDisk(this);
  }

  @Override
  public void reportAssertion(Throwable thrown) {
    jvm.reportAssertion(thrown);
  }

  @Override
  public RuntimeException refuse(String reason) {
    return jvm.sentry().refuse(reason);
  }

  @Override
  public String place() {
    return Sentry.place();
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
  private record OwnDisk(JvmLink link) implements Disk {
    private Disk disk() {
      return link.env().disk(Lifetime.MACHINE);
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
