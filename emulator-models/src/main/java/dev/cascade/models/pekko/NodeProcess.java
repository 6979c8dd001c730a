package dev.cascade.models.pekko;

import dev.cascade.models.heartbeat.Heartbeats;
import dev.cascade.models.pekko.adapter.Node;
import dev.cascade.models.pekko.jvm.Cores;
import dev.cascade.models.pekko.jvm.Jvm;
import dev.cascade.models.pekko.jvm.JvmLink;
import dev.cascade.models.pekko.link.Frames;
import dev.cascade.models.pekko.tcp.NodeNetwork;
import dev.cascade.node.Address;
import dev.cascade.node.Caption;
import dev.cascade.node.Disk;
import dev.cascade.node.Env;
import dev.cascade.node.ProcessSpec;
import dev.cascade.node.WireMessage;
import dev.cascade.node.WireRequest;
import dev.cascade.os.RestartOrder;
import dev.cascade.os.Step;
import dev.cascade.os.Timers;
import dev.cascade.os.tcp.Kernel;
import dev.cascade.os.tcp.Packet;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.apache.pekko.actor.CoordinatedShutdown;
import org.apache.pekko.actor.typed.PostStop;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.stream.SystemMaterializer;
import org.jspecify.annotations.Nullable;
import org.slf4j.event.Level;

/**
 * The process of an unisolated node: it starts JVMs one after the other, and passes signals to
 * them.
 */
final class NodeProcess implements NodeObserver.Lifecycle, Jvm.Observer {
  /** JVMs start at a random time within this, so that their timers have different phases. */
  private static final long SPREAD_NANOS = 1_000_000_000;

  /** A file that keeps a node down after it has left, also across reboots. */
  static final String HAS_LEFT = "pekko-node-has-left";

  private static final int CAUSES_MAX = 20;

  private interface Sigterm extends WireMessage {
    @Override
    default Caption caption() {
      return Caption.folded("SIGTERM");
    }
  }

  /** SIGTERM, for good. */
  record Leave() implements Sigterm {}

  record Restart(List<Address> next, long untilNanos) implements Sigterm, RestartOrder {}

  /** Runs code of the {@link Questions}. */
  record Question(int number) implements WireMessage {
    @Override
    public Caption caption() {
      return Caption.HIDDEN;
    }
  }

  private final Env<Object> env;
  private final Deployment deployment;
  private final Application application;
  private final Questions questions;
  private final PekkoConfig config;
  private final Kernel kernel;
  private final Cores cores;
  private final Timers timers;
  private @Nullable Jvm jvm;
  private @Nullable NodeObserver observer;
  private boolean isRestartOrdered;
  private boolean isTerminating;
  private Runnable whenReady = () -> {};
  private boolean willStart;

  private NodeProcess(
      Env<Object> env, Deployment deployment, Application application, Questions questions) {
    Heartbeats.charge(env, Object.class); // any turn may be a heartbeat's
    this.env = env;
    this.deployment = deployment;
    this.application = application;
    this.questions = questions;
    this.config = deployment.config();
    this.kernel =
        new Kernel(
            env, env.metrics().counter(NodeObserver.UNCONFIRMED, "node", env.host().name())::add);
    this.cores = new Cores(env);
    this.timers = new Timers(env);
  }

  static ProcessSpec<Object> spec(
      Deployment deployment, Application application, Questions questions) {
    return ProcessSpec.of(
        env -> {
          NodeProcess process = new NodeProcess(env, deployment, application, questions);
          process.startAfter(Duration.ZERO);
          return Behaviors.receive(
              (context, message) -> {
                process.handle(message);
                return Behaviors.same();
              },
              (context, signal) -> {
                if (!(signal instanceof PostStop)) {
                  return Behaviors.unhandled();
                }
                if (process.jvm != null) {
                  process.jvm.close();
                }
                return Behaviors.same();
              });
        });
  }

  private void handle(Object message) {

    if (message instanceof Step step) {
      step.work().run();
    } else if (message instanceof Packet packet) {
      kernel.arrived(packet);
    } else if (message instanceof Leave) {
      env.disk(Disk.Lifetime.MACHINE).write(HAS_LEFT, true);
      terminate();
    } else if (message instanceof Restart restart) {
      restart(restart);
    } else if (message instanceof Question question) {
      ask(question);

    } else if (message instanceof WireRequest request) {
      env.refuse(request, "closed");
    } else if (observer == null || !observer.handle(message)) {
      env.dropped(message, "closed");
    }
  }

  /** A question waits for a JVM that is about to start. */
  private void ask(Question question) {
    if (jvm != null && jvm.hasSystem()) {
      jvm.turn(() -> drive(questions.get(question.number())));
    } else if (willStart || jvm != null) {
      timers.after(SPREAD_NANOS, () -> ask(question));
    }
  }

  private void startAfter(Duration delay) {
    if (!willStart) {
      willStart = true;
      timers.after(delay.toNanos() + env.random("start").nextLong(SPREAD_NANOS), this::start);
    }
  }

  private void start() {
    willStart = false;
    if (hasLeft()) {
      env.withdraw();
      env.publish(MembershipView.Outsider.INSTANCE);
      return;
    }
    Jvm started =
        new Jvm(
            env, new Jvm.Spec(config.cores(), config.allow(), application.loader()), cores, this);
    observer = new NodeObserver(env, deployment, this);
    started.add(Frames.class, new Frames());
    started.add(
        Node.class, new Node(new JvmLink(started, deployment.specOf(env.host().name()), observer)));
    started.add(
        NodeNetwork.class, new NodeNetwork(kernel, env.random("tcp"), deployment.entries()));

    jvm = started;
    isTerminating = false;
    isRestartOrdered = false;
    started.turn(() -> started.startMain(() -> runMain(started, PekkoNode.current())));
  }

  /** A failure after a wait may follow from a fault, and ends only that thread. */
  private void runMain(Jvm running, PekkoNode node) {
    long begunNanos = env.monotonicNanos();
    try {
      application.main().start(node);
    } catch (Exception thrown) {
      if (running.hasSystem() && env.monotonicNanos() > begunNanos) {
        running.observer().logged(Level.ERROR, "main", () -> "The main thread has failed.", thrown);
      } else if (running.hasSystem()) {
        running.fail(
            new IllegalStateException(
                "The main thread has failed (%s). No actor runs until it waits or returns."
                    .formatted(
                        Stream.<Throwable>iterate(thrown, Objects::nonNull, Throwable::getCause)
                            .limit(CAUSES_MAX)
                            .reduce(thrown, (outer, inner) -> inner)),
                thrown));
      } else {
        running.fail(thrown);
      }
    }
  }

  private static void drive(Consumer<PekkoNode> driver) {
    Jvm.current().startDriver(() -> driver.accept(PekkoNode.current()));
  }

  private boolean hasLeft() {
    return env.disk(Disk.Lifetime.MACHINE).read(HAS_LEFT, Boolean.class).isPresent();
  }

  @Override
  public void booted() {
    SystemMaterializer.get(Jvm.current().system()).materializer(); // waits, which is safe only now
    Jvm.current().timers().after(0, () -> application.drivers().forEach(NodeProcess::drive));
  }

  @Override
  public void execute(Runnable task) {
    Objects.requireNonNull(jvm).timers().after(0, task);
  }

  @Override
  public void fail(RuntimeException cause) {
    Jvm.current().sentry().fail(cause);
  }

  @Override
  public boolean record(Supplier<String> line) {
    return !Jvm.current().sentry().hasFailed();
  }

  @Override
  public void logged(Level level, String logger, Supplier<String> text, @Nullable Throwable cause) {
    Objects.requireNonNull(observer).logged(level.name(), logger, text, cause);
  }

  private void restart(Restart order) {
    if (env.monotonicNanos() > order.untilNanos()) {
      return;
    }
    isRestartOrdered = true;
    whenReady = () -> order.passOn(env, Restart::new);
    if (hasLeft()) {
      whenReady.run();
    } else if (jvm == null) {
      startAfter(config.restartAfter());
    } else {
      terminate();
    }
  }

  /** SIGTERM runs the JVM's shutdown hooks, and SIGKILL follows. */
  private void terminate() {
    Jvm running = jvm;
    if (running == null || isTerminating) {
      return;
    }
    isTerminating = true;
    running.turn(
        () -> {
          running.timers().after(config.grace().toNanos(), running::exit);
          if (running.node().shutsDownByHook()
              && running.hasSystem()
              && !running.system().whenTerminated().isCompleted()) {
            running.shutDown(
                CoordinatedShutdown.get(running.system()).run(CoordinatedShutdown.jvmExitReason())
                    ::isCompleted);
          } else {
            running.shutDown(() -> true);
          }
        });
  }

  @Override
  public void ready() {
    if (!isTerminating) {
      whenReady.run();
      whenReady = () -> {};
    }
  }

  @Override
  public void exitCalled() {
    timers.after(0, this::terminate);
  }

  @Override
  public void exited() {
    jvm = null;
    Objects.requireNonNull(observer).exited();
    kernel.closeAll();
    if (hasLeft()) {
      env.publish(MembershipView.Outsider.INSTANCE);
    }
    if (isRestartOrdered || config.restarts()) {
      startAfter(config.restartAfter());
    }
  }
}
