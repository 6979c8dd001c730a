package dev.cascade.models.jvm;

import dev.cascade.engine.LowLevel;
import dev.cascade.engine.check.Mishap;
import dev.cascade.engine.check.ProgramLife;
import dev.cascade.engine.dump.ThreadMetrics;
import dev.cascade.jvm.Installation;
import dev.cascade.jvm.Launcher;
import dev.cascade.jvm.classes.ClassPath;
import dev.cascade.jvm.classes.Loaders;
import dev.cascade.jvm.decode.Decoder;
import dev.cascade.jvm.disk.ProcessFiles;
import dev.cascade.jvm.driver.DriverCalls;
import dev.cascade.jvm.driver.ProgramException;
import dev.cascade.jvm.driver.ProgramInspector;
import dev.cascade.jvm.driver.ThreadSampler;
import dev.cascade.jvm.jdk.ExceptionHooks;
import dev.cascade.jvm.jdk.MissingLibraries;
import dev.cascade.jvm.net.ProcessSockets;
import dev.cascade.jvm.process.Causes;
import dev.cascade.jvm.process.GuestJvm;
import dev.cascade.jvm.process.GuestThread;
import dev.cascade.jvm.process.Launch;
import dev.cascade.jvm.process.Stacks;
import dev.cascade.jvm.process.Threads;
import dev.cascade.models.program.Guest;
import dev.cascade.models.program.LifecycleRules;
import dev.cascade.models.program.Placeholders;
import dev.cascade.models.program.ProgramKind;
import dev.cascade.models.program.Supervisor;
import dev.cascade.node.Disk;
import dev.cascade.node.Env;
import dev.cascade.node.EventInfo;
import dev.cascade.node.Holder;
import dev.cascade.node.MetricInfo;
import dev.cascade.node.Metrics;
import dev.cascade.os.decode.Decoders;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Runs a host's JVMs for their supervisor, and judges the exceptions of their threads. */
final class JvmProcess implements Guest, GuestJvm.Observer {
  static final ProgramKind KIND = new ProgramKind("jvm", "A JVM");

  private static final MetricInfo UNCAUGHT =
      MetricInfo.counter("jvm_uncaught_total", "Threads that ended with an exception.", "node");

  private static final EventInfo THREAD_FAILED =
      new EventInfo(
          "thread-failed", List.of("thread", "exception"), "A thread has ended with an exception.");

  static final List<MetricInfo> METRICS =
      Stream.of(KIND.metrics(), List.of(UNCAUGHT), HttpBridge.METRICS, ThreadMetrics.ALL)
          .flatMap(List::stream)
          .toList();

  static final List<EventInfo> EVENTS =
      Stream.concat(KIND.events().stream(), Stream.of(THREAD_FAILED)).toList();

  /** A mark that outlasts a reboot, and that the program does not see. */
  private static final String IS_UPGRADED = "jvm-is-upgraded";

  private static final Pattern STACK_FRAME = Pattern.compile("\t+(at |\\.{3})");

  private final Supervisor supervisor;
  private final Env<Object> env;
  private final JvmConfig config;
  private final JvmModel model;
  private final Metrics.Counter uncaught;
  private final ProgramLife life;
  private final ProgramAdapter adapter;
  private final JvmCosts costs;
  private final ThreadSampler threads;
  private @Nullable Launcher launcher;

  JvmProcess(
      Supervisor supervisor, JvmConfig config, JvmModel model, ProgramAdapter.Factory adapters) {
    this.supervisor = supervisor;
    this.env = supervisor.env();
    this.config = config;
    this.model = model;
    this.uncaught = env.metrics().counter(UNCAUGHT.name(), "node", supervisor.hostName());
    this.life = ((LowLevel) env).life();
    this.adapter = adapters.create(supervisor);
    this.costs = new JvmCosts(env, config, adapter.hasCosts());
    String node = ((LowLevel) env).programHost().entry();
    this.threads = new ThreadSampler(env, node, supervisor.hostName());
    if (supervisor.podAddress() != null) { // so that its container's CPU limit is sampled
      env.worksFor(new Holder(node, Holder.Kind.METHOD, "the program's costs"));
    }
    ((LowLevel) env).checkJvmAtEnd(Installation.watchHooks());
  }

  @Override
  public String name() {
    return config.main().substring(config.main().lastIndexOf('.') + 1);
  }

  @Override
  public Optional<String> setUp() {
    return config.setUp().stream().findFirst();
  }

  @Override
  public void launchSetUp() {
    List<String> setUp = config.setUp();
    start(setUp.get(0), setUp.subList(1, setUp.size()), true);
  }

  @Override
  public void launch() {
    start(config.main(), config.arguments(), false);
  }

  private void start(String main, List<String> arguments, boolean isSetUp) {
    JavaOptions options = new JavaOptions(config);
    Launch launch =
        new Launch(
            main,
            arguments.stream().map(this::filled).toList(),
            filled(options.properties()),
            filled(config.environment()),
            options.opens(),
            config.cores());
    ClassPath path = model.jars().open(config, !isSetUp && isUpgraded());
    boolean mayStall = ((LowLevel) env).mayBeStalled();
    launcher =
        new Launcher(
            env,
            launch,
            new Loaders(
                path,
                config.classes() == JvmConfig.Classes.SHARED,
                Driver.class,
                options.opens(),
                JvmCosts.methodsOf(config),
                mayStall,
                isSetUp ? null : adapter.classes()),
            Jars.appOf(config),
            this);

    GuestJvm jvm = launcher.jvm();
    jvm.onEnd(((LowLevel) env).onRunEnd(jvm::kill)); // a failed run stops no supervisor
    jvm.part(ProcessSockets.class).onListen(supervisor::listens);
    for (String name : config.decoders()) {
      Class<? extends Decoder> type = Decoders.load(name, model.test());
      jvm.part(ProcessSockets.class).decodeWith(() -> Decoders.create(type));
    }
    costs.applyTo(jvm);
    if (mayStall && !isSetUp) {
      jvm.allowStalls(type -> path.isOwn(type, main));
    }
    jvm.add(new UncollectedErrors(jvm, life));
    if (config.classes() != JvmConfig.Classes.SHARED) { // a search makes many runs, and reads none
      threads.watch(jvm);
    }
    life.runsAs(new ProgramInspector(jvm));
    jvm.onEnd(() -> life.runsAs(null));
    jvm.add(new DriverCalls(env, model.test(), supervisor::withdraw));
    if (!isSetUp) {
      adapter.launched(jvm, model.test());
    }
    try {
      jvm.part(ProcessFiles.class).install(Jars.appOf(config), filled(config.files()));
    } catch (IllegalArgumentException wrong) {
      throw supervisor.refusal(String.valueOf(wrong.getMessage()));
    }
  }

  static int numberOf(String host) {
    return Integer.parseInt(host.substring(host.lastIndexOf('-') + 1));
  }

  private String filled(String text) {
    String app = Objects.toString(Jars.appOf(config), null);
    return new Placeholders(supervisor.hostName(), supervisor.podAddress(), app).fill(text);
  }

  private Map<String, String> filled(Map<String, String> texts) {
    Map<String, String> all = new TreeMap<>();
    texts.forEach((key, text) -> all.put(filled(key), filled(text)));
    return all;
  }

  private GuestJvm jvm() {
    return Objects.requireNonNull(launcher).jvm();
  }

  @Override
  public void terminate() {
    Objects.requireNonNull(launcher).terminate();
  }

  @Override
  public void kill() {
    if (launcher != null) {
      launcher.jvm().kill();
    }
  }

  @Override
  public void syncFiles() {
    jvm().part(ProcessFiles.class).syncAll();
  }

  @Override
  public boolean handle(Object message) {
    return adapter.handle(message);
  }

  @Override
  public void upgrade() {
    if (!config.upgradeTo().isEmpty()) {
      env.disk(Disk.Lifetime.MACHINE).write(IS_UPGRADED, true);
    }
  }

  @Override
  public boolean isUpgraded() {
    return (supervisor.isInNewerPod() && !config.upgradeTo().isEmpty())
        || env.disk(Disk.Lifetime.MACHINE).read(IS_UPGRADED, Boolean.class).isPresent();
  }

  /** Frames would hide their cause. */
  @Override
  public boolean isNoise(String line) {
    return STACK_FRAME.matcher(line).lookingAt();
  }

  @Override
  public String activity() {
    if (launcher == null || launcher.jvm().isDead()) {
      return "";
    }
    List<Integer> ports = jvm().part(ProcessSockets.class).openPorts();
    return (ports.isEmpty() ? "" : "\nIts open ports: " + ports)
        + Stacks.of(
            jvm().threads().all().stream()
                .filter(one -> Threads.idOf(one.thread()) == Threads.FIRST_ID)
                .toList());
  }

  @Override
  public Optional<String> takeAssertion() {
    return jvm().part(UncollectedErrors.class).takeAssertion();
  }

  @Override
  public LifecycleRules rules() {
    return adapter;
  }

  @Override
  public void printed(String line) {
    supervisor.printed(line);
  }

  @Override
  public void swallowed(Throwable error) {
    if (error instanceof AssertionError) {
      adapter.swallowed(error);
    }
    GuestJvm.current().part(UncollectedErrors.class).add(error);
  }

  @Override
  public void caught(AssertionError error, boolean takesAnyError) {
    GuestJvm.current().part(UncollectedErrors.class).noteHandler(error, takesAnyError);
  }

  @Override
  public void collected(Throwable error) {
    GuestJvm.current().part(UncollectedErrors.class).remove(error);
  }

  @Override
  public void uncaught(GuestThread thread, Throwable thrown) {
    ProgramException copy = ProgramException.copyOf(thrown);
    String name = thread.thread().getName();
    GuestJvm jvm = thread.jvm();
    uncaught.increment();
    env.event(THREAD_FAILED.name(), "thread", name, "exception", thrown.getClass().getName());
    ProgramException assertion = copy.find(AssertionError.class).orElse(null);
    LinkageError unlinked = jvm.part(MissingLibraries.class).errorIn(thrown);
    if (unlinked != null) {
      jvm.fail(supervisor.refusal(jvm.part(MissingLibraries.class).describe(unlinked)));
    } else if (assertion != null) {
      String words = "The thread \"%s\" threw %s".formatted(name, assertion.withPlace());
      if (config.lastCheck()) {
        supervisor.failLastCheck(words, true);
      } else {
        jvm.fail(new AssertionError(words, copy));
      }
    } else if (copy.find(NoClassDefFoundError.class).isPresent()
        && copy.find(ClassNotFoundException.class).isPresent()) {
      jvm.fail(
          supervisor.refusal(
              "The program lacks a class. Maybe a jar is missing?\n"
                  + copy.find(NoClassDefFoundError.class).get().withPlace()));
    } else if (supervisor.isTerminating()) {
      return; // its hooks may close what other threads still use
    } else if (config.lastCheck()) {
      supervisor.failLastCheck(
          "Its thread \"%s\" threw %s".formatted(name, copy.withPlace()), false);
    } else if (jvm.part(DriverCalls.class).isDriver(thread, copy, Driver.class)) {
      jvm.fail(
          copy.explained(
              supervisor.withOutput(
                  "The driver's thread \"%s\" threw %s".formatted(name, copy.withPlace()))));
    } else if (Threads.idOf(thread.thread()) == Threads.FIRST_ID) {
      supervisor.gaveUp("Its main thread threw " + copy.withPlace());
    }
    Throwable root = Objects.requireNonNull(Causes.innermost(thrown, Throwable.class));
    Throwable copiedRoot = Objects.requireNonNull(Causes.innermost(copy, Throwable.class));
    life.threadDied(
        jvm.nowNanos(), name, ExceptionHooks.rootOf(root, List.of(copiedRoot.getStackTrace())));
    supervisor.mishap(
        Mishap.Kind.DEAD_THREAD, root.getClass(), "\"%s\" threw %s".formatted(name, copy));
  }

  /** A pool ends and replaces its threads as it needs them. */
  @Override
  public void ended(GuestThread thread) {
    if (!thread.hasWorker()) {
      life.threadEnded(thread.begunNanos(), env.monotonicNanos(), thread.name());
    }
  }

  @Override
  public void exited(int status) {
    if (!supervisor.isTerminating()) {
      jvm().part(UncollectedErrors.class).expire();
    }
    try {
      supervisor.exited(status); // it may still ask for this JVM's files and assertions
    } finally {
      launcher = null;
    }
  }
}
