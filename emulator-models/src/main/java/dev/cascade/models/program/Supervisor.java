package dev.cascade.models.program;

import dev.cascade.engine.CannotEmulateException;
import dev.cascade.engine.LowLevel;
import dev.cascade.engine.check.LastCheck;
import dev.cascade.engine.check.Mishap;
import dev.cascade.engine.check.ProgramLife;
import dev.cascade.models.discovery.ProgramStart;
import dev.cascade.node.Address;
import dev.cascade.node.Disk;
import dev.cascade.node.Env;
import dev.cascade.node.HostInfo;
import dev.cascade.node.ProcessSpec;
import dev.cascade.node.Surroundings;
import dev.cascade.node.WireRequest;
import dev.cascade.node.World;
import dev.cascade.os.RestartOrder;
import dev.cascade.os.Step;
import dev.cascade.os.StopOrder;
import dev.cascade.os.Timers;
import dev.cascade.os.net.HostNetwork;
import dev.cascade.os.net.Ipv4;
import dev.cascade.random.DurationText;
import java.time.Duration;
import java.util.Objects;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;
import org.apache.pekko.actor.typed.PostStop;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.jspecify.annotations.Nullable;

/**
 * The actor around a host's program: it decides when the program starts, is ready and restarts, and
 * keeps its log. In a pod it stands for one start of a container, and leaves restarts to the
 * kubelet. A {@link Guest} runs it.
 */
public final class Supervisor {
  /** Programs start at a random time within this, so that their timers have different phases. */
  static final long SPREAD_NANOS = 1_000_000_000;

  /** The default of readyAfter without a sign; a guess at an election and a short catch-up. */
  private static final Duration CATCH_UP = Duration.ofSeconds(5);

  /** The same for an image that opens no port; a guess at an entrypoint that waits for others. */
  private static final Duration CATCH_UP_OF_IMAGE = Duration.ofSeconds(30);

  /** The time until a service routes to a ready pod; a guess at three periods of a probe. */
  private static final long ROUTING_NANOS = 30_000_000_000L;

  /** The status after SIGKILL, as a shell reports it. */
  private static final int KILLED = 137;

  /** The status after SIGTERM, of a program that has no handler for it yet. */
  private static final int TERMINATED = 143;

  /** The orders of a kubelet. */
  enum Signal {
    RELEASE,
    TERMINATE
  }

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
    /** It has had the stop signal. */
    TERMINATING,
    /** It has ended by itself without an error, or is a last check that has failed. */
    DONE
  }

  private final Env<Object> env;
  private final ProgramKind kind;
  private final Lifecycle config;
  private final ProgramReports reports;
  private final ProgramLife life;
  private final Timers timers;
  private final StartOrder startOrder;
  private final boolean isFirstBoot;

  /** Without a sign, only its exit then shows that it is ready. */
  private final boolean isAwaitedJob;

  private final Guest guest;
  private final LifecycleRules rules;
  private final RestartPolicy policy;

  /** Whether another program waits until it is ready. */
  private final boolean isNamed;

  private Phase phase = Phase.WAITING;
  private @Nullable RestartOrder order;

  /** The hook that follows the start of its container. */
  private @Nullable ExecRequest unstarted;

  /** Null on a host of its own. */
  private final @Nullable ContainerStart container;

  /** Whether its container waits for {@link Signal#RELEASE}. */
  private boolean isHeld;

  /** Whether its container has ended. */
  private boolean isOver;

  /** Whether it has had a {@link StopOrder}. */
  private boolean mustStop;

  /** Whether the present start has opened a port. */
  private boolean isServer;

  private Supervisor(
      Env<Object> env,
      ProgramKind kind,
      Lifecycle config,
      StartOrder.Place place,
      @Nullable Consumer<String> lines,
      @Nullable ContainerStart container,
      Guest.Factory guests) {
    this.env = env;
    this.container = container;
    this.kind = kind;
    this.config = config;
    this.reports = new ProgramReports(env, kind, lines);
    this.life = ((LowLevel) env).life();
    this.guest = guests.create(this);
    this.rules = guest.rules();
    this.policy = new RestartPolicy(config.ofImage());
    this.timers = new Timers(env);
    this.startOrder = new StartOrder(env, timers, place);
    this.isNamed = place.isNamed();
    this.isAwaitedJob =
        config.ofImage() != null
            ? config.ofImage().isJob()
            : container == null && place.isNamed() && config.readyAfter() == null;
    this.isFirstBoot = env.monotonicNanos() == 0;
    if (config.sign() != null && config.sign().infrastructure()) {
      life.markInfrastructure();
    }
  }

  /**
   * Returns the process for each host of an entry, which must start it under the entry's name.
   *
   * @param others null to wait for no other program
   * @param lines the user's consumer of printed lines
   */
  public static ProcessSpec<Object> spec(
      ProgramKind kind,
      String entry,
      Lifecycle config,
      @Nullable Surroundings others,
      @Nullable Consumer<String> lines,
      Guest.Factory guests) {
    StartOrder.Place place =
        others == null ? StartOrder.Place.ALONE : new Dependencies(entry, config, others).place();
    return spec(env -> new Supervisor(env, kind, config, place, lines, null, guests));
  }

  /** Returns the process for one start of a container. */
  public static ProcessSpec<Object> spec(
      ProgramKind kind, Lifecycle config, ContainerStart start, Guest.Factory guests) {
    return spec(
        env ->
            new Supervisor(
                env, kind, config, ProgramPods.placeOf(env, start.program()), null, start, guests));
  }

  private static ProcessSpec<Object> spec(Function<Env<Object>, Supervisor> supervisors) {
    return ProcessSpec.of(
        env -> {
          Supervisor supervisor = supervisors.apply(env);
          supervisor.boot();
          return Behaviors.receive(
              (context, message) -> {
                supervisor.handle(message);
                return supervisor.isOver ? Behaviors.stopped() : Behaviors.same();
              },
              (context, signal) -> {
                if (signal instanceof PostStop) {
                  supervisor.guest.kill();
                }
                return Behaviors.same();
              });
        });
  }

  /** Whether a host counts as recovered; the readiness of a model with supervised programs. */
  public static boolean isReady(HostInfo host, World world) {
    return world.byProcess(Ready.class).containsKey(Address.of(host.name(), host.entry()));
  }

  private void boot() {
    if (container != null) {
      bootIn(container);
    } else if (config.lastCheck()) {
      noteLastCheck("It has not ended. Maybe it hangs, or needs a longer progressWithin?");
      env.publish(new Ready());
      life.streak().heldBack();
      long delay = ((LowLevel) env).quietNanos() - env.monotonicNanos();
      if (delay >= 0) { // a second start would report effects again
        timers.after(delay, this::start);
      }
    } else if (isFirstBoot || (life.awaitsFirstStart() && !config.needs().isEmpty())) {
      awaitSign();
      startOrder.await(
          life,
          () -> {
            life.mayStart(env.monotonicNanos());
            down(kind.subject() + " starts within a second. Maybe the run is too short?");
            startAfter(Duration.ZERO);
          });
    } else {
      startAfter(Duration.ZERO);
    }
  }

  private void bootIn(ContainerStart start) {
    if (start.age() == ContainerStart.Age.OLD || start.age() == ContainerStart.Age.HELD) {
      awaitSign();
      isHeld = true;
      if (start.age() == ContainerStart.Age.OLD) {
        release();
      } else {
        life.streak().heldBack();
        life.down(
            env.monotonicNanos(),
            false,
            () -> "It waits for an init container, or the startupProbe of a sidecar.");
      }
      return;
    } else if (start.age() == ContainerStart.Age.NEW) {
      life.followsOthers();
    }
    if (!start.startTime().isZero()) {
      reports.note("takes its startTime of " + DurationText.format(start.startTime()));
    }
    timers.after(start.startTime().toNanos(), this::start);
  }

  private void release() {
    if (isHeld && phase == Phase.WAITING) {
      isHeld = false;
      startOrder.await(
          life,
          () -> {
            life.mayStart(env.monotonicNanos());
            timers.after(0, this::start);
          });
    }
  }

  private void noteLastCheck(@Nullable String problem) {
    env.publish(new LastCheck(env.host().name(), problem, false));
  }

  private void awaitSign() {
    ReadyWhen sign = config.sign();
    if (sign != null) {
      String missing =
          (sign.port() == null
                  ? "It has not printed \"%s\".".formatted(sign.line())
                  : "It does not listen on port %d.".formatted(sign.port()))
              + (life.wasReady() ? "" : " If it needs another program, name that in dependsOn.");
      life.awaitsSign(reports.withProblems(() -> missing + guest.activity()));
    }
  }

  private void signGivenIf(Predicate<ReadyWhen> test) {
    ReadyWhen sign = config.sign();
    if (phase == Phase.STARTING && sign != null && test.test(sign)) {
      life.awaitsSign(() -> "Its readyAfter has not passed.");
      catchUp(Duration.ZERO);
    }
  }

  private void catchUpWithoutSign() {
    if (config.ofImage() != null && container == null) {
      catchUpAsImage();
    } else if (isAwaitedJob && !life.wasReady()) {
      phase = Phase.CATCHING_UP;
      life.awaitsSign(
          reports.withOutput(
              "Another program depends on it, and it has not exited. If it is no job, give it a sign of readiness or a readyAfter."));
    } else {
      catchUp(CATCH_UP);
    }
  }

  private void catchUpAsImage() {
    if (isAwaitedJob) {
      phase = Phase.CATCHING_UP;
      life.awaitsSign(reports.withOutput("It is a job, and has not exited."));
    } else {
      life.awaitsSign(
          reports.withOutput(
              "It has opened no port, and without one it is ready only %s after its start."
                  .formatted(
                      DurationText.format(
                          Objects.requireNonNullElse(config.readyAfter(), CATCH_UP_OF_IMAGE)))));
      catchUp(CATCH_UP_OF_IMAGE);
    }
  }

  private String stopSignal() {
    return guest.stopSignal(kind.stopSignal());
  }

  private void catchUp(Duration byDefault) {
    phase = Phase.CATCHING_UP;
    timers.after(
        Objects.requireNonNullElse(config.readyAfter(), byDefault).toNanos(), this::becomeReady);
  }

  private void becomeReady() {
    ReadyWhen sign = config.sign();
    boolean hasSign = sign != null || guest.givesSign();
    if (!hasSign && !isServer && !policy.restartsAfter(0)) {
      life.takeForJob();
    }
    if (hasSign || config.ofImage() != null) {
      reports.note("is ready");
      life.problems().end();
      if (sign != null && sign.infrastructure() && !life.wasReady()) {
        guest.syncFiles();
      }
    }
    if (container != null && !isServer) {
      container.onBoot().accept(false);
    }
    life.ready();
    long steadyNanos = env.monotonicNanos() + (container == null ? 0 : ROUTING_NANOS);
    if (hasSign || rules.hasOwnReadiness()) {
      life.streak().succeeded(steadyNanos);
    } else {
      life.streak().presumedReady(steadyNanos, !isServer && config.readyAfter() == null);
    }
    reports.ready();
    rules.serves();
    recovered(Phase.READY);
  }

  private void handle(Object message) {
    if (message instanceof Step step) {
      step.work().run();
    } else if (message instanceof StartOrder.Probe probe) {
      startOrder.handle(probe, life);
    } else if (message instanceof StartOrder.StartProbe probe) {
      startOrder.handle(probe, life);
    } else if (message instanceof ProgramStart.Probe probe) {
      env.send(
          probe.from(), new ProgramStart.Probe(env.self(), isFirstBoot && life.isStartingUp()));
    } else if (message instanceof RestartOrder restart) {
      restart(restart);
    } else if (message instanceof StopOrder) {
      stop();
    } else if (message == Signal.RELEASE) {
      release();
    } else if (message == Signal.TERMINATE) {
      terminateContainer();
    } else if (message instanceof ExecRequest request) {
      exec(request);
    } else if (message instanceof WireRequest request) {
      env.refuse(request, "closed");
    } else if (!guest.handle(message)) {
      env.dropped(message, "closed");
    }
  }

  private void exec(ExecRequest request) {
    if (phase == Phase.WAITING && request.waits()) {
      unstarted = request;
    } else if (phase == Phase.WAITING || phase == Phase.SETTING_UP || phase == Phase.DONE) {
      env.refuse(request, "closed");
    } else {
      guest.exec(
          request.command(),
          request.timeout(),
          status -> env.reply(request.replyTo(), new ExecRequest.Exited(status)));
    }
  }

  private void startAfter(Duration delay) {
    phase = Phase.WAITING;
    life.streak().coming();
    timers.after(delay.toNanos() + env.random("start").nextLong(SPREAD_NANOS), this::start);
  }

  private void start() {
    isServer = false;
    life.forgetProblems();
    if (rules.staysDown()) {
      retire();
    } else if (guest.setUp().isEmpty() || isSetUp()) {
      phase = Phase.STARTING;
      life.started(env.monotonicNanos());
      policy.started(env.monotonicNanos());
      reports.started(guest.name(), guest.isUpgraded());
      guest.launch();
      mountVolumes();
      if (unstarted != null) {
        exec(unstarted);
        unstarted = null;
      }
      awaitSign();
      if (config.sign() == null && !rules.hasOwnReadiness() && !guest.givesSign()) {
        catchUpWithoutSign();
      }
    } else {
      phase = Phase.SETTING_UP;
      reports.note("starts its set-up");
      ((LowLevel) env).storage().erase(); // a fault may have cut an earlier one short
      down("Its set-up has not ended.");
      guest.launchSetUp();
      mountVolumes();
    }
  }

  /** A guest has its files after a launch, and runs in a later turn. */
  private void mountVolumes() {
    if (container != null) {
      try {
        ProgramPods.mount(env, container, new Placeholders(hostName(), podAddress(), null));
      } catch (IllegalArgumentException wrong) {
        throw refusal(String.valueOf(wrong.getMessage()));
      }
    }
  }

  /** A container has new files at each start. */
  private Disk marks() {
    return env.disk(container == null ? Disk.Lifetime.MACHINE : Disk.Lifetime.CONTAINER);
  }

  private boolean isSetUp() {
    return marks().read(kind.setUpMark(), Boolean.class).isPresent();
  }

  private void recovered(Phase next) {
    phase = next;
    life.recovered(env.monotonicNanos());
    if (next == Phase.DONE) {
      life.streak().succeeded(env.monotonicNanos());
    }
    publishReady();
    passOrderOn();
  }

  /** Lets a rolling restart go on, if the program is ready and its rules agree. */
  public void passOrderOn() {
    if (order != null && (phase == Phase.DONE || (phase == Phase.READY && rules.isReady()))) {
      order.passOn(env, RestartAction.ordersOf(kind));
      order = null;
    }
  }

  /** The program stays down on purpose, so nothing waits for it. */
  private void retire() {
    if (life.wasReady() || rules.staysDown()) {
      life.started(env.monotonicNanos());
      life.ready();
    }
    rules.retired();
    recovered(Phase.DONE);
  }

  /** The environment of the actor, which runs each {@link Step} that it gets. */
  public Env<Object> env() {
    return env;
  }

  /** The name of the program's host or pod. */
  public String hostName() {
    return ((LowLevel) env).programHost().name();
  }

  /** The address of the program's pod, as text; null on a host of its own. */
  public @Nullable String podAddress() {
    return container == null ? null : Ipv4.text(HostNetwork.ofProcess(env).namespace().ip());
  }

  /** Whether a rollout has made the program's pod; false on a host of its own. */
  public boolean isInNewerPod() {
    return container != null && container.isUpgraded();
  }

  /** Says what is missing until {@link #booted}. */
  public void awaitsBoot(String words) {
    if (config.sign() == null) {
      life.awaitsSign(reports.withOutput(words));
    }
  }

  /** Gives the sign of readiness for a program that has no other. */
  public void booted() {
    if (config.sign() == null && phase == Phase.STARTING) {
      catchUp(Duration.ZERO);
    }
  }

  /** Takes back the states that the program has published. */
  public void withdraw() {
    env.withdraw();
    rules.withdrawn();
    if (phase == Phase.READY) {
      publishReady();
    }
  }

  private void publishReady() {
    if (!rules.hasOwnReadiness()) {
      env.publish(new Ready());
    }
  }

  private void restart(RestartOrder given) {
    if (env.monotonicNanos() > given.untilNanos() || config.lastCheck()) {
      return;
    }
    order = given;
    guest.upgrade();
    if (phase == Phase.DONE && rules.staysDown()) {
      passOrderOn();
    } else if (phase == Phase.DONE) {
      env.withdraw();
      life.restarts("It runs again for a rolling restart.");
      startAfter(config.restartAfter());
    } else {
      terminate();
    }
  }

  private void stop() {
    mustStop = true;
    if (phase == Phase.DONE || phase == Phase.WAITING) {
      timers.cancelAll();
      life.stopped(ProgramLife.Stop.CLEAN);
    } else {
      terminate();
    }
  }

  /** Sends the stop signal, if the program runs. */
  public void terminate() {
    if (phase != Phase.STARTING && phase != Phase.CATCHING_UP && phase != Phase.READY) {
      return;
    }
    phase = Phase.TERMINATING;
    reports.note("gets " + stopSignal());
    life.restarts(
        "It got %s at %s, and has not been ready since.".formatted(stopSignal(), instant()));
    timers.cancelAll();
    timers.after(
        config.grace().toNanos(),
        () -> {
          reports.mishap(
              Mishap.Kind.HUNG_SHUTDOWN,
              "It still ran %s after %s."
                  .formatted(DurationText.format(config.grace()), stopSignal()));
          guest.kill();
          exited(KILLED);
        });
    guest.terminate();
  }

  /** The kubelet keeps the time until SIGKILL. */
  private void terminateContainer() {
    if (phase == Phase.TERMINATING || phase == Phase.DONE) {
      return;
    }
    boolean runs = phase != Phase.WAITING && phase != Phase.SETTING_UP;
    phase = Phase.TERMINATING;
    reports.note("gets " + stopSignal());
    timers.cancelAll();
    if (runs) {
      guest.terminate();
    } else {
      guest.kill();
      exited(TERMINATED);
    }
  }

  /** Notes that the program has stopped to serve, unless the stop signal has asked for that. */
  public void gaveUp(String reason) {
    if (phase != Phase.TERMINATING) {
      down(reason);
    }
  }

  private void down(String reason) {
    life.down(env.monotonicNanos(), true, reports.withProblems(() -> reason));
  }

  /** Takes a line of the program's output, without its end. */
  public void printed(String line) {
    reports.printed(line, guest.isNoise(line));
    signGivenIf(sign -> sign.line() != null && line.contains(sign.line()));
  }

  /** Adds a line of Cascade's own to the program's log. */
  public void note(String text) {
    reports.note(text);
  }

  /** Notes that the program has opened a port for connections. */
  public void listens(int port) {
    isServer = true;
    if (container != null) {
      container.onBoot().accept(true);
    }
    boolean isSign = container != null || (config.ofImage() != null && !isAwaitedJob);
    if (isSign && config.sign() == null && phase == Phase.CATCHING_UP) {
      timers.cancelAll();
      catchUp(Duration.ZERO);
    }
    signGivenIf(sign -> Objects.equals(sign.port(), port));
  }

  /** Whether the running program has had the stop signal. */
  public boolean isTerminating() {
    return phase == Phase.TERMINATING;
  }

  /** Gives a last check its final result, whatever its exit will be. */
  public void failLastCheck(String problem, boolean isAssertion) {
    phase = Phase.DONE;
    timers.cancelAll();
    env.publish(new LastCheck(env.host().name(), problem, isAssertion));
  }

  /** Counts a failure that the program has survived, and that a pass must mention. */
  public void mishap(Mishap.Kind type, Class<?> cause, String words) {
    life.add(reports.mishapNow(type, words).causedBy(cause));
  }

  /** Adds the program's last lines to a text, and its first ones unless it has become ready. */
  public String withOutput(String text) {
    return reports.withOutput(text).get();
  }

  /** Returns a failure that is no find, with an excerpt of the program's output. */
  public RuntimeException refusal(String reason) {
    return new CannotEmulateException(
        new IllegalStateException(reports.withProblems(() -> reason).get()));
  }

  /** Notes that the program or its set-up has ended, other than by {@link Guest#kill}. */
  public void exited(int status) {
    timers.cancelAll();
    if (phase == Phase.SETTING_UP) {
      guest.syncFiles();
      finishSetUp(status);
      return;
    }
    boolean isPlanned = rules.exited(status) || phase == Phase.TERMINATING;
    boolean hasFailed = status != 0 && !isPlanned;
    reports.exited(status, hasFailed);
    if (status == 0 && !isPlanned) {
      life.takeForJob();
    }
    ((LowLevel) env).programEnded();
    if (config.lastCheck()) { // its states stay, for the invariants at the end
      guest.takeAssertion().ifPresent(words -> failLastCheck(words, true));
      if (phase != Phase.DONE) {
        noteLastCheck(hasFailed ? withOutput("It exited with status %d.".formatted(status)) : null);
      }
      return;
    } else if ((phase == Phase.CATCHING_UP
            || (phase == Phase.STARTING && guest.givesSign() && !isNamed))
        && !hasFailed) { // a job, such as a migration
      life.ready();
    }
    env.withdraw();
    if (hasFailed) {
      reports.mishap(Mishap.Kind.EXIT, "Its status was %d.".formatted(status));
      failed(status);
    }
    if (container != null) {
      phase = Phase.DONE;
      timers.after(0, () -> isOver = true);
      if (status == 0 && container.onSuccess() != null) {
        life.completed();
        container.onSuccess().run();
      }
    } else if (mustStop) {
      life.stopped(status == KILLED ? ProgramLife.Stop.KILLED : ProgramLife.Stop.CLEAN);
      retire();
    } else if (rules.staysDown() || (order == null && !rules.restarts())) {
      retire();
    } else if (!isPlanned && policy.restartsAfter(status)) {
      if (!hasFailed) {
        down("It exited with status 0 at %s, and is started again.".formatted(instant()));
      }
      phase = Phase.WAITING;
      life.streak().coming();
      timers.after(policy.nextDelayNanos(env.monotonicNanos()), this::start);
    } else if (hasFailed && policy.isGiven()) {
      phase = Phase.DONE;
      reports.note("stays down, as it has no policy to restart");
    } else if (hasFailed || isPlanned) {
      startAfter(config.restartAfter());
    } else {
      if (isServer && !env.isEnding()) {
        reports.mishap(Mishap.Kind.EXIT, "Its status was 0, but it had opened a port.");
        life.down(
            env.monotonicNanos(),
            false,
            reports.withOutput(
                "It had opened a port, but exited with status 0, which no start follows."));
      }
      recovered(Phase.DONE);
    }
  }

  private void failed(int status) {
    String reason = "It exited with status %d at %s.".formatted(status, instant());
    down(reason);
    life.streak()
        .failed(
            env.monotonicNanos(), status, reports.lastWords(), reports.withProblems(() -> reason));
  }

  private String instant() {
    return DurationText.instant(Duration.ofNanos(env.monotonicNanos()));
  }

  private void finishSetUp(int status) {
    if (status != 0) {
      throw refusal(
          "The set-up (%s) exited with status %d. Maybe check its arguments and files?"
              .formatted(guest.setUp().orElseThrow(), status));
    }
    marks().write(kind.setUpMark(), true);
    phase = Phase.WAITING;
    timers.after(0, this::start);
  }
}
