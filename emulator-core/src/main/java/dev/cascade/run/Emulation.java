package dev.cascade.run;

import dev.cascade.engine.CannotEmulateException;
import dev.cascade.engine.RunFailure;
import dev.cascade.engine.WorkCounts;
import dev.cascade.engine.host.CpuUse;
import dev.cascade.fault.Fault;
import dev.cascade.fault.Target;
import dev.cascade.metrics.Readings;
import dev.cascade.metrics.SeriesStore;
import dev.cascade.node.Action;
import dev.cascade.node.Suggestion;
import dev.cascade.port.Attempt;
import dev.cascade.port.Forward;
import dev.cascade.port.Port;
import dev.cascade.property.Expression;
import dev.cascade.property.language.Literals;
import dev.cascade.random.DurationText;
import dev.cascade.scenario.DrawnSteps;
import dev.cascade.scenario.Exposed;
import dev.cascade.scenario.Latest;
import dev.cascade.scenario.MethodStep;
import dev.cascade.scenario.ModelCatalog;
import dev.cascade.scenario.Scenario;
import dev.cascade.scenario.ScenarioBuilder;
import dev.cascade.scenario.ScenarioFile;
import dev.cascade.scenario.Timing;
import dev.cascade.scenario.TopologyEntry;
import dev.cascade.scenario.patch.ScenarioPatch;
import dev.cascade.schedule.Schedule;
import dev.cascade.text.Masking;
import java.net.URI;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import org.awaitility.core.ConditionFactory;
import org.jspecify.annotations.Nullable;

/**
 * An emulation: a scenario, its seed and its mitigations, ready to be run. The same class serves
 * the command line, tests and the cluster.
 *
 * <p>{@link #run} runs it from start to end. Tests may also {@link #start} it and advance it in
 * stages; the result does not depend on where they pause.
 */
public final class Emulation implements AutoCloseable {
  private static final ModelCatalog BUILT_INS =
      ModelCatalog.of(List.of()).withBuiltIns(MetricVocabulary.ENGINE_METRICS, List.of());

  private Scenario scenario;
  private Supplier<ScenarioFile> file;
  private boolean isAlone; // made of a scenario, not of a file: it has no control runs
  private final Map<String, Scenario> controls;
  private RunningVariants variants = new RunningVariants(null);
  private RunOptions options = RunOptions.DEFAULT;
  private RunListener listener = RunListener.NONE;
  private EarlyEnd earlyEnd = EarlyEnd.NEVER;
  private @Nullable Jvms jvms;
  private int ownJvms = 1;
  private boolean isBrief;
  private boolean isInStudy;
  private @Nullable RunFailure unmatchedAtGiveUp;
  private boolean isControl;
  private @Nullable Run run;
  private @Nullable Exposure exposure;
  private @Nullable Finished finished;
  private @Nullable Awaiting awaiting;
  private List<String> forgottenSteps = List.of();
  private volatile boolean stopped;
  private volatile Runnable onStop = () -> {};

  /** The results of a run that has ended and released its engine. */
  private record Finished(RunResult result, Readings readings, List<String> stepsDone) {}

  static {
    JacksonVersions.onClassPath().warnIfUnfit();
  }

  private Emulation(
      Scenario scenario,
      Supplier<ScenarioFile> file,
      boolean isAlone,
      Map<String, Scenario> controls) {
    this.scenario = scenario;
    this.file = file;
    this.isAlone = isAlone;
    this.controls = new LinkedHashMap<>(controls);
  }

  /** An emulation of a scenario with the seed that it has, without control runs. */
  public static Emulation of(Scenario scenario) {
    return new Emulation(scenario, fileOf(scenario), true, new LinkedHashMap<>());
  }

  /** Makes the file when it is first needed: to read one takes longer than some runs. */
  private static Supplier<ScenarioFile> fileOf(Scenario scenario) {
    Latest<Boolean, ScenarioFile> made = new Latest<>(1);
    return () -> made.get(true, any -> ScenarioFile.of(scenario, BUILT_INS));
  }

  /**
   * An emulation of a scenario that is built in Java.
   *
   * @throws dev.cascade.scenario.ScenarioException if it has an unresolved reference
   */
  public static Emulation of(ScenarioBuilder scenario) {
    return of(scenario.build(BUILT_INS));
  }

  /**
   * An emulation of a file with some mitigations. Measurements reported relative to a control run
   * cause that run to be executed too, with the same seed.
   */
  public static Emulation of(ScenarioFile file, List<String> mitigations, long seed) {
    Map<String, Scenario> controls = new LinkedHashMap<>();
    file.controls(mitigations).forEach((name, control) -> controls.put(name, control.seed(seed)));
    return new Emulation(file.scenario(mitigations).seed(seed), () -> file, false, controls);
  }

  /** An emulation of a file with the given message schedule; null keeps the file's schedule. */
  public static Emulation of(
      ScenarioFile file, List<String> mitigations, long seed, @Nullable Schedule schedule) {
    Emulation plain = of(file, mitigations, seed);
    if (schedule == null) {
      return plain;
    }
    Map<String, Scenario> controls = new LinkedHashMap<>();
    plain.controls.forEach(
        (name, control) ->
            controls.put(
                name,
                control.schedule(control.drawsFaults() ? schedule : schedule.branches(List.of()))));
    return new Emulation(plain.scenario.schedule(schedule), () -> file, false, controls);
  }

  /**
   * The same emulation with these mitigations too, not started.
   *
   * @throws dev.cascade.scenario.ScenarioException if there is no such mitigation
   */
  public Emulation withMitigation(String... names) {
    List<String> all = new ArrayList<>(scenario.active());
    all.addAll(List.of(names));
    return variant(file(), all, scenario.timing().seed(), scenario.timing().schedule());
  }

  /** The same emulation with another seed, not started. */
  public Emulation withSeed(long seed) {
    return isAlone
        ? variant(new Emulation(scenario.seed(seed), file, true, controls))
        : variant(file(), scenario.active(), seed, scenario.timing().schedule());
  }

  /** One run of a search, without control runs; not API. */
  public Emulation withChoices(long seed, Schedule schedule) {
    return variant(
        new Emulation(
            DrawnSteps.seeded(scenario, seed, schedule), file, true, new LinkedHashMap<>()));
  }

  /**
   * The emulation of the patched scenario, not started, with the same seed, mitigations and
   * options. As with {@code --set}, the mitigations are applied after the patch.
   *
   * @throws dev.cascade.scenario.ScenarioException if a path cannot be resolved, or the result
   *     cannot be run
   */
  public Emulation with(ScenarioPatch patch) {
    ScenarioFile patched = file().patched(patch);
    Timing written = patched.scenario(scenario.active()).timing();
    return variant(
        patched,
        scenario.active(),
        (changes(patch, "seed") ? written : scenario.timing()).seed(),
        (changes(patch, "schedule") ? written : scenario.timing()).schedule());
  }

  /**
   * The same emulation with a test's own entry, not started. The entry replaces the load or entry
   * of its name, if there is one, and keeps its zones unless it has some.
   *
   * @throws dev.cascade.scenario.ScenarioException if the result cannot be run
   */
  public Emulation with(TopologyEntry<?> entry) {
    Timing timing = scenario.timing();
    return variant(file().with(entry), scenario.active(), timing.seed(), timing.schedule());
  }

  private static boolean changes(ScenarioPatch patch, String key) {
    return patch.paths().contains(key) || patch.paths().contains("spec." + key);
  }

  private Emulation variant(
      ScenarioFile source, List<String> mitigations, long seed, @Nullable Schedule schedule) {
    if (!isAlone) {
      return variant(of(source, mitigations, seed, schedule));
    }
    Scenario other = source.scenario(mitigations).seed(seed).schedule(schedule);
    return variant(new Emulation(other, () -> source, true, controls));
  }

  /** Gives a variant this emulation's options and JVMs, and has it closed with it while it runs. */
  private Emulation variant(Emulation other) {
    other.variants = new RunningVariants(variants);
    return ownJvms > 1 ? other.options(options).jvms(ownJvms) : other.options(options).jvms(jvms);
  }

  /** The file that the scenario and its variants are made of, also if it was built in Java. */
  public ScenarioFile file() {
    return file.get();
  }

  /** The scenario to run. */
  public Scenario scenario() {
    return scenario;
  }

  /**
   * This emulation as a value, to be run in another JVM. A listener and a request to stop stay
   * here.
   */
  public RunTask task() {
    return RunTask.of(sendable(), isAlone ? null : file(), options, isBrief);
  }

  /** The scenario with a text that other JVMs read back to it, even if Java changed its records. */
  private Scenario sendable() {
    Timing timing = scenario.timing();
    return isAlone
        ? file().scenario(scenario.active()).seed(timing.seed()).schedule(timing.schedule())
        : scenario;
  }

  /**
   * Leaves the recording out of a result that another JVM sends, except for the trace hash and
   * counts. A run in this JVM keeps it.
   */
  public Emulation brief() {
    isBrief = true;
    return this;
  }

  /**
   * Leaves a cost that matches nothing to the caller, who judges several runs together; not API.
   */
  public Emulation inStudy() {
    isInStudy = true;
    return this;
  }

  /** Lets {@link #run} end before the scenario's duration. Variants do not inherit it. */
  public Emulation earlyEnd(EarlyEnd newEarlyEnd) {
    earlyEnd = newEarlyEnd;
    return this;
  }

  /** The times at which {@link #run} may end, and its test. */
  public EarlyEnd earlyEnd() {
    return earlyEnd;
  }

  /** The run options. */
  public RunOptions options() {
    return options;
  }

  /** Whether its hosts are spread over several JVMs. */
  public boolean hasJvms() {
    return ownJvms > 1 || jvms != null;
  }

  /** Sets the run options. */
  public Emulation options(RunOptions newOptions) {
    options = newOptions;
    return this;
  }

  /**
   * Spreads the hosts over this JVM and new ones on this machine, which end with the emulation; the
   * result is the same.
   *
   * @param count number of JVMs, this one included
   */
  public Emulation jvms(int count) {
    ownJvms = count;
    return this;
  }

  /** Spreads the hosts over this JVM and others; the result is the same. */
  public Emulation jvms(@Nullable Jvms newJvms) {
    jvms = newJvms;
    return this;
  }

  /** Sets the listener for progress, snapshots and journal entries. */
  public Emulation listener(RunListener newListener) {
    listener = newListener;
    return this;
  }

  /** Stops the run when the engine next pauses; may be called from any thread. */
  public void stop() {
    stopped = true;
    onStop.run();
  }

  /** Sets the stop callback. It runs at once if a stop was already requested, and may run twice. */
  public void onStop(Runnable action) {
    onStop = action;
    if (stopped) {
      action.run();
    }
  }

  /**
   * Runs it.
   *
   * @throws UnsupportedScenarioException if the scenario needs a feature that cannot be emulated
   */
  public RunResult run() {
    start();
    earlyEnd.times().forEach(time -> advanceTo(time).running().completeIf(earlyEnd.isEnough()));
    return runToEnd();
  }

  // ---- stepwise execution

  /**
   * Sets up the emulated system and pauses before its first event.
   *
   * @throws UnsupportedScenarioException if the scenario needs a feature that cannot be emulated
   */
  public Emulation start() {
    if (isStarted()) {
      throw new IllegalStateException(
          "The emulation is started already. Maybe withSeed() or withMitigation() for a new"
              + " emulation?");
    }
    if (exposure != null) {
      return startExposed(exposure, Duration.ZERO);
    }
    if (ownJvms > 1 && jvms == null) {
      jvms = Jvms.start(ownJvms);
    }
    variants.started(this); // first, so that its JVMs are ended even if it fails to start
    run = run(jvms == null ? scenario : sendable());
    run.start();
    return this;
  }

  /** Whether the controls run at the same time, on a core that another shard could have had. */
  private boolean isBesideControls() {
    return !controls.isEmpty() && jvms == null && options.shardsMax() > options.shards();
  }

  private RunOptions usedOptions() {
    if (exposure != null) {
      return options.shards(1).pace(Pace.MAX); // the exposure sets the pace
    }
    return isBesideControls() ? options.shards(1) : options;
  }

  private Run run(Scenario what) {
    RunOptions how = usedOptions();
    return new Run(
        what,
        how,
        listener,
        () -> stopped,
        Run.Witness.NONE,
        isControl,
        new WallClock(),
        jvms == null ? null : jvms.workers().share(what, how));
  }

  /** Whether it was started. */
  public boolean isStarted() {
    return run != null || finished != null;
  }

  /** Virtual time since the start. */
  public Duration now() {
    return finished != null
        ? finished.result().end().virtualTime()
        : Duration.ofNanos(running().nowNanos());
  }

  /** Whether the run has ended, for any reason. */
  public boolean isOver() {
    return finished != null || running().isOver();
  }

  /** Advances to this virtual time since the start, or until the run ends. */
  public Emulation advanceTo(Duration time) {
    while (!isOver() && running().nowNanos() < time.toNanos()) {
      step(time.toNanos());
    }
    return this;
  }

  private void step(long untilNanos) {
    if (exposure != null && exposure.isOpen()) {
      exposure.advance(running(), untilNanos);
    } else {
      running().advanceTo(untilNanos);
    }
  }

  /** Advances by this amount of virtual time, or until the run ends. */
  public Emulation advanceBy(Duration time) {
    return advanceTo(now().plus(time));
  }

  /**
   * Switches to a scenario with additional steps, such as interactive ones, none scheduled before
   * now. The rest of the run matches a run of that scenario from its start.
   *
   * @return false, with nothing changed, if such a run would not have reached the current state
   */
  public boolean goOnAs(Scenario next) {
    if (!controls.isEmpty() || isOver() || !running().goOnAs(next)) {
      return false;
    }
    scenario = next;
    file = fileOf(next);
    isAlone = true;
    return true;
  }

  /**
   * Injects a fault now, as a step {@code injected-1}, {@code injected-2} and so on. It is in force
   * when this method returns.
   *
   * @throws dev.cascade.scenario.ScenarioException if its target does not exist
   */
  public Emulation inject(Fault fault) {
    return inject(new MethodStep.Inject(fault));
  }

  /** Performs a model's action now, as a step like those of {@link #inject(Fault)}. */
  public <C, P> Emulation perform(Target target, Action<C, P> action, P parameters) {
    return inject(new MethodStep.Operate<>(target, action, parameters));
  }

  private Emulation inject(MethodStep.Deed deed) {
    if (!isStarted()) {
      start();
    }
    Injecting.check(fileOf(Injecting.with(scenario, deed, Duration.ZERO)).get());
    synchronized (lock()) {
      // If steps were done at this instant, no other can join them.
      for (Duration at : List.of(now(), now().plusNanos(1))) {
        if (goOnAs(Injecting.with(scenario, deed, at))) {
          running().advanceTo(at.toNanos());
          if (exposure != null) {
            exposure.followTargets(running());
          }
          if (!isOver()) {
            return this;
          }
        }
      }
    }
    throw new IllegalStateException(
        isOver()
            ? "The run is over at %s, so no fault can be injected. Maybe a longer duration, or no steadyState?"
                .formatted(DurationText.instant(now()))
            : "No fault can be injected into a run with control runs, and none with a count on several shards. Maybe add it to the method?");
  }

  /**
   * The faults that no request has met so far, here or in a variant; also after the end. A fault
   * that made a real port refuse connections is not listed, as attempts are unseen then; nor is one
   * whose target's proxy got a request for it.
   */
  public List<MissedFault> unmetFaults() {
    Run going = run;
    List<MissedFault> own = going == null ? List.of() : going.unmetFaults();
    return variants.unmetFaults(
        finished == null ? own : finished.result().findings().unmetFaults());
  }

  // ---- real clients

  /**
   * Offers an entry, or a service of a cluster, to real HTTP clients on a free port of loopback.
   * The emulation is started if need be, skips its warm-up, and from then on follows the wall clock
   * in the background. Methods that advance it wait for that. One that was started before is
   * repeated up to its current time.
   *
   * @return the port's address, such as {@code http://127.0.0.1:43827/}
   * @throws IllegalArgumentException if there is no such target
   */
  public URI expose(String target) {
    return expose(target, null);
  }

  /**
   * Like {@link #expose(String)}, in front of a real server: the emulation decides if and when a
   * request is served, and that server gives the response.
   *
   * <p>A TCP port does not read the bytes. All that a client sends at once, pipelined commands too,
   * costs as much as the target's first query. A query's timeout shows in metrics only as latency.
   * An emulated error is a reset, also where a full database would say "too many clients".
   *
   * @param forward such as {@code Forward.to("tcp://127.0.0.1:5432")}; null for no real server
   * @return the port's address, with the scheme of the real server's
   */
  public URI expose(String target, @Nullable Forward forward) {
    if (exposure != null && isStarted() && exposure.has(loadOf(target), forward)) {
      return address(target);
    }
    PortReport before = portReport();
    if (finished != null || (before != null && before.requests() > 0)) {
      throw new IllegalStateException(
          "It is too late to expose (%s). Maybe expose all targets before the first request?"
              .formatted(target));
    }
    Duration reached = isStarted() ? now() : Duration.ZERO;
    Exposure ports = open(target, 0, forward);
    ports.stopBackground();
    if (run != null) {
      run.close(); // a run with one more load takes its place
    }
    startExposed(ports, reached);
    ports.runInBackground(running());
    return address(target);
  }

  /**
   * Like {@link #expose}, but for a chosen port and before the start. The emulation then follows
   * the wall clock only while it is being run or advanced.
   *
   * @param port 0 for any free one
   * @throws java.io.UncheckedIOException if the port cannot be used
   */
  public Emulation exposing(String target, int port) {
    return exposing(target, port, null);
  }

  /** Like {@link #exposing(String, int)}, in front of a real server if one is given. */
  public Emulation exposing(String target, int port, @Nullable Forward forward) {
    if (isStarted()) {
      throw new IllegalStateException("The emulation is started already. Maybe expose()?");
    }
    open(target, port, forward);
    return this;
  }

  private Exposure open(String target, int port, @Nullable Forward forward) {
    Exposure.check(scenario, options, hasJvms(), !controls.isEmpty());
    ScenarioPatch patch = Exposed.patch(scenario, target);
    if (!patch.equals(ScenarioPatch.EMPTY)) {
      Emulation patched = with(patch);
      scenario = patched.scenario;
      file = patched.file;
    }
    if (exposure == null) {
      exposure = new Exposure();
    }
    synchronized (lock()) { // the clock's thread walks through the ports
      exposure.open(loadOf(target), port, forward);
    }
    return exposure;
  }

  private Emulation startExposed(Exposure ports, Duration reached) {
    Exposure.check(scenario, options, hasJvms(), !controls.isEmpty());
    for (Exposed load : Exposed.of(scenario)) {
      ports.open(load.load(), 0, null); // those that nobody has asked for yet
    }
    Rehearsal.of(scenario);
    variants.started(this);
    run = run(scenario.arrivals(List.of()));
    run.start();
    ports.begin(run, Math.max(reached.toNanos(), scenario.timing().warmup().toNanos()));
    return this;
  }

  /** The address of an exposed target. */
  public URI address(String target) {
    return port(target).uri();
  }

  /** The requests that real clients have sent to an exposed target so far; on TCP, connections. */
  public List<Attempt> attempts(String target) {
    requireNoFailure();
    return port(target).attempts();
  }

  /**
   * Lets {@link #attempts}, {@link #refusedUntil} and the assertions on clients and faults begin
   * anew. The test kit calls it before each test that shares an emulation.
   */
  public Emulation forgetAttempts() {
    synchronized (lock()) {
      forgottenSteps = isStarted() ? steps().stream().filter(this::hasDone).toList() : List.of();
      if (exposure != null) {
        exposure.forgetAttempts();
      }
    }
    return this;
  }

  /** The names of the steps that were done before {@link #forgetAttempts}. */
  public List<String> forgottenSteps() {
    return forgottenSteps;
  }

  /** The last time at which a target's port refused connections; null if it never did. */
  public @Nullable Duration refusedUntil(String target) {
    synchronized (lock()) {
      return exposure == null ? null : exposure.refusedUntil(loadOf(target));
    }
  }

  private String loadOf(String target) {
    return Exposed.find(scenario, target).map(Exposed::load).orElse("");
  }

  private Port port(String target) {
    Port port = exposure == null ? null : exposure.ports().get(loadOf(target));
    if (port == null) {
      throw new IllegalArgumentException(
          "The target (%s) is not exposed. Maybe expose() it first?".formatted(target));
    }
    return port;
  }

  /** How well real clients were served so far; null if nothing was exposed. */
  public @Nullable PortReport portReport() {
    synchronized (lock()) {
      return exposure == null ? null : exposure.report();
    }
  }

  /** Closes the real ports; the rest of the run no longer waits for the wall clock. */
  public Emulation closePorts() {
    if (exposure != null) {
      exposure.close();
    }
    return this;
  }

  // ---- ticks and steps

  /** Advances to the next tick, where metrics are sampled and properties evaluated. */
  public Emulation advanceToTick() {
    return isOver() ? this : advanceTo(Duration.ofNanos(running().nextTickNanos()));
  }

  /**
   * Advances until the named method step has been executed.
   *
   * @throws IllegalArgumentException if there is no such step
   * @throws IllegalStateException if the run is over before
   */
  public Emulation advanceTo(String step) {
    List<String> steps = steps();
    if (!steps.contains(step)) {
      throw new IllegalArgumentException(
          "The method has no step (%s).%s".formatted(step, Suggestion.maybe(step, steps)));
    }
    while (!isOver() && !hasDone(step)) {
      step(Long.MAX_VALUE);
    }
    if (!hasDone(step)) {
      throw new IllegalStateException(
          "The run was over at %s, and the step (%s) was not done."
              .formatted(DurationText.format(now()), step));
    }
    return this;
  }

  private List<String> steps() {
    return MetricVocabulary.steps(scenario).stream().map(MethodStep::name).toList();
  }

  private boolean hasDone(String step) {
    return finished != null ? finished.stepsDone().contains(step) : running().hasDone(step);
  }

  /** Keeps the run still, even if it follows the wall clock in the background. */
  private Object lock() {
    return run == null ? this : run;
  }

  private Readings readings() {
    return finished != null ? finished.readings() : running().readings();
  }

  /**
   * The value of an expression at the last tick, {@code rate('http_requests_total', '10s')}; null
   * where there is no data.
   *
   * @throws dev.cascade.property.ExpressionException if the expression is invalid
   * @throws IllegalStateException if the run has failed, since its numbers then prove nothing
   */
  public @Nullable Double value(String expression) {
    requireNoFailure();
    Readings readings = readings();
    Expression number = Expression.number(expression, MetricVocabulary.vocabulary(scenario));
    synchronized (lock()) {
      int tick = readings.store().ticks() - 1;
      if (awaiting != null) {
        awaiting.onRead(number, readings, tick);
      }
      return number.measure(readings, tick);
    }
  }

  private void requireNoFailure() {
    RunFailure failure = finished != null ? finished.result().end().failure() : running().failure();
    if (failure != null) {
      throw new IllegalStateException(
          "The run failed at %s in %s: %s"
              .formatted(DurationText.format(now()), failure.actor(), failure.message()),
          Masking.shown(failure.cause()));
    }
  }

  /** Work done so far, by the outcome for its caller. */
  public WorkCounts work() {
    return finished != null ? finished.result().recording().work() : running().work();
  }

  /** The use of the cores of this JVM's hosts, by host name; empty once the run has finished. */
  public Map<String, CpuUse> cpuUse() {
    return finished != null ? Map.of() : running().cpuUse();
  }

  /** All series up to the last tick; they grow while the emulation goes on. */
  public SeriesStore series() {
    return readings().store();
  }

  /**
   * The value of a gauge at the last tick, {@code lb_healthy_endpoints{upstream="pricing"}}.
   *
   * @throws IllegalStateException if the gauge has no value yet
   */
  public double gauge(String selector) {
    Double value = value("gauge(" + Literals.keepingEscapes(selector) + ")");
    if (value == null) {
      throw new IllegalStateException(
          "The gauge (%s) has no value at %s. Maybe advance further?"
              .formatted(selector, DurationText.format(now())));
    }
    return value;
  }

  /** A counter since the start of the measured part, at the last tick; 0 if it was not touched. */
  public double counter(String selector) {
    Double value = value("total(" + Literals.keepingEscapes(selector) + ")");
    return value == null ? 0 : value;
  }

  /** An Awaitility condition factory that waits in emulated time; see {@link Awaiting}. */
  public ConditionFactory await(String alias, Duration emulatedLimit) {
    awaiting =
        new Awaiting(
            this, alias, emulatedLimit, run == null ? Long.MIN_VALUE : run.lastStepNanos());
    return awaiting.factory();
  }

  /** Runs until the run ends, for any reason. Later calls return the same result. */
  public RunResult runToEnd() {
    if (finished == null) {
      Run going = running();
      RunResult result;
      boolean isBeside = isBesideControls() && !going.isOver();
      try (ControlRuns others = new ControlRuns(controls, this::control, listener, isBeside)) {
        onStop(others::stop);
        while (!going.isOver()) {
          step(Long.MAX_VALUE);
        }
        closePorts();
        RunResult own = going.result(portReport(), isPlain());
        going.close(); // other JVMs are free for the control runs
        result = controls.isEmpty() ? own : own.measured(others.less(own));
        result = isBrief ? result : result.withDrawnSteps();
      } finally {
        onStop = () -> {};
      }
      finished =
          new Finished(result, going.readings(), steps().stream().filter(going::hasDone).toList());
      run = null;
      release();
    }
    return finished.result();
  }

  /** Aborts the run and returns the result so far. */
  public RunResult giveUp() {
    if (finished == null) {
      unmatchedAtGiveUp = unmatchedCost();
      running().giveUp();
    }
    return runToEnd();
  }

  private Run running() {
    if (run == null) {
      throw new IllegalStateException("The emulation is not started. Maybe start()?");
    }
    return run;
  }

  private boolean isPlain() {
    return !isInStudy && scenario.timing().schedule() == null;
  }

  private @Nullable RunFailure unmatchedCost() {
    return run == null || stopped || !isPlain() ? unmatchedAtGiveUp : run.unmatchedCost();
  }

  /**
   * Checks the costs of programs before the run's end, as {@link #close} does.
   *
   * @throws IllegalStateException if one has matched nothing so far
   */
  public void requireMatchedCosts() {
    RunFailure unmatched = unmatchedCost();
    if (unmatched != null) {
      throw new CannotEmulateException(new IllegalStateException(unmatched.message()));
    }
  }

  /**
   * Releases the resources of this emulation and of its variants that are still running.
   *
   * @throws IllegalStateException if it was not run to its end, and a program's cost has matched
   *     nothing
   */
  @Override
  public void close() {
    closePorts();
    try {
      variants.closeAll();
      requireMatchedCosts();
      if (run != null && !stopped && isPlain()) {
        run.reportMishaps();
      }
    } finally {
      unmatchedAtGiveUp = null;
      if (run != null) {
        run.close();
      }
      release();
    }
  }

  private void release() {
    variants.ended(this);
    if (ownJvms > 1 && jvms != null) {
      jvms.close();
      jvms = null;
    }
  }

  private Emulation control(Scenario what, RunListener progress) {
    Emulation control = of(what).options(usedOptions()).jvms(jvms).listener(progress);
    control.isControl = true;
    return control;
  }
}
