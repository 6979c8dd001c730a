package dev.cascade.models.pekko;

import com.typesafe.config.Config;
import dev.cascade.jvm.os.RestartOrder;
import dev.cascade.jvm.os.Step;
import dev.cascade.jvm.os.Timers;
import dev.cascade.jvm.tcp.Kernel;
import dev.cascade.jvm.tcp.Packet;
import dev.cascade.models.heartbeat.Heartbeats;
import dev.cascade.models.pekko.jvm.Cores;
import dev.cascade.models.pekko.jvm.Jvm;
import dev.cascade.models.pekko.store.StoreSettings;
import dev.cascade.models.pekko.tcp.TcpManager;
import dev.cascade.node.Address;
import dev.cascade.node.Caption;
import dev.cascade.node.Disk;
import dev.cascade.node.Env;
import dev.cascade.node.ProcessSpec;
import dev.cascade.node.WireMessage;
import dev.cascade.node.WireRequest;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.apache.pekko.actor.CoordinatedShutdown;
import org.apache.pekko.actor.typed.PostStop;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.jspecify.annotations.Nullable;
import org.slf4j.event.Level;

/** The process of a node's host: it starts JVMs one after the other, and passes signals to them. */
final class NodeProcess implements NodeObserver.Lifecycle {
  /** JVMs start at a random time within this, so that their timers have different phases. */
  private static final long SPREAD_NANOS = 1_000_000_000;

  /** A file that keeps a node down after it has left, also across reboots. */
  private static final String HAS_LEFT = "pekko-node-has-left";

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
  private final PekkoConfig config;
  private final Kernel kernel;
  private final Cores cores;
  private final Timers timers;
  private @Nullable Jvm jvm;
  private @Nullable Joining joining;
  private int seedNodes;
  private boolean shutsDownByHook;
  private boolean isRestartOrdered;
  private boolean isTerminating;
  private Runnable whenReady = () -> {};
  private boolean willStart;

  private NodeProcess(Env<Object> env, Deployment deployment) {
    Heartbeats.charge(env, Object.class); // any turn may be a heartbeat's
    this.env = env;
    this.deployment = deployment;
    this.config = deployment.config();
    this.kernel =
        new Kernel(
            env, env.metrics().counter(NodeObserver.UNCONFIRMED, "node", env.host().name())::add);
    this.cores = new Cores(env);
    this.timers = new Timers(env);
  }

  static ProcessSpec<Object> spec(Deployment deployment) {
    return ProcessSpec.of(
        env -> {
          NodeProcess process = new NodeProcess(env, deployment);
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
    Joining joiner = joining;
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
    } else if (jvm != null && joiner != null && message instanceof Joining.Probe probe) {
      jvm.turn(() -> joiner.answer(probe));
    } else if (jvm != null && joiner != null && message instanceof Joining.Probed answer) {
      jvm.turn(() -> joiner.learn(answer));
    } else if (message instanceof WireRequest request) {
      env.refuse(request, "closed");
    } else {
      env.dropped(message, "closed");
    }
  }

  /** A question waits for a JVM that is about to start. */
  private void ask(Question question) {
    if (jvm != null && jvm.hasSystem()) {
      jvm.turn(() -> drive(deployment.questions().get(question.number())));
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
    Application application = deployment.application();
    Jvm started =
        new Jvm(
            env,
            new Jvm.Spec(
                config.cores(),
                config.actors(),
                config.allow(),
                application.loader(),
                this::configure),
            cores,
            new NodeObserver(env, deployment, this));
    PekkoNode node = new RunningNode(started, deployment.cluster());
    started.add(Kernel.class, kernel);
    started.add(TcpManager.Nodes.class, deployment::node);
    started.add(PekkoConfig.class, config);
    started.add(PekkoNode.class, node);
    jvm = started;
    isTerminating = false;
    isRestartOrdered = false;
    started.turn(() -> started.startMain(() -> runMain(started, node)));
  }

  /** A failure after a wait may follow from a fault, and ends only that thread. */
  private void runMain(Jvm running, PekkoNode node) {
    long begunNanos = env.monotonicNanos();
    try {
      deployment.application().main().start(node);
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

  private Config configure(Config user) {
    shutsDownByHook =
        user.getBoolean("pekko.jvm-shutdown-hooks")
            && user.getBoolean("pekko.coordinated-shutdown.run-by-jvm-shutdown-hook");
    seedNodes = user.getStringList("pekko.cluster.seed-nodes").size();
    return StoreSettings.adapt(
        NodeSettings.adapt(user, env.host().name()), Jvm.current(), deployment.store());
  }

  @Override
  public void booted() {
    Jvm.current()
        .timers()
        .after(0, () -> deployment.application().drivers().forEach(NodeProcess::drive));
    if (Jvm.current().system().settings().HasCluster() && !config.ownJoining()) {
      joining = new Joining(Jvm.current(), deployment.founderAddresses(), seedNodes);
    }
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
          if (shutsDownByHook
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
    joining = null;
    kernel.closeAll();
    if (hasLeft()) {
      env.publish(MembershipView.Outsider.INSTANCE);
    }
    if (isRestartOrdered || config.restarts()) {
      startAfter(config.restartAfter());
    }
  }
}
