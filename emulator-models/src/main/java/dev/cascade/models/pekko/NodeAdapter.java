package dev.cascade.models.pekko;

import dev.cascade.engine.CannotEmulateException;
import dev.cascade.jvm.classes.Adapter;
import dev.cascade.jvm.disk.ProcessFiles;
import dev.cascade.jvm.driver.ProgramException;
import dev.cascade.jvm.hook.LibraryHooks;
import dev.cascade.jvm.net.ProcessSockets;
import dev.cascade.jvm.process.GuestJvm;
import dev.cascade.models.heartbeat.Heartbeats;
import dev.cascade.models.jvm.AdaptedProgram;
import dev.cascade.models.jvm.ProgramAdapter;
import dev.cascade.models.pekko.adapter.StoreHooks;
import dev.cascade.models.pekko.adapter.SystemHooks;
import dev.cascade.models.pekko.link.ProgramLink;
import dev.cascade.models.program.Supervisor;
import dev.cascade.node.Disk;
import dev.cascade.node.Env;
import dev.cascade.os.Timers;
import dev.cascade.os.net.HostNetwork;
import java.util.List;
import java.util.Objects;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Makes the JVM programs of one host Pekko nodes. */
final class NodeAdapter implements ProgramAdapter {
  static final LibraryHooks HOOKS = new LibraryHooks(List.of(SystemHooks.class, StoreHooks.class));

  private static final Adapter CLASSES =
      new Adapter(
          AdaptedProgram.codeOfCascade(),
          Pattern.compile(
              "dev/cascade/models/pekko/(adapter/|store/plugin/|(PekkoNode|RunningNode|NodeMain)\\b).*"),
          NodeMain.class,
          HOOKS);

  /** Pekko's reasons for an end that is no failure of the node. */
  private static final List<String> REMOVALS = List.of("ClusterDowning", "ClusterLeaving");

  /** A file that keeps a node down after it has left, also across reboots. */
  private static final String HAS_LEFT = "pekko-node-has-left";

  private final Supervisor supervisor;
  private final Env<Object> env;
  private final Deployment deployment;
  private final Timers timers;
  private @Nullable GuestJvm jvm;
  private @Nullable NodeObserver observer;
  private boolean isFirstStart;
  private boolean hasSystem;
  private boolean isRemoved;
  private boolean isUp;

  NodeAdapter(Supervisor supervisor, Deployment deployment) {
    this.supervisor = supervisor;
    this.env = supervisor.env();
    this.deployment = deployment;
    this.timers = new Timers(env);
    this.isFirstStart = env.monotonicNanos() == 0;
    Heartbeats.charge(env, Object.class); // any turn may be a heartbeat's
  }

  @Override
  public Adapter classes() {
    return CLASSES;
  }

  @Override
  public boolean hasCosts() {
    return !deployment.config().actors().isEmpty();
  }

  @Override
  public void launched(GuestJvm started, ClassLoader test) {
    ApplicationConfig application = Objects.requireNonNull(deployment.config().application());
    jvm = started;
    observer = new NodeObserver(env, deployment, this);
    hasSystem = false;
    isRemoved = false;
    isUp = false;
    ProgramLink link =
        new ProgramLink(
            started,
            deployment.specOf(env.host().name()),
            new ProgramLink.Start(
                application.guardian(),
                application.onStart(),
                application.overrides(),
                isFirstStart),
            observer,
            test);
    isFirstStart = false;
    started.add(link);
    if (!NodeProgram.isIsolated(deployment.config())) {
      started.part(ProcessFiles.class).showRealFiles();
    }
    started.part(ProcessSockets.class).decodeWith(link.frames()::decoder);
    HostNetwork.countUnconfirmed(
        env, env.metrics().counter(NodeObserver.UNCONFIRMED, "node", env.host().name()));
    supervisor.awaitsBoot("It has created no ActorSystem.");
  }

  @Override
  public boolean handle(Object message) {
    if (message instanceof NodeActions.Leave) {
      env.disk(Disk.Lifetime.MACHINE).write(HAS_LEFT, true);
      supervisor.terminate();
      return true;
    }
    return observer != null && observer.handle(message);
  }

  @Override
  public void swallowed(Throwable assertion) {
    ProgramException copy = ProgramException.copyOf(assertion);
    Objects.requireNonNull(jvm).fail(new AssertionError(copy.withPlace(), copy));
  }

  @Override
  public void serves() {
    Objects.requireNonNull(jvm).part(ProgramLink.class).tasks().release();
  }

  @Override
  public void withdrawn() {
    Objects.requireNonNull(observer).publishAgain();
  }

  @Override
  public boolean isReady() {
    return isUp;
  }

  @Override
  public boolean exited(int status) {
    if (status == 0 && !hasSystem) {
      throw supervisor.refusal("The node has no ActorSystem. Its main method must create one.");
    }
    timers.cancelAll();
    Objects.requireNonNull(observer).exited();
    jvm = null;
    return isRemoved || status == 0;
  }

  @Override
  public boolean restarts() {
    return deployment.config().restarts();
  }

  @Override
  public boolean staysDown() {
    return env.disk(Disk.Lifetime.MACHINE).read(HAS_LEFT, Boolean.class).isPresent();
  }

  @Override
  public void retired() {
    if (staysDown()) {
      env.publish(MembershipView.Outsider.INSTANCE);
    }
  }

  void booted() {
    hasSystem = true;
    supervisor.booted();
  }

  /** The node is Up, or has started without a cluster. */
  void ready() {
    isUp = true;
    supervisor.passOrderOn();
  }

  /** Its ActorSystem has ended. */
  void exitCalled() {
    String reason = Objects.requireNonNull(observer).exitReason();
    isRemoved = REMOVALS.contains(reason);
    if (!isRemoved) {
      supervisor.gaveUp("Its ActorSystem has ended (%s).".formatted(reason));
    }
    if (!reason.equals("JvmExit")) {
      timers.after(0, supervisor::terminate);
    }
  }

  /** Runs the adapter's code in the JVM. */
  void execute(Runnable task) {
    Objects.requireNonNull(jvm).part(ProgramLink.class).execute(task);
  }

  /** Ends the run without a verdict. */
  void fail(RuntimeException cause) {
    Objects.requireNonNull(jvm).fail(new CannotEmulateException(cause));
  }

  void log(String text) {
    text.lines().forEach(supervisor::printed);
  }
}
