package dev.cascade.models.pekko.jvm;

import dev.cascade.engine.CannotEmulateException;
import dev.cascade.engine.Guard;
import dev.cascade.engine.LowLevel;
import dev.cascade.engine.agent.AskStages;
import dev.cascade.engine.agent.RealCall;
import dev.cascade.engine.agent.Sentry;
import dev.cascade.engine.agent.UnisolatedNodes;
import dev.cascade.models.pekko.adapter.Actors;
import dev.cascade.models.pekko.adapter.Node;
import dev.cascade.node.Address;
import dev.cascade.node.Alarm;
import dev.cascade.node.Cost;
import dev.cascade.node.Env;
import dev.cascade.node.Outcome;
import dev.cascade.node.ReplyTo;
import dev.cascade.node.WireRequest;
import dev.cascade.os.Step;
import dev.cascade.os.Timers;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import java.util.concurrent.Executor;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import org.apache.pekko.actor.ExtendedActorSystem;
import org.jspecify.annotations.Nullable;
import org.slf4j.event.Level;

/** One life of a node's JVM. */
public final class Jvm implements Sentry.Emulator, Node.Holder {
  /**
   * Time that a JVM needs to exit after its shutdown hooks; the shortest of five measured with
   * Temurin 17.
   */
  private static final long EXIT_NANOS = 300_000_000;

  static final String WAITING_ADVICE =
      "Wait for a future, latch, queue or sleep, and not in a serializer or on Pekko's internal dispatcher";

  /**
   * The settings of a JVM.
   *
   * @param allowed methods whose real calls are made
   */
  public record Spec(int cores, List<String> allowed, ClassLoader loader) {}

  /** Learns what happens in a JVM, within its turns. */
  public interface Observer {
    void logged(Level level, String logger, Supplier<String> text, @Nullable Throwable cause);

    /** A thread has called System.exit, or the ActorSystem has ended. */
    void exitCalled();

    /** Follows the last turn. */
    void exited();
  }

  private final Env<Object> env;
  private final Spec spec;
  private final Cores cores;
  private final Observer observer;
  private final Sentry sentry;
  private final UnisolatedNodes.Node unisolated;
  private final Threads threads;

  private final Timers timers;
  private final Executor commonPool;
  private final Random random;
  private final Alarm caughtUp;
  private final long nanoOrigin;
  private final Map<Object, Object> locals = new LinkedHashMap<>();
  private final List<Thread> hooks = new ArrayList<>();

  private boolean isCatchingUp;
  private int openRequests;
  private boolean hasExited;

  public Jvm(Env<Object> env, Spec spec, Cores cores, Observer observer) {
    this.env = env;
    this.spec = spec;
    this.cores = cores;
    this.observer = observer;
    this.sentry = new Sentry(env.host().name(), spec.allowed(), true, this);
    this.unisolated = ((LowLevel) env).unisolatedNodes().start(spec.allowed());
    this.threads = new Threads(this, env.random("order"));

    this.timers = new Timers(env, this::turn, Jvm::untilExit);
    this.commonPool =
        threads.dispatcher(Pool.Shape.fixed(Pool.Kind.FORK_JOIN, Math.max(2, spec.cores() - 1)));
    this.random = new Random(env.random("jvm").nextLong());
    this.nanoOrigin = Sentry.Emulator.nanoOrigin(random);
    this.caughtUp = env.alarm(new Step(() -> turn(() -> isCatchingUp = false)));
  }

  /**
   * The JVM whose turn this is.
   *
   * @throws IllegalStateException outside a node
   */
  public static Jvm current() {
    Carrier.checkAlive();
    Sentry inTurn = Sentry.current();
    if (inTurn != null && inTurn.emulator() instanceof Jvm jvm) {
      return jvm;
    }
    throw new IllegalStateException(
        "This code runs outside an emulated Pekko node. Maybe call it in an actor, or in PekkoNodes.onStart?");
  }

  /** Runs work in the JVM, and then all that follows from it at once; nothing after its exit. */
  public void turn(Runnable work) {
    if (hasExited) {
      return;
    }
    if (timers.isOverdue() && !isCatchingUp) { // after a pause all threads wake together
      isCatchingUp = true;
      caughtUp.ringAt(0);
    }
    try {
      enter(() -> runAndDrain(work));
    } catch (RuntimeException failed) {
      throw new CannotEmulateException(failed);
    }
    cores.start();
    if (hasExited) {
      close();
      timers.cancelAll();
      observer.exited();
    }
  }

  private void runAndDrain(Runnable work) {
    untilExit(work);
    if (!isCatchingUp) {
      threads.drain();
      if (timers.isEmpty() && openRequests == 0) {
        system(); // fails without one, as none can follow
      }
    }
  }

  /** Runs work on this real thread as code of the JVM, and throws the JVM's first failure. */
  void enter(Runnable work) {
    Thread thread = Thread.currentThread();
    ClassLoader loader = thread.getContextClassLoader();
    Executor executor = AskStages.use(commonPool);
    thread.setContextClassLoader(spec.loader());
    try {
      sentry.turn(() -> runOrFail(work));
    } finally {
      thread.setContextClassLoader(loader);
      AskStages.use(executor);
    }
  }

  private void runOrFail(Runnable work) {
    try {
      work.run();
    } catch (Exception | LinkageError thrown) { // Scala declares none
      fail(thrown);
    }
  }

  /** Keeps code from having an effect while the stacks of an ended JVM unwind. */
  public void checkAlive() {
    Carrier.checkAlive();
  }

  /** Fails the run. */
  public void fail(Throwable thrown) {
    sentry.fail(Linkage.explained(thrown, spec.loader()));
  }

  /** Fails the run if a failed assertion is about to be swallowed. */
  void reportAssertion(Throwable thrown) {
    AssertionError assertion = Guard.assertionIn(thrown);
    if (assertion != null) {
      sentry.fail(assertion);
    }
  }

  /** Starts the main thread, within a turn. */
  public void startMain(Runnable main) {
    Thread thread = new Thread(main, "main");
    thread.setDaemon(false);
    threads.start(thread);
  }

  /** Gives code of the test a thread, within a turn; its exception fails the run. */
  public void startDriver(Runnable code) {
    threads.unlimited().execute(() -> runOrFail(code));
  }

  /** Starts the shutdown hooks, and exits when they have ended and a further condition holds. */
  public void shutDown(BooleanSupplier isOver) {
    List<Thread> started = List.copyOf(hooks);
    started.forEach(threads::start);
    threads.when(
        () ->
            isOver.getAsBoolean()
                && started.stream()
                    .noneMatch(hook -> Objects.requireNonNull(threads.carrierOf(hook)).hasWork()),
        () -> timers.after(EXIT_NANOS, this::exit));
  }

  List<Thread> hooks() {
    return hooks;
  }

  /** Ends the JVM, outside its turns. */
  public void close() {
    hasExited = true;
    threads.close();
  }

  static void untilExit(Runnable work) {
    try {
      work.run();
    } catch (Exited expected) {
      // System.exit does not return
    }
  }

  /** Runs a task whose exception would only end a real thread. */
  void runAsThread(Runnable task) {
    try {
      task.run();
    } catch (Exception thrown) { // Scala declares none
      observer.logged(Level.ERROR, "thread", () -> "A task has failed.", thrown);
    }
  }

  /** Sends a request from within a turn; its outcome gets a turn of its own. */
  public void request(
      Address to,
      Function<ReplyTo, ? extends WireRequest> request,
      Duration timeout,
      Consumer<Outcome> then) {
    checkAlive();
    sentry.checkTurn("network");
    openRequests++;
    env.request(
        to,
        request,
        timeout,
        outcome ->
            new Step(
                () -> {
                  openRequests--;
                  turn(() -> then.accept(outcome));
                }));
  }

  /** Ends the JVM after the present step. */
  public void exit() {
    hasExited = true;
  }

  /** Unwinds the stack after an exit. Scala's and Pekko's handlers let it pass. */
  static final class Exited extends VirtualMachineError {}

  /** The value that this JVM has for a key, in place of a static field. */
  @SuppressWarnings("unchecked") // a key has one type
  public <T> T local(Object key, Supplier<T> initial) {
    Object value = locals.get(key);
    if (value == null) {
      value = initial.get();
      locals.put(key, value);
    }
    return (T) value;
  }

  /** Gives the JVM a part that classes which Pekko creates can find by its type. */
  public <T> void add(Class<T> type, T part) {
    locals.put(type, part);
  }

  public <T> T part(Class<T> type) {
    return type.cast(Objects.requireNonNull(locals.get(type), type.getName()));
  }

  @Override
  public Node node() {
    checkAlive();
    return part(Node.class);
  }

  public ExtendedActorSystem system() {
    return node().system();
  }

  public boolean hasSystem() {
    return node().hasSystem();
  }

  @Override
  public boolean isWholeJvm() {
    return true;
  }

  @Override
  public UnisolatedNodes.Node unisolated() {
    return unisolated;
  }

  @Override
  public void feeding(Object queue, String caller) {
    Differences.useQueue(queue, caller);
  }

  @Override
  public String advice(RealCall.Kind kind, String caller) {
    String cure =
        switch (kind) {
          case CLOCK -> "Use Instant.now() or System.nanoTime(), which follow the emulation";
          case RANDOM -> "Draw from a Random itself, which follows the seed";
          case THREAD -> "Use a dispatcher, a plain Thread, or execute and submit of a plain pool";
          case NETWORK, FILE ->
              "These nodes have no sockets or files, and need a stub; for a journal, snapshots or a lease, give the nodes a store";
          case BLOCKING -> WAITING_ADVICE;
        };
    return "%s. %s. If the call cannot affect the result, allow it with PekkoNodes.allowing(\"%s\"), or the key allow."
        .formatted(cure, UnisolatedNodes.ADVICE, caller);
  }

  public Env<Object> env() {
    return env;
  }

  public Sentry sentry() {
    return sentry;
  }

  /** Timers without Pekko's ticks, whose tasks run in a turn of the JVM. */
  public Timers timers() {
    return timers;
  }

  void spend(Cost cost, Runnable then) {
    cores.spend(cost, () -> turn(then));
  }

  boolean isRunning() {
    return !hasExited && !sentry.hasFailed();
  }

  @Override
  public Instant now() {
    checkAlive();
    return START.plusNanos(env.nowNanos());
  }

  @Override
  public long nanoTime() {
    checkAlive();
    return nanoOrigin + env.monotonicNanos();
  }

  @Override
  public Random random() {
    checkAlive();
    return random;
  }

  Spec spec() {
    return spec;
  }

  public Observer observer() {
    return observer;
  }

  Threads threads() {
    return threads;
  }

  Actors actors() {
    return node().actors();
  }

  Executor commonPool() {
    return commonPool;
  }
}
