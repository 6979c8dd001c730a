package dev.cascade.study.audit.execution;

import dev.cascade.run.batch.Runner;
import dev.cascade.scenario.Scenario;
import dev.cascade.study.audit.execution.RunStore.Plan;
import dev.cascade.study.audit.execution.RunStore.Run;
import dev.cascade.study.audit.experiment.AuditedSystem;
import dev.cascade.study.audit.experiment.Experiment;
import dev.cascade.study.audit.experiment.Timetable;
import dev.cascade.study.audit.system.Flow;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Judges experiments within a budget of runs. */
public final class ExperimentRunner {
  /**
   * An experiment on a system.
   *
   * @param isFullSize whether no smaller system may stand in for it
   */
  public record Trial(AuditedSystem subject, Experiment experiment, long seed, boolean isFullSize) {
    public Trial(AuditedSystem subject, Experiment experiment, long seed) {
      this(subject, experiment, seed, false);
    }

    public Trial atFullSize() {
      return new Trial(subject, experiment, seed, true);
    }
  }

  /** Seeds beside the first that must show a finding too, as for the causes of a run. */
  public static final int FURTHER_SEEDS = 2;

  /** Experiments that are run side by side before their results are looked at. */
  public static final int PORTION = 16;

  /** Requests and calls a second above which the undisturbed run is shortened; a guess. */
  private static final double BUSY_HOPS = 3_000;

  public final Timetable times;

  /** The events of a run from which it takes shortcuts. */
  private final long largeEvents;

  /** The seed of the search; those after it confirm. */
  public final long seed;

  public final RunStore store;

  private final Runner runner;
  private @Nullable Reductions reductions;
  private int limit;

  /** For trials at full size: the time after which a smaller system's longest run had no harm. */
  private final Map<Trial, Integer> endsOfHarm = new LinkedHashMap<>();

  private final Map<AuditedSystem, Set<Flow>> drifting = new LinkedHashMap<>();

  /** The time that is kept for later stages, if the runner has a limit. */
  private Duration keptTime = Duration.ZERO;

  public ExperimentRunner(Runner runner, Timetable times, long seed, int limit, long largeEvents) {
    this.largeEvents = largeEvents;
    this.runner = runner;
    this.times = times;
    this.seed = seed;
    this.limit = limit;
    this.store = new RunStore(runner, times, subject -> undisturbed(subject, seed));
  }

  public int runs() {
    return store.runs;
  }

  /** The work of all runs so far, as a {@link Cost} counts it. */
  public double work() {
    return store.work;
  }

  /** The events of a system's undisturbed run, at the usual length; 0 if it was not done. */
  public long events(AuditedSystem subject) {
    RunStore.Kept usual = store.kept.get(undisturbed(subject, seed));
    return (usual == null ? 0 : usual.events())
        * (times.start() + times.length(Experiment.NONE, Timetable.RECOVERY))
        / (times.start() + undisturbedLength(subject));
  }

  public boolean isLarge(AuditedSystem subject) {
    return events(subject) > largeEvents;
  }

  public void limit(int mostRuns) {
    limit = mostRuns;
  }

  public void listener(AuditListener newListener) {
    store.listener = newListener;
  }

  /** Switches to reduced systems for all experiments that are not asked for at full size. */
  public Reductions reduce(AuditedSystem audited) {
    reductions =
        new Reductions(
            audited, Objects.requireNonNull(usual(audited, seed)), one -> usual(one, seed));
    return reductions;
  }

  /** The system on which an experiment is run. */
  public Reductions.Reduced reduced(AuditedSystem subject, Experiment experiment) {
    return reductions == null
        ? new Reductions.Reduced(subject, 1)
        : reductions.of(subject, experiment);
  }

  /** Whether a smaller system stands in for this one in an experiment. */
  public boolean reduces(AuditedSystem subject, Experiment experiment) {
    return !reduced(subject, experiment).subject().equals(subject);
  }

  /** Does some work with a share of the runs and of the time that are left. */
  public void within(double share, Runnable stage) {
    within(runs() + (int) (share * (limit - runs())), share, stage);
  }

  /** Does some work until this many runs are done in all, with a share of the time that is left. */
  public void within(int most, double timeShare, Runnable stage) {
    int whole = limit;
    Duration kept = keptTime;
    limit = most;
    runner
        .timeLeft()
        .ifPresent(
            left ->
                keptTime =
                    kept.plusNanos(
                        (long) ((1 - timeShare) * Math.max(0, left.minus(kept).toNanos()))));
    stage.run();
    limit = whole;
    keptTime = kept;
  }

  public boolean isSpent() {
    return runs() >= limit || runner.isStopped() || isLate();
  }

  private boolean isLate() {
    return runner.hasAtMost(keptTime);
  }

  /** The reason why no further run is done, as a clause. */
  public String whySpent() {
    return runner.isStopped()
        ? "the audit was stopped"
        : isLate() ? "the time ran out" : "the budget ran out";
  }

  /** How to get the runs that were not done, as a sentence. */
  public String howToGoOn() {
    return runner.isStopped()
        ? "To go on, let the audit run longer."
        : "To go on, double %s, or narrow the audit with --only."
            .formatted(isLate() ? "--for" : "--budget");
  }

  /** The undisturbed run of a system as it is; null if the budget is spent. */
  public @Nullable Observation usual(AuditedSystem subject, long itsSeed) {
    Run run = undisturbed(subject, itsSeed);
    observe(List.of(run));
    return store.get(run);
  }

  /** The undisturbed run of the system on which an experiment is run. */
  public @Nullable Observation usual(AuditedSystem subject, long itsSeed, Experiment experiment) {
    return usual(reduced(subject, experiment).subject(), itsSeed);
  }

  /** Runs several systems undisturbed, side by side. */
  public void prepare(List<AuditedSystem> subjects) {
    run(subjects.stream().map(one -> undisturbed(one, seed)).toList());
  }

  private AuditedSystem standIn(Trial trial) {
    return trial.isFullSize()
        ? trial.subject()
        : reduced(trial.subject(), trial.experiment()).subject();
  }

  private int undisturbedLength(AuditedSystem subject) {
    return largeEvents < Long.MAX_VALUE && subject.outline.hopsPerSecond() > BUSY_HOPS
        ? Timetable.GLIMPSE
        : times.length(Experiment.NONE, Timetable.RECOVERY);
  }

  private Run undisturbed(AuditedSystem subject, long itsSeed) {
    return new Run(subject, Experiment.NONE, itsSeed, undisturbedLength(subject));
  }

  /** One experiment; null if the budget is spent. */
  public @Nullable Effect effect(AuditedSystem subject, Experiment experiment, long itsSeed) {
    Trial trial = new Trial(subject, experiment, itsSeed);
    return effects(List.of(trial), effect -> {}).get(trial);
  }

  public Map<Trial, Effect> effects(List<Trial> trials) {
    return effects(trials, effect -> {});
  }

  /**
   * Runs experiments side by side, each until its harm has ended or is known to last.
   *
   * @param listener hears each result as soon as it is final
   * @return in the order of the trials; it lacks those that the budget did not reach
   */
  public Map<Trial, Effect> effects(List<Trial> trials, Consumer<Effect> listener) {
    Map<Trial, Effect> effects = new LinkedHashMap<>();
    // In portions, so that a budget also reaches the long runs, and results come early.
    for (int from = 0; from < trials.size(); from += PORTION) {
      List<Trial> some = trials.subList(from, Math.min(trials.size(), from + PORTION));
      lengths(some, this::allLengths)
          .forEach(
              (trial, length) ->
                  judged(trial, length)
                      .flatMap(effect -> withoutDrift(trial, effect))
                      .flatMap(effect -> withoutRestart(trial, effect))
                      .ifPresent(
                          effect -> {
                            noteEndOfHarm(trial, effect);
                            effects.put(trial, effect);
                            listener.accept(effect);
                          }));
    }
    return effects;
  }

  /**
   * Runs an experiment until it has recovered, but no longer than usual; null if the budget is
   * spent.
   */
  public @Nullable Effect glance(Trial trial) {
    return glances(List.of(trial), one -> IntStream.of(firstLength(one), usualLength(one)))
        .get(trial);
  }

  /** Runs experiments for the usual length, so that their shares of harm can be compared. */
  public Map<Trial, Effect> glances(List<Trial> trials) {
    return glances(trials, trial -> IntStream.of(usualLength(trial)));
  }

  private Map<Trial, Effect> glances(List<Trial> trials, Function<Trial, IntStream> choices) {
    Map<Trial, Effect> effects = new LinkedHashMap<>();
    lengths(trials, choices)
        .forEach(
            (trial, length) ->
                judged(trial, length)
                    .flatMap(effect -> withoutRestart(trial, effect))
                    .ifPresent(effect -> effects.put(trial, effect)));
    return effects;
  }

  /** A run of a given length, as counts; null if the budget is spent. */
  public @Nullable Observation observed(AuditedSystem subject, Experiment experiment, int length) {
    return observed(new Run(reduced(subject, experiment).subject(), experiment, seed, length))
        .orElse(null);
  }

  private Optional<Observation> observed(Run run) {
    observe(List.of(run));
    return Optional.ofNullable(store.get(run));
  }

  /** Such a run of several systems, without undisturbed ones; it lacks those beyond the budget. */
  public List<Observation> observed(
      List<AuditedSystem> subjects, Experiment experiment, long itsSeed, int length) {
    List<Run> wanted =
        subjects.stream().map(one -> new Run(one, experiment, itsSeed, length)).toList();
    run(wanted);
    return wanted.stream().flatMap(run -> Stream.ofNullable(store.get(run))).toList();
  }

  /**
   * A run may end soon after its trigger, unless something has to start again. A small system also
   * waits for the users' timeouts, and for all that can do harm late.
   */
  private int firstLength(Trial trial) {
    Experiment experiment = trial.experiment();
    if (experiment.waitsForStarts() || largeEvents == Long.MAX_VALUE) {
      return usualLength(trial);
    }
    if (reductions != null) {
      return times.briefLength(experiment);
    }
    boolean passes =
        !experiment.isPermanent()
            && (experiment.seconds() > 0 || experiment.family() == Experiment.Family.ROLLOUT);
    return passes && !mayHarmLate(trial.subject())
        ? times.length(experiment, Timetable.BRIEF_RECOVERY)
        : usualLength(trial);
  }

  private boolean mayHarmLate(AuditedSystem subject) {
    Observation usual = store.get(undisturbed(subject, seed));
    Scenario scenario = subject.scenario();
    return usual == null
        || !usual.queues().isEmpty()
        || !scenario.thresholds().isEmpty()
        || scenario.properties().stream().anyMatch(one -> one.forDuration() != null);
  }

  private int usualLength(Trial trial) {
    return times.length(trial.experiment(), Timetable.RECOVERY);
  }

  private int longestLength(Trial trial) {
    return times.length(trial.experiment(), Timetable.LONG_RECOVERY);
  }

  /** A run at full size may also end about when a smaller system had recovered for good. */
  private IntStream allLengths(Trial trial) {
    Integer end = endsOfHarm.get(trial);
    IntStream between =
        end == null
            ? IntStream.empty()
            : IntStream.iterate(
                    end + Timetable.RECOVERY,
                    length -> length <= end + 2 * Timetable.RECOVERY,
                    length -> length + Timetable.BRIEF_RECOVERY)
                .filter(length -> length > usualLength(trial) && length < longestLength(trial));
    return IntStream.concat(
        IntStream.of(firstLength(trial), usualLength(trial)),
        IntStream.concat(between, IntStream.of(longestLength(trial))));
  }

  private void noteEndOfHarm(Trial trial, Effect effect) {
    boolean isLongestWithoutDrift =
        effect.observation().equals(store.get(run(trial, longestLength(trial))));
    if (effect.isReduced()
        && isLongestWithoutDrift
        && effect.isOver()
        && !mayHarmLate(trial.subject())) {
      endsOfHarm.put(trial.atFullSize(), effect.endOfHarm());
    }
  }

  /** Runs each experiment to the first of its lengths that shows enough, and returns that. */
  private Map<Trial, Integer> lengths(List<Trial> trials, Function<Trial, IntStream> choices) {
    observe(trials.stream().map(trial -> undisturbed(standIn(trial), trial.seed())).toList());
    Map<Trial, Plan> plans = new LinkedHashMap<>();
    for (Trial trial : trials) {
      Observation usual = store.get(undisturbed(standIn(trial), trial.seed()));
      if (usual != null) {
        plans.put(
            trial,
            new Plan(
                choices.apply(trial).distinct().mapToObj(length -> run(trial, length)).toList(),
                (run, seen) ->
                    isOpen(trial, judged(trial, run, seen, usual, UnchangedRelease.NONE))));
      }
    }
    store.run(List.copyOf(plans.values()), this::isSpent);
    Map<Trial, Integer> lengths = new LinkedHashMap<>();
    plans.forEach((trial, plan) -> lengths.put(trial, store.reached(plan).length()));
    return lengths;
  }

  private boolean isOpen(Trial trial, Effect effect) {
    if (effect.length() < usualLength(trial)) {
      return !effect.hasRecovered() || effect.isUnsettled();
    }
    if (effect.length() > usualLength(trial)) {
      return !effect.isOver();
    }
    boolean neverStarts =
        largeEvents < Long.MAX_VALUE
            && trial.experiment().family() == Experiment.Family.SLOW_START
            && effect.podEffects().isLooping()
            && effect.harms().isEmpty();
    return effect.isUnsettled() && !neverStarts;
  }

  private Run run(Trial trial, int length) {
    return new Run(standIn(trial), trial.experiment(), trial.seed(), length);
  }

  /**
   * Compares a run of the longest length with an undisturbed one as long; empty if the budget is
   * spent. One that ended as on a smaller system relies on the comparison there.
   */
  private Optional<Effect> withoutDrift(Trial trial, Effect effect) {
    if (effect.length() < longestLength(trial)) {
      return Optional.of(effect);
    }
    Observation usual = store.get(undisturbed(standIn(trial), trial.seed()));
    Observation first = store.get(run(trial, usualLength(trial)));
    if (usual == null || first == null || !Drift.mayExplain(effect, usual, trial.seed() == seed)) {
      return Optional.of(effect);
    }
    Run control = new Run(standIn(trial), Experiment.NONE, trial.seed(), effect.length());
    Drift drift = observed(control).map(alone -> new Drift(usual, alone)).orElse(null);
    if (drift == null) {
      return Optional.empty();
    }
    drifting
        .computeIfAbsent(trial.subject(), any -> new TreeSet<>())
        .addAll(drift.failingFlowsIn(effect.observation()));
    return judged(
        trial,
        effect.length(),
        drift.removedFrom(effect.observation(), first),
        UnchangedRelease.NONE);
  }

  /** The flows that a long run of a system, or of a smaller one, has harmed without a trigger. */
  public List<Flow> driftingFlows(AuditedSystem subject) {
    return List.copyOf(drifting.getOrDefault(subject, Set.of()));
  }

  /**
   * Compares a harmful release with one that changes nothing; empty if the budget is spent. Both
   * run for longer if the restart leaves too little time to see the new version at work.
   */
  private Optional<Effect> withoutRestart(Trial trial, Effect effect) {
    Experiment unchanged = UnchangedRelease.of(trial.experiment()).orElse(null);
    if (unchanged == null || effect.kind() == null) {
      return Optional.of(effect);
    }
    AuditedSystem subject = standIn(trial);
    Trial restart = new Trial(subject, unchanged, seed, true);
    UnchangedRelease first =
        Optional.ofNullable(
                lengths(List.of(restart), one -> IntStream.of(firstLength(one), usualLength(trial)))
                    .get(restart))
            .map(length -> store.get(run(restart, length)))
            .map(UnchangedRelease::new)
            .orElse(null);
    if (first == null) {
      return Optional.empty();
    }
    boolean endsLate =
        Objects.requireNonNull(usual(subject, seed)).all().stream()
            .anyMatch(flow -> first.untilSeconds(flow) > usualLength(trial) - Timetable.RECOVERY);
    if (!endsLate && !first.run().podEffects().isUnderWay()) {
      return judged(trial, effect.length(), effect.observation(), first);
    }
    int length = endsLate ? times.length(unchanged, Timetable.LONG_RECOVERY) : effect.length();
    Observation own =
        length == effect.length()
            ? effect.observation()
            : observed(run(trial, length)).orElse(null);
    return observed(new Run(subject, unchanged, seed, length))
        .flatMap(control -> judged(trial, length, own, new UnchangedRelease(control)));
  }

  private Optional<Effect> judged(Trial trial, int length) {
    return judged(trial, length, store.get(run(trial, length)), UnchangedRelease.NONE);
  }

  private Optional<Effect> judged(
      Trial trial, int length, @Nullable Observation observation, UnchangedRelease control) {
    Run run = run(trial, length);
    Observation usual = store.get(undisturbed(run.subject(), run.seed()));
    return observation == null || usual == null
        ? Optional.empty()
        : Optional.of(judged(trial, run, observation, usual, control));
  }

  private Effect judged(
      Trial trial, Run run, Observation seen, Observation usual, UnchangedRelease control) {
    return Effect.of(
        run.experiment(),
        usual.problem() == null ? seen : usual,
        usual,
        control,
        trial.subject(),
        times,
        run.length(),
        !run.subject().equals(trial.subject()));
  }

  /**
   * A system's undisturbed run with the first seed says what is slow in all others, so it is first.
   */
  private void observe(List<Run> wanted) {
    run(wanted.stream().map(run -> undisturbed(run.subject(), seed)).toList());
    run(
        wanted.stream()
            .filter(run -> store.get(undisturbed(run.subject(), seed)) != null)
            .toList());
  }

  private void run(List<Run> wanted) {
    store.run(wanted.stream().map(Plan::new).toList(), this::isSpent);
  }
}
