package dev.cascade.models.pekko.link;

import dev.cascade.engine.CannotEmulateException;
import dev.cascade.engine.agent.Sentry;
import dev.cascade.history.Invocation;
import dev.cascade.history.SequentialOperation;
import dev.cascade.jvm.driver.DriverCalls;
import dev.cascade.jvm.driver.ProgramException;
import dev.cascade.jvm.process.GuestJvm;
import dev.cascade.jvm.process.GuestThread;
import dev.cascade.jvm.process.Outside;
import dev.cascade.node.Address;
import dev.cascade.node.Cost;
import dev.cascade.node.Disk;
import dev.cascade.node.Env;
import dev.cascade.node.Outcome;
import dev.cascade.node.ReplyTo;
import dev.cascade.node.WireRequest;
import dev.cascade.os.Step;
import dev.cascade.os.Timers;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.function.Consumer;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** The way from the code inside a node to the engine, which gets only copies of its objects. */
public final class ProgramLink {
  /** Artery's default port, which every node uses. */
  public static final int ARTERY_PORT = 17355;

  /** Messages without the passing of time; a guess at what only an endless loop reaches. */
  private static final int STEPS_MAX = 2_000_000;

  private static final int CAUSES_MAX = 20;

  /**
   * The code that a node starts; methods are named with their class.
   *
   * @param guardian null if the main method creates the system
   * @param isFirst whether this is its first start in the run
   */
  public record Start(
      @Nullable String guardian, List<String> drivers, List<String> overrides, boolean isFirst) {}

  private final GuestJvm jvm;
  private final Env<Object> env;
  private final NodeSpec spec;
  private final Start start;
  private final NodeEvents events;
  private final Crossing crossing;
  private final Timers timers;
  private final Preemptions preemptions;
  private final Frames frames = new Frames();
  private final Tasks tasks = new Tasks();
  private long instantNanos;
  private int steps;

  public ProgramLink(
      GuestJvm jvm, NodeSpec spec, Start start, NodeEvents observer, ClassLoader test) {
    this.jvm = jvm;
    this.env = jvm.env();
    this.spec = spec;
    this.start = start;
    this.crossing = new Crossing(env, test);
    this.timers = new Timers(env);
    this.preemptions = new Preemptions(env);
    this.events =
        (NodeEvents)
            Proxy.newProxyInstance(
                NodeEvents.class.getClassLoader(),
                new Class<?>[] {NodeEvents.class},
                (proxy, method, values) ->
                    call(observer, method, values == null ? new Object[0] : values));
    jvm.onEnd(timers::cancelAll);
  }

  public static ProgramLink current() {
    return GuestJvm.current().part(ProgramLink.class);
  }

  private static Object call(NodeEvents observer, Method method, Object[] values) {
    for (int i = 0; i < values.length; i++) {
      if (values[i] instanceof Throwable thrown) {
        values[i] = copyOf(thrown);
      }
    }
    return GuestThread.current()
        .systemCall(
            () -> {
              try {
                return method.invoke(observer, values);
              } catch (InvocationTargetException failed) {
                throw new IllegalStateException(failed.getCause());
              }
            });
  }

  private static ProgramException copyOf(Throwable thrown) {
    return Outside.get(() -> ProgramException.copyOf(thrown));
  }

  public Start start() {
    return start;
  }

  public String mainClass() {
    return jvm.launch().mainClass();
  }

  public Tasks tasks() {
    return tasks;
  }

  /** Lets the calling thread spend the time that precedes an actor's message. */
  public void delay(String path, Cost cost, boolean isPreemptible) {
    GuestThread thread = GuestThread.current();
    steps = instantNanos == jvm.nowNanos() ? steps + 1 : 0;
    instantNanos = jvm.nowNanos();
    if (steps > STEPS_MAX) {
      throw refuse(
          "%s and others took %s steps in one instant. Maybe actors or a stream loop without a delay? Give them a CPU cost."
              .formatted(path, STEPS_MAX));
    }
    if (!cost.isFree()) {
      Objects.requireNonNull(jvm.costs()).spend(thread, cost);
    } else if (isPreemptible) {
      thread.await(jvm.nowNanos() + preemptions.nextNanos(), Thread.State.RUNNABLE);
    }
  }

  /** Ends the run for an exception; only a failed assertion is a find. */
  public RuntimeException fail(String subject, Throwable thrown) {
    reportAssertion(thrown);
    ProgramException copy = copyOf(thrown);
    Outside.run(
        () -> {
          ProgramException root = copy;
          while (root.getCause() instanceof ProgramException cause) {
            root = cause;
          }
          jvm.fail(
              new CannotEmulateException(
                  new IllegalStateException(
                      "%s has failed: %s".formatted(subject, root.withPlace()), copy)));
        });
    throw GuestThread.current().stop();
  }

  /** Fails the run if a failed assertion is about to be swallowed. */
  public void reportAssertion(Throwable thrown) {
    Throwable one = thrown;
    for (int i = 0; i < CAUSES_MAX && one != null; i++, one = one.getCause()) {
      if (one instanceof AssertionError) {
        GuestThread.current().reportSwallowed(one);
      }
    }
  }

  public NodeSpec spec() {
    return spec;
  }

  public NodeEvents events() {
    return events;
  }

  public Frames frames() {
    return frames;
  }

  /** The time since the start of the run. */
  public long runNanos() {
    GuestThread.current().spin();
    return jvm.nowNanos();
  }

  /** The node's wall clock. */
  public long epochMillis() {
    return Sentry.Emulator.START.plusNanos(env.nowNanos()).toEpochMilli();
  }

  /** Gives code of the test a thread; its exception fails the run. */
  public void execute(Runnable task) {
    tasks.add(task);
  }

  /** The same after some time. */
  public void after(long nanos, Runnable task) {
    GuestThread.current().systemRun(() -> timers.after(nanos, () -> tasks.add(task)));
  }

  /** Sends a request; the consumer must not wait. */
  public void request(
      Address to,
      Function<ReplyTo, ? extends WireRequest> request,
      Duration timeout,
      Consumer<Outcome> then) {
    GuestThread.current()
        .systemRun(
            () ->
                env.request(
                    to,
                    replyTo ->
                        Outside.<WireRequest>callProgram(
                            () -> crossing.out(request.apply(replyTo))),
                    timeout,
                    outcome ->
                        new Step(
                            () ->
                                tasks.add(
                                    () ->
                                        then.accept(
                                            outcome instanceof Outcome.Reply reply
                                                ? new Outcome.Reply(crossing.in(reply.message()))
                                                : outcome)))));
  }

  public void publish(Object state) {
    jvm.part(DriverCalls.class).publish(state);
  }

  public <R> Invocation<R> invoke(SequentialOperation<?, R> operation) {
    return jvm.part(DriverCalls.class).invoke(operation);
  }

  public Invocation<Object> invoke(String operation) {
    return jvm.part(DriverCalls.class).invoke(operation);
  }

  public boolean isEnding() {
    return jvm.part(DriverCalls.class).isEnding();
  }

  public Disk disk() {
    return crossing;
  }

  /** Ends the run without a verdict. It never returns, so the caller can throw its result. */
  public RuntimeException refuse(String reason) {
    throw jvm.refuse(reason);
  }
}
