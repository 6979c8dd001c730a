package dev.cascade.run;

import dev.cascade.engine.Engine;
import dev.cascade.engine.FullMemory;
import dev.cascade.engine.MessageCounts;
import dev.cascade.engine.RecordedEvent;
import dev.cascade.engine.RunFailure;
import dev.cascade.engine.UsedBinaries;
import dev.cascade.engine.WorkCounts;
import dev.cascade.engine.host.CpuUse;
import dev.cascade.engine.remote.Workforce;
import dev.cascade.metrics.Readings;
import dev.cascade.metrics.SeriesStore;
import dev.cascade.node.Metrics;
import dev.cascade.node.RealClients;
import dev.cascade.property.Occurrence;
import dev.cascade.run.method.Method;
import dev.cascade.scenario.Scenario;
import dev.cascade.scenario.Timing;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * One execution of a scenario. The engine runs to the next tick or step and pauses all shards; then
 * metrics are sampled and evaluated, and faults and operator actions are applied. A thread that
 * reads while another one advances the run holds its lock.
 */
public final class Run implements AutoCloseable {
  /** A paced run moves this often on the wall clock: often enough to look smooth. */
  private static final long PACED_SLICE_NANOS = 50_000_000;

  /**
   * How often a real-time run checks whether to stop: often enough to react to Ctrl-C, seldom
   * enough that its threads rarely wait for each other.
   */
  private static final long REAL_SLICE_NANOS = 200_000_000;

  /**
   * Wall time between snapshots, the most that a killed run loses; writing takes a few percent of
   * it.
   */
  private static final long SNAPSHOT_EVERY_NANOS = 10_000_000_000L;

  /** The part of a run after which the shards' work is compared: one twentieth. */
  private static final int BALANCED_AFTER = 20;

  private Scenario scenario;
  private final RunOptions options;
  private final RunListener listener;
  private final BooleanSupplier stopped;
  private final Witness witness;
  private final boolean control;
  private final boolean isLocal;

  private final WallClock clock;
  private final long endNanos;
  private final long samplingNanos;
  private final ShardMetrics metrics;
  private final SeriesStore series = new SeriesStore();
  private final Readings readings;
  private final RunJournal journal;
  private final ProgramLog log = new ProgramLog();
  private final UsedBinaries binaries = new UsedBinaries();
  private final Engine engine;
  private final ShardChoice shardChoice;
  private final Requests requests;
  private final Method method;
  private final ArrivalLog arrivals;
  private final Judges judges;
  private final List<Occurrence> stepsSinceTick = new ArrayList<>();
  private final Set<String> stepsDone = new LinkedHashSet<>();
  private final Checkpoints.Recorder recorder = new Checkpoints.Recorder();

  private Check check = Check.NONE;
  private long changes;
  private long workNanos; // real time in the engine

  private long lastTickNanos;
  private long lastStepNanos = Long.MIN_VALUE;
  private long snapshotNanos;
  private boolean begun;
  private boolean isBalanced;
  private boolean mayWarn;
  private boolean isClosed;
  private @Nullable Ending ending;
  private @Nullable RunFailure failure;

  /** Observes a run and may stop it; used for replays. */
  public interface Witness {
    /** Ignores the run. */
    Witness NONE = (engine, timeNanos) -> true;

    /** Called after setup, before the first event. */
    default void onStart(Engine engine) {}

    /** Wraps each host's metrics to observe their updates. */
    default Function<String, Metrics> watching(Function<String, Metrics> metrics) {
      return metrics;
    }

    /** Called at each tick while all shards are paused; returns whether to continue. */
    boolean onTick(Engine engine, long timeNanos);

    /** A time at which {@link #look} is called, also between ticks. */
    default long lookNanos() {
      return Long.MAX_VALUE;
    }

    default void look(Engine engine) {}
  }

  /** Checks that a run repeats an earlier one, and throws if it does not. */
  public interface Check {
    /** Checks nothing: for a repeat in the JVM that made the run. */
    Check NONE = new Check() {};

    /** Called at each tick while all shards are paused. */
    default void onTick(Engine engine, long timeNanos) {}

    /** Called with the result, also if the witness has stopped the run. */
    default void onEnd(RunResult result) {}
  }

  public Run(
      Scenario scenario,
      RunOptions options,
      RunListener listener,
      BooleanSupplier stopped,
      Witness witness,
      boolean control) {
    this(scenario, options, listener, stopped, witness, control, new WallClock(), null);
  }

  /**
   * Creates a run that may be spread over several JVMs.
   *
   * @param workforce other JVMs that take a share of the hosts; null if there are none
   */
  Run(
      Scenario scenario,
      RunOptions options,
      RunListener listener,
      BooleanSupplier stopped,
      Witness witness,
      boolean control,
      WallClock clock,
      @Nullable Workforce workforce) {
    this.clock = clock;
    this.scenario = scenario;
    this.options = options;
    this.listener = listener;
    this.stopped = stopped;
    this.witness = witness;
    this.control = control;
    this.isLocal = workforce == null;
    this.arrivals = new ArrivalLog(scenario);
    String serial =
        scenario.timing().schedule() != null
            ? "A run with a schedule"
            : Design.needsOneShard(scenario);
    if (serial != null && workforce != null) {
      throw new UnsupportedScenarioException(
          serial + " needs all hosts in one JVM. Maybe leave out --jvms or --cluster?");
    }
    Timing timing = scenario.timing();
    this.endNanos = timing.duration().toNanos();
    this.samplingNanos = timing.sampling().toNanos();
    this.readings = new Readings(series, timing.warmup().toNanos());
    this.journal = new RunJournal(listener);
    this.judges = new Judges(scenario, readings, journal);
    Blueprint blueprint = Design.linked(() -> Blueprint.of(scenario));
    this.metrics = new ShardMetrics(witness::watching, timing.sampling()).timingGaugesOf(scenario);
    Design design = Design.linked(() -> Design.of(scenario, blueprint, options));
    this.engine =
        Design.linked(() -> new Engine(design.settings(), design.entries(), metrics, workforce));
    boolean mayChoose =
        scenario.timing().schedule() == null && !options.isRealTime() && serial == null;
    this.shardChoice = new ShardChoice(mayChoose ? options.shardsMax() : 1, engine::prospect);
    this.mayWarn = options.pace().isMax();
    this.requests = new Requests(engine, endNanos / samplingNanos);
    this.method = new Method(scenario, engine, blueprint, journal, this::onStep, readings);
  }

  /** Runs until the run ends, for any reason. */
  public RunResult execute() {
    start();
    while (!isOver()) {
      advanceTo(endNanos);
    }
    return result();
  }

  /** Runs until the run ends, or the check throws. */
  public RunResult execute(Check newCheck) {
    check = newCheck;
    RunResult result = execute();
    check.onEnd(result);
    return result;
  }

  /** Prepares the run; must be called first. */
  void start() {
    witness.onStart(engine);
    try {
      FirstStart disks = FirstStart.of(scenario, stopped);
      engine.boot();
      disks.installIn(engine, scenario.timing().seed());
    } catch (LinkageError unfit) {
      throw Design.refusal(unfit);
    }
    failure = engine.failure();
  }

  /** Whether the run has ended, for any reason. */
  synchronized boolean isOver() {
    return failure != null || ending != null;
  }

  @Nullable RunFailure failure() {
    return failure;
  }

  /**
   * Advances to the next tick or step, but not past the given time. Pauses do not affect the run's
   * result.
   */
  synchronized void advanceTo(long timeNanos) {
    try {
      step(timeNanos);
    } catch (LinkageError unfit) {
      throw Design.refusal(unfit);
    } catch (OutOfMemoryError full) {
      FullMemory.release();
      if (!Design.runsPrograms(scenario)) {
        throw full;
      }
      engine.outOfMemory(full);
      failure = engine.failure();
    }
  }

  private void step(long timeNanos) {
    long look = witness.lookNanos() > engine.nowNanos() ? witness.lookNanos() : endNanos;
    advance(
        Math.min(
            Math.min(timeNanos, Math.min(look, endNanos)),
            Math.min(lastTickNanos + samplingNanos, method.nextTimeNanos())));
    long now = engine.nowNanos();
    if (failure == null && now == witness.lookNanos()) {
      witness.look(engine);
    }
    if (failure == null && (now == lastTickNanos + samplingNanos || now == endNanos)) {
      tick(now);
    }
    act(now);
  }

  /** Virtual time, in nanoseconds since the start. */
  synchronized long nowNanos() {
    return engine.nowNanos();
  }

  /** Time of the next tick, in nanoseconds since the start. */
  synchronized long nextTickNanos() {
    return Math.min(endNanos, lastTickNanos + samplingNanos);
  }

  /** The earliest time to which it must be advanced for anything to happen. */
  long nextDueNanos() {
    long event = arrivals.hasUndelivered() ? nowNanos() : engine.nextEventNanos();
    return Math.min(Math.min(nextTickNanos(), method.nextTimeNanos()) - 1, event) + 1;
  }

  /** Lets something arrive from a real port, after the steps of this instant. */
  void arrive(String load, RealClients.Kind kind, long request, String path, String httpMethod) {
    arrivals.add(new RealClients.Arrival(nowNanos(), load, kind, request, path, httpMethod));
    if (kind == RealClients.Kind.CLOSED) {
      method.portClosed();
    }
  }

  /** The faults that no request has met so far, or until the run was closed. */
  synchronized List<MissedFault> unmetFaults() {
    if (!isClosed && failure == null) {
      method.lookAgain();
    }
    return method.unmet();
  }

  /** How many steps of the method have been done or undone. */
  long changes() {
    return changes;
  }

  Engine engine() {
    return engine;
  }

  /** Whether a step of the method was done. */
  synchronized boolean hasDone(String step) {
    return stepsDone.contains(step);
  }

  /** When the latest step of the method was done; {@link Long#MIN_VALUE} before the first. */
  synchronized long lastStepNanos() {
    return lastStepNanos;
  }

  private void onStep(Occurrence step) {
    lastStepNanos = step.timeNanos();
    stepsSinceTick.add(step);
    stepsDone.add(step.name());
  }

  /** All metric readings up to the last tick. */
  Readings readings() {
    return readings;
  }

  /**
   * Switches to a scenario with additional steps, none scheduled before now.
   *
   * @return false if a run of that scenario would not have reached the current state
   */
  synchronized boolean goOnAs(Scenario next) {
    if (isOver()
        || !scenario.differsInStepsAtMost(next)
        || ((Design.countsRequests(next) || Design.impairsPrograms(next))
            && (engine.shards() > 1 || engine.teamwork() != null))
        || !Design.stalledEntries(next).equals(Design.stalledEntries(scenario))
        || !method.takeStepsOf(next, engine.nowNanos())) {
      return false;
    }
    scenario = next;
    if (next.steadyState() == null) {
      begun = true; // nothing is tested before the first step
      judges.forgetSteadyState();
    }
    return true;
  }

  /** Work done so far, by cause and outcome. */
  synchronized WorkCounts work() {
    return engine.work();
  }

  synchronized Map<String, CpuUse> cpuUse() {
    return engine.cpuUse();
  }

  /** Completes the run now if its result so far, without the checks at an end, passes a test. */
  synchronized void completeIf(Predicate<RunResult> isEnough) {
    if (isOver()) {
      return;
    }
    List<MissedFault> unmet = unmetFaults();
    RunResult.Findings findings =
        judges.findings(Ending.COMPLETED, method.missed(), unmet, false, Checks.NONE);
    if (isEnough.test(result(Ending.COMPLETED, findings, engine.messages(), engine.work(), null))) {
      ending = Ending.COMPLETED;
    }
  }

  /** Returns the failure for a cost without a match so far, unless the run has another problem. */
  synchronized @Nullable RunFailure unmatchedCost() {
    boolean isSound = failure == null && (ending == null || ending == Ending.COMPLETED);
    if (isClosed
        || !isSound
        || nowNanos() == 0
        || !Design.runsPrograms(scenario)
        || judges.hasFailed()) {
      return null;
    }
    return new Checking(scenario, engine, method.quietFromNanos(), nowNanos()).unmatchedCost();
  }

  /** Reports the failures that programs have survived, if a test leaves before the run's end. */
  synchronized void reportMishaps() {
    boolean isLeft = failure == null && (ending == null || ending == Ending.STOPPED);
    if (isLeft && !isClosed && isLocal && Design.runsPrograms(scenario)) {
      new ProgramMishaps(engine.mishaps()).reportAtOnce();
    }
  }

  /** Aborts the run at its current time. */
  synchronized void giveUp() {
    if (!isOver()) {
      ending = Ending.STOPPED;
    }
  }

  /** Runs the engine to the given time at the requested pace. */
  private void advance(long timeNanos) {
    Pace pace = options.pace();
    while (engine.nowNanos() < Math.min(timeNanos, method.nextTimeNanos())
        && failure == null
        && ending == null) {
      long next = timeNanos;
      if (options.isRealTime()) { // the engine itself waits for the wall clock
        next = Math.min(timeNanos, engine.nowNanos() + REAL_SLICE_NANOS);
      } else if (!pace.isMax()) {
        long slice = Math.max(1, (long) (PACED_SLICE_NANOS * pace.factor()));
        next = Math.min(timeNanos, engine.nowNanos() + slice);
        clock.await((long) (next / pace.factor()));
      }
      long begunNanos = clock.elapsedNanos();
      engine.runUntil(Math.min(next, arrivals.deliver(engine)));
      workNanos += clock.elapsedNanos() - begunNanos;
      failure = engine.failure();
      checkWhetherToEnd();
    }
  }

  private void checkWhetherToEnd() {
    Duration limit = options.timeLimit();
    if (stopped.getAsBoolean()) {
      ending = Ending.STOPPED;
    } else if (limit != null && clock.elapsed().compareTo(limit) >= 0) {
      ending = Ending.TIME_LIMIT;
    }
  }

  private void tick(long now) {
    engine.gather();
    series.tick(now, metrics.registries());
    requests.tick();
    for (Occurrence occurrence : occurrences()) {
      judges.onEvent(occurrence);
      method.onEvent(occurrence);
    }
    judges.onTick(now);
    method.onTick(now);
    lastTickNanos = now;
    int hosts = engine.hostCount();
    if (recorder.wantsNext(hosts, endNanos / samplingNanos + 1)) {
      recorder.take(
          now, engine.histories(), options.checked() ? engine.wireHistories() : new TreeMap<>());
    }
    listener.onProgress(
        new Progress(
            Duration.ofNanos(now),
            scenario.timing().duration(),
            engine.eventCount(),
            hosts,
            judges.states(),
            control,
            engine.eventsOfMembers()));
    // Real clients would have to wait while a snapshot is written.
    if (!control
        && !arrivals.areExpected()
        && clock.elapsedNanos() - snapshotNanos >= SNAPSHOT_EVERY_NANOS) {
      listener.onSnapshot(
          new Snapshot(now, series, MetricVocabulary.metrics(scenario), journal.entries()));
      snapshotNanos = clock.elapsedNanos();
    }
    warnOfSlowdown(now);
    int shards =
        shardChoice.shards(new ShardChoice.Progress(engine.eventCount(), now, workNanos), endNanos);
    if (shards > engine.shards() && engine.inspection().operations().isEmpty()) {
      engine.spread(shards);
    } else if (!isBalanced && now >= endNanos / BALANCED_AFTER) {
      isBalanced = true;
      boolean isShared = engine.shards() > 1 || engine.eventsOfMembers().size() > 1;
      if (isShared && !options.isRealTime()) {
        engine.balance();
      }
    }
    check.onTick(engine, now);
    if (!witness.onTick(engine, now)) {
      ending = Ending.STOPPED;
    } else if (now >= endNanos || engine.inspection().story().isOver(now)) {
      ending = Ending.COMPLETED;
    } else if (options.failFast() && judges.hasFailed()) {
      ending = Ending.FAIL_FAST;
    }
  }

  private void warnOfSlowdown(long now) {
    if (mayWarn) {
      Slowdown.Sharing sharing =
          new Slowdown.Sharing(
              engine.eventsOfMembers().size(),
              engine.shards(),
              Runtime.getRuntime().availableProcessors());
      Slowdown slowdown =
          Slowdown.of(
              sharing,
              engine.hasDirectWindows(),
              engine.eventCount(),
              engine.threadTime(),
              now,
              endNanos);
      if (slowdown != null) {
        mayWarn = false;
        listener.onSlowdown(slowdown);
      }
    }
  }

  /** Process events and executed steps since the last tick, in time order. */
  private List<Occurrence> occurrences() {
    List<Occurrence> all = new ArrayList<>(stepsSinceTick);
    stepsSinceTick.clear();
    for (RecordedEvent event : binaries.take(log.takeLines(engine.takeEvents()))) {
      all.add(new Occurrence(event.timeNanos(), event.name(), event.fields(), event.host()));
      journal.event(event.timeNanos(), event.name(), event.process(), event.fields());
    }
    // Stable: at one instant a step comes before what it caused.
    all.sort(java.util.Comparator.comparingLong(Occurrence::timeNanos));
    return all;
  }

  /** Executes the faults and operator actions scheduled up to now. */
  private void act(long now) {
    while (failure == null && ending == null && method.nextTimeNanos() <= now) {
      if (!begun) {
        begun = true;
        if (!judges.isSteady(now)) {
          ending = Ending.STEADY_STATE;
          return;
        }
      }
      method.doNext();
      changes++;
      failure = engine.failure();
    }
  }

  /** Builds the result; call it once, after the run has ended. */
  RunResult result() {
    return result(null, false);
  }

  /**
   * Builds the result of a run that may have had real ports.
   *
   * @param isPlain false for a repeat, and for a run of a study, which judges all runs' costs
   *     together
   */
  RunResult result(@Nullable PortReport ports, boolean isPlain) {
    long now = engine.nowNanos();
    MessageCounts messages = engine.messages();
    WorkCounts work = engine.work();
    if (failure == null && messages.missing() != 0) {
      failure = unbalanced(now, messages);
    } else if (failure == null && work.isOverdrawn()) {
      failure = overdrawn(now, work);
    }
    Checking checking = new Checking(scenario, engine, method.quietFromNanos(), now);
    String jvmProblem = Design.runsPrograms(scenario) ? engine.jvmProblem().orElse(null) : null;
    if (jvmProblem != null) { // it may be the reason of any other failure
      failure = checking.refusal("the system", jvmProblem);
    }
    if (failure == null && ending == Ending.COMPLETED) {
      failure = checking.swallowedError();
    }
    if (failure == null && ending == Ending.COMPLETED) {
      failure = checking.failedStart();
    }
    Checks checks =
        checking.checks(failure, ending != null && ending.isWhole(), method.drawn(), series);
    failure = Checking.failure(checks, failure);
    if (failure == null && ending == Ending.COMPLETED && isPlain) {
      RunFailure unmatched = checking.unmatchedCost();
      failure =
          unmatched == null || judges.hasViolation() ? null : unmatched; // which may be its reason
    }
    if (!checks.with(Checks.Outcome.VIOLATED).isEmpty() && ending == null) {
      judges.cutShort(occurrences());
    } else if (Design.runsPrograms(scenario)) {
      var unused = occurrences(); // for the lines since the last tick
    }
    Ending how = failure != null || ending == null ? Ending.FAILED : ending;
    if (how == Ending.COMPLETED) {
      judges.testAfter(now);
    }
    RunResult.Findings findings =
        judges.findings(
            how, method.finish(), unmetFaults(), ports != null && ports.isTooLate(), checks);
    journal.end(now, how, findings.verdict());
    return result(how, findings, messages, work, ports);
  }

  private RunResult result(
      Ending how,
      RunResult.Findings findings,
      MessageCounts messages,
      WorkCounts work,
      @Nullable PortReport ports) {
    return new RunResult(
        arrivals.into(scenario),
        options.shards(engine.shards()).pace(ports == null ? options.pace() : new Pace(1)),
        new RunResult.End(how, Duration.ofNanos(engine.nowNanos()), clock.elapsed(), failure),
        findings,
        new RunResult.Recording(
            engine.traceHash(),
            engine.eventCount(),
            messages,
            work,
            series,
            MetricVocabulary.metrics(scenario),
            journal.entries(),
            requests.result(),
            recorder.checkpoints(),
            engine.scheduleCounts(),
            engine.lag(),
            engine.teamwork(),
            ports,
            engine.census(),
            log.merged(scenario, method.drawn(), journal.entries(), failure),
            binaries.hashes()));
  }

  private static RunFailure unbalanced(long now, MessageCounts messages) {
    return new RunFailure(
        RunFailure.Kind.CONSERVATION,
        now,
        "the engine",
        ("The accounts do not balance: %d sent + %d duplicated are %d more than %d handled + %d"
                + " dropped + %d lost in crashes + %d queued + %d in flight.")
            .formatted(
                messages.sent(),
                messages.duplicated(),
                messages.missing(),
                messages.handled(),
                messages.droppedTotal(),
                messages.lostInCrashes(),
                messages.queued(),
                messages.inFlight()),
        List.of(),
        null);
  }

  private static RunFailure overdrawn(long now, WorkCounts work) {
    return new RunFailure(
        RunFailure.Kind.CONSERVATION,
        now,
        "the engine",
        "The work ledger does not balance: more was settled than done, as %s is left."
            .formatted(work.unfinished()),
        List.of(),
        null);
  }

  @Override
  public void close() {
    try {
      // Other JVMs may be gone; their faults stay as they were at the last tick.
      if (!isClosed && isLocal && !isOver()) {
        method.lookAgain();
      }
    } finally {
      isClosed = true;
      engine.close();
    }
  }
}
