package dev.cascade.models.jvm;

import dev.cascade.engine.LowLevel;
import dev.cascade.engine.check.LastCheck;
import dev.cascade.engine.check.Mishap;
import dev.cascade.engine.check.ProgramLife;
import dev.cascade.jvm.Installation;
import dev.cascade.jvm.Launcher;
import dev.cascade.jvm.classes.ClassPath;
import dev.cascade.jvm.classes.Loaders;
import dev.cascade.jvm.decode.Decoder;
import dev.cascade.jvm.disk.ProcessFiles;
import dev.cascade.jvm.driver.DriverCalls;
import dev.cascade.jvm.driver.ProgramException;
import dev.cascade.jvm.driver.ProgramInspector;
import dev.cascade.jvm.jdk.MissingLibraries;
import dev.cascade.jvm.net.ProcessSockets;
import dev.cascade.jvm.process.Causes;
import dev.cascade.jvm.process.GuestJvm;
import dev.cascade.jvm.process.GuestThread;
import dev.cascade.jvm.process.Launch;
import dev.cascade.jvm.process.Threads;
import dev.cascade.models.discovery.ProgramStart;
import dev.cascade.node.Disk;
import dev.cascade.node.Env;
import dev.cascade.node.ProcessSpec;
import dev.cascade.node.WireRequest;
import dev.cascade.os.RestartOrder;
import dev.cascade.os.Step;
import dev.cascade.os.Timers;
import dev.cascade.os.decode.Decoders;
import dev.cascade.random.DurationText;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.function.Predicate;
import org.apache.pekko.actor.typed.PostStop;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.jspecify.annotations.Nullable;

/** The actor around a host's JVMs: it starts one after the other, and passes signals to them. */
final class JvmProcess implements GuestJvm.Observer, ProgramAdapter.Host {
  /** JVMs start at a random time within this, so that their timers have different phases. */
  static final long SPREAD_NANOS = 1_000_000_000;

  /** The default of readyAfter without a sign; a guess at an election and a short catch-up. */
  private static final Duration CATCH_UP = Duration.ofSeconds(5);

  /** The status after SIGKILL, as a shell reports it. */
  private static final int KILLED = 137;

  /** Marks that outlast a reboot, and that the program does not see. */
  private static final String IS_SET_UP = "jvm-is-set-up";

  private static final String IS_UPGRADED = "jvm-is-upgraded";

  /** The state of a host that counts as recovered. */
  record Ready() {}

  /** A program passes these in order, but may skip some. Each exit leads to WAITING or DONE. */
  private enum Phase {
    /** A start is planned. */
    WAITING,
    /** The set-up runs. */
    SETTING_UP,
    /** The program runs, but has not given its sign of readiness. */
    STARTING,
    /** It has, but readyAfter has not passed. */
    CATCHING_UP,
    /** It counts as recovered. */
    READY,
    /** It has had SIGTERM. */
    TERMINATING,
    /** It has ended by itself without an error, or is a last check that has failed. */
    DONE
  }

  private final Env<Object> env;
  private final JvmConfig config;
  private final JvmModel model;
  private final JvmReports reports;
  private final JvmCosts costs;
  private final ProgramLife life;
  private final Timers timers;
  private final StartOrder startOrder;
  private final boolean isFirstBoot;

  /** Without a sign, only its exit then shows that it is ready. */
  private final boolean isAwaitedJob;

  private final ProgramAdapter adapter;
  private Phase phase = Phase.WAITING;
  private @Nullable Launcher launcher;
  private @Nullable RestartOrder order;

  private JvmProcess(
      Env<Object> env,
      JvmConfig config,
      JvmModel model,
      StartOrder.Place place,
      ProgramAdapter.Factory adapters) {
    this.env = env;
    this.config = config;
    this.model = model;
    this.reports = new JvmReports(env, model.lines());
    this.life = ((LowLevel) env).life();
    this.adapter = adapters.create(this);
    this.costs = new JvmCosts(env, config, adapter.hasCosts());
    this.timers = new Timers(env);
    this.startOrder = new StartOrder(env, timers, place.awaited());
    this.isAwaitedJob = place.isNamed() && config.readyAfter() == null;
    this.isFirstBoot = env.monotonicNanos() == 0;
  }

  static ProcessSpec<Object> spec(
      JvmConfig config, JvmModel model, StartOrder.Place place, ProgramAdapter.Factory adapter) {
    return ProcessSpec.of(
        env -> {
          JvmProcess process = new JvmProcess(env, config, model, place, adapter);
          process.boot();
          return Behaviors.receive(
              (context, message) -> {
                process.handle(message);
                return Behaviors.same();
              },
              (context, signal) -> {
                if (signal instanceof PostStop && process.launcher != null) {
                  process.launcher.jvm().kill();
                }
                return Behaviors.same();
              });
        });
  }

  private void boot() {
    ((LowLevel) env).checkJvmAtEnd(Installation.watchHooks());
    if (config.lastCheck()) {
      noteLastCheck("It has not ended. Maybe it hangs, or needs a longer progressWithin?");
      env.publish(new Ready());
      long delay = ((LowLevel) env).quietNanos() - env.monotonicNanos();
      if (delay >= 0) { // a second start would report effects again
        timers.after(delay, this::start);
      }
    } else if (isFirstBoot || (life.awaitsFirstStart() && !config.extras().dependsOn().isEmpty())) {
      awaitSign();
      startOrder.await(
          life,
          () -> {
            life.mayStart(env.monotonicNanos());
            down("A JVM starts within a second. Maybe the run is too short?");
            startAfter(Duration.ZERO);
          });
    } else {
      startAfter(Duration.ZERO);
    }
  }

  private void noteLastCheck(@Nullable String problem) {
    env.publish(new LastCheck(env.host().name(), problem, false));
  }

  private void awaitSign() {
    JvmConfig.ReadyWhen sign = config.sign();
    if (sign != null) {
      life.awaitsSign(
          reports.withLastLines(
              (sign.port() == null
                      ? "It has not printed \"%s\".".formatted(sign.line())
                      : "It does not listen on port %d.".formatted(sign.port()))
                  + (life.wasReady()
                      ? ""
                      : " If it needs another program, name that in dependsOn.")));
    }
  }

  private void signGivenIf(Predicate<JvmConfig.ReadyWhen> test) {
    JvmConfig.ReadyWhen sign = config.sign();
    if (phase == Phase.STARTING && sign != null && test.test(sign)) {
      life.awaitsSign(() -> "Its readyAfter has not passed.");
      catchUp(Duration.ZERO);
    }
  }

  private void catchUpWithoutSign() {
    if (isAwaitedJob && !life.wasReady()) {
      phase = Phase.CATCHING_UP;
      life.awaitsSign(
          reports.withLastLines(
              "Another program depends on it, and it has not exited. If it is no job, give it a sign of readiness or a readyAfter."));
    } else {
      catchUp(CATCH_UP);
    }
  }

  private void catchUp(Duration byDefault) {
    phase = Phase.CATCHING_UP;
    timers.after(
        Objects.requireNonNullElse(config.readyAfter(), byDefault).toNanos(), this::becomeReady);
  }

  private void becomeReady() {
    JvmConfig.ReadyWhen sign = config.sign();
    if (sign != null) {
      reports.note("is ready");
      if (sign.infrastructure() && !life.wasReady()) {
        Objects.requireNonNull(launcher).jvm().part(ProcessFiles.class).syncAll();
      }
    }
    life.ready();
    adapter.serves();
    recovered(Phase.READY);
  }

  private void handle(Object message) {
    if (message instanceof Step step) {
      step.work().run();
    } else if (message instanceof StartOrder.Probe probe) {
      startOrder.handle(probe, life);
    } else if (message instanceof ProgramStart.Probe probe) {
      env.send(
          probe.from(), new ProgramStart.Probe(env.self(), isFirstBoot && life.isStartingUp()));
    } else if (message instanceof RestartOrder restart) {
      restart(restart);
    } else if (message instanceof WireRequest request) {
      env.refuse(request, "closed");
    } else if (!adapter.handle(message)) {
      env.dropped(message, "closed");
    }
  }

  private void startAfter(Duration delay) {
    phase = Phase.WAITING;
    timers.after(delay.toNanos() + env.random("start").nextLong(SPREAD_NANOS), this::start);
  }

  private void start() {
    List<String> setUp = config.setUp();
    if (adapter.staysDown()) {
      retire();
    } else if (setUp.isEmpty() || has(IS_SET_UP)) {
      phase = Phase.STARTING;
      life.started(env.monotonicNanos());
      reports.started(config.main(), has(IS_UPGRADED));
      launch(config.main(), config.arguments(), has(IS_UPGRADED));
      awaitSign();
      if (config.sign() == null && adapter.classes() == null) {
        catchUpWithoutSign();
      }
    } else {
      phase = Phase.SETTING_UP;
      reports.note("starts its set-up");
      ((LowLevel) env).storage().erase(); // a fault may have cut an earlier one short
      down("Its set-up has not ended.");
      launch(setUp.get(0), setUp.subList(1, setUp.size()), false);
    }
  }

  private void launch(String main, List<String> arguments, boolean isUpgraded) {
    JavaOptions options = new JavaOptions(config);
    Launch launch =
        new Launch(
            main,
            arguments.stream().map(this::filled).toList(),
            filled(options.properties()),
            filled(config.environment()),
            options.opens(),
            config.cores());
    ClassPath path = model.jars().open(config, isUpgraded);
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
                phase == Phase.SETTING_UP ? null : adapter.classes()),
            this);

    GuestJvm jvm = launcher.jvm();
    jvm.part(ProcessSockets.class)
        .onListen(port -> signGivenIf(sign -> Objects.equals(sign.port(), port)));
    for (String name : config.decoders()) {
      Class<? extends Decoder> type = Decoders.load(name, model.test());
      jvm.part(ProcessSockets.class).decodeWith(() -> Decoders.create(type));
    }
    costs.applyTo(jvm);
    jvm.add(new UncollectedErrors(jvm, life));
    life.runsAs(new ProgramInspector(jvm));
    jvm.onEnd(() -> life.runsAs(null));
    jvm.add(new DriverCalls(env, model.test(), this::withdraw));
    if (phase != Phase.SETTING_UP) {
      adapter.launched(jvm, model.test());
    }
    try {
      jvm.part(ProcessFiles.class).install(filled(config.files()));
    } catch (IllegalArgumentException wrong) {
      throw refusal(String.valueOf(wrong.getMessage()));
    }
  }

  private boolean has(String mark) {
    return env.disk(Disk.Lifetime.MACHINE).read(mark, Boolean.class).isPresent();
  }

  static int numberOf(String host) {
    return Integer.parseInt(host.substring(host.lastIndexOf('-') + 1));
  }

  private String filled(String text) {
    String host = env.host().name();
    return text.replace("{host}", host).replace("{number}", String.valueOf(numberOf(host)));
  }

  private Map<String, String> filled(Map<String, String> texts) {
    Map<String, String> all = new TreeMap<>();
    texts.forEach((key, text) -> all.put(filled(key), filled(text)));
    return all;
  }

  private void recovered(Phase next) {
    phase = next;
    publishReady();
    passOrderOn();
  }

  @Override
  public void passOrderOn() {
    if (order != null && (phase == Phase.DONE || (phase == Phase.READY && adapter.isReady()))) {
      order.passOn(env, RestartAction.Restart::new);
      order = null;
    }
  }

  /** The program stays down on purpose, so nothing waits for it. */
  private void retire() {
    if (life.wasReady() || adapter.staysDown()) {
      life.started(env.monotonicNanos());
      life.ready();
    }
    adapter.retired();
    recovered(Phase.DONE);
  }

  @Override
  public Env<Object> env() {
    return env;
  }

  @Override
  public void awaitsBoot(String words) {
    if (config.sign() == null) {
      life.awaitsSign(reports.withLastLines(words));
    }
  }

  @Override
  public void booted() {
    if (config.sign() == null && phase == Phase.STARTING) {
      catchUp(Duration.ZERO);
    }
  }

  private void withdraw() {
    env.withdraw();
    adapter.withdrawn();
    if (phase == Phase.READY) {
      publishReady();
    }
  }

  /** An adapter's model has its own states for that. */
  private void publishReady() {
    if (adapter.classes() == null) {
      env.publish(new Ready());
    }
  }

  private void restart(RestartOrder given) {
    if (env.monotonicNanos() > given.untilNanos() || config.lastCheck()) {
      return;
    }
    order = given;
    if (!config.upgradeTo().isEmpty()) {
      env.disk(Disk.Lifetime.MACHINE).write(IS_UPGRADED, true);
    }
    if (phase == Phase.DONE && adapter.staysDown()) {
      passOrderOn();
    } else if (phase == Phase.DONE) {
      env.withdraw();
      startAfter(config.restartAfter());
    } else {
      terminate();
    }
  }

  @Override
  public void terminate() {
    if (phase != Phase.STARTING && phase != Phase.CATCHING_UP && phase != Phase.READY) {
      return;
    }
    Launcher running = Objects.requireNonNull(launcher);
    phase = Phase.TERMINATING;
    reports.note("gets SIGTERM");
    timers.cancelAll();
    timers.after(
        config.grace().toNanos(),
        () -> {
          reports.mishap(
              Mishap.Kind.HUNG_SHUTDOWN,
              "It still ran %s after SIGTERM.".formatted(DurationText.format(config.grace())));
          running.jvm().kill();
          exited(KILLED);
        });
    running.terminate();
  }

  @Override
  public void gaveUp(String reason) {
    if (phase != Phase.TERMINATING) {
      down(reason);
    }
  }

  private void down(String reason) {
    life.down(env.monotonicNanos(), true, reports.withLastLines(reason));
  }

  @Override
  public void printed(String line) {
    reports.printed(line);
    signGivenIf(sign -> sign.line() != null && line.contains(sign.line()));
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
    reports.threadFailed(name, thrown.getClass());
    ProgramException assertion = copy.find(AssertionError.class).orElse(null);
    LinkageError unlinked = jvm.part(MissingLibraries.class).errorIn(thrown);
    if (unlinked != null) {
      jvm.fail(refusal(jvm.part(MissingLibraries.class).describe(unlinked)));
    } else if (assertion != null) {
      String words = "The thread \"%s\" threw %s".formatted(name, assertion.withPlace());
      if (config.lastCheck()) {
        failLastCheck(words);
      } else {
        jvm.fail(new AssertionError(words, copy));
      }
    } else if (copy.find(NoClassDefFoundError.class).isPresent()
        && copy.find(ClassNotFoundException.class).isPresent()) {
      jvm.fail(
          refusal(
              "The program lacks a class. Maybe a jar is missing?\n"
                  + copy.find(NoClassDefFoundError.class).get().withPlace()));
    } else if (phase == Phase.TERMINATING) {
      return; // its hooks may close what other threads still use
    } else if (config.lastCheck()) {
      phase = Phase.DONE;
      timers.cancelAll();
      noteLastCheck("Its thread \"%s\" threw %s".formatted(name, copy.withPlace()));
    } else if (jvm.part(DriverCalls.class).isDriver(thread, copy, Driver.class)) {
      jvm.fail(
          copy.explained(
              reports
                  .withLastLines(
                      "The driver's thread \"%s\" threw %s".formatted(name, copy.withPlace()))
                  .get()));
    } else if (Threads.idOf(thread.thread()) == Threads.FIRST_ID) {
      down("Its main thread threw " + copy.withPlace());
    }
    Throwable root = Objects.requireNonNull(Causes.innermost(thrown, Throwable.class));
    reports.threadDied(root.getClass(), "\"%s\" threw %s".formatted(name, copy));
  }

  private void failLastCheck(String words) {
    phase = Phase.DONE;
    timers.cancelAll();
    env.publish(new LastCheck(env.host().name(), words, true));
  }

  @Override
  public RuntimeException refusal(String reason) {
    return GuestJvm.refusal(reports.withLastLines(reason).get(), List.of());
  }

  @Override
  public void exited(int status) {
    GuestJvm ended = Objects.requireNonNull(launcher).jvm();
    launcher = null;
    timers.cancelAll();
    if (phase != Phase.TERMINATING) {
      ended.part(UncollectedErrors.class).expire();
    }
    if (phase == Phase.SETTING_UP) {
      ended.part(ProcessFiles.class).syncAll();
      finishSetUp(status);
      return;
    }
    boolean isPlanned = adapter.exited(status) || phase == Phase.TERMINATING;
    boolean hasFailed = status != 0 && !isPlanned;
    reports.exited(status, hasFailed);
    if (config.lastCheck()) { // its states stay, for the invariants at the end
      ended.part(UncollectedErrors.class).takeAssertion().ifPresent(this::failLastCheck);
      if (phase != Phase.DONE) {
        noteLastCheck(
            hasFailed
                ? reports.withLastLines("It exited with status %d.".formatted(status)).get()
                : null);
      }
      return;
    } else if (phase == Phase.CATCHING_UP && !hasFailed) { // a job, such as a migration
      life.ready();
    }
    env.withdraw();
    if (hasFailed) {
      reports.mishap(Mishap.Kind.EXIT, "Its status was %d.".formatted(status));
      down(
          "It exited with status %d at %s."
              .formatted(status, DurationText.instant(Duration.ofNanos(env.monotonicNanos()))));
    }
    if (adapter.staysDown() || (order == null && !adapter.restarts())) {
      retire();
    } else if (hasFailed || isPlanned) {
      startAfter(config.restartAfter());
    } else {
      if (ended.part(ProcessSockets.class).isServer() && !env.isEnding()) {
        reports.mishap(Mishap.Kind.EXIT, "Its status was 0, but it had opened a port.");
        life.down(
            env.monotonicNanos(),
            false,
            reports.withLastLines(
                "It had opened a port, but exited with status 0, which no start follows."));
      }
      recovered(Phase.DONE);
    }
  }

  private void finishSetUp(int status) {
    if (status != 0) {
      throw refusal(
          "The set-up (%s) exited with status %d. Maybe check its arguments and files?"
              .formatted(config.setUp().get(0), status));
    }
    env.disk(Disk.Lifetime.MACHINE).write(IS_SET_UP, true);
    phase = Phase.WAITING;
    timers.after(0, this::start);
  }
}
