package dev.cascade.study.audit;

import dev.cascade.run.batch.Runner;
import dev.cascade.scenario.Scenario;
import dev.cascade.study.audit.RunStore.Plan;
import dev.cascade.study.audit.RunStore.Run;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Judges experiments within a budget of runs. */
final class Lab {
  /**
   * An experiment on a system.
   *
   * @param isFullSize whether no smaller system may stand in for it
   */
  record Trial(Subject subject, Disturbance disturbance, long seed, boolean isFullSize) {
    Trial(Subject subject, Disturbance disturbance, long seed) {
      this(subject, disturbance, seed, false);
    }

    Trial atFullSize() {
      return new Trial(subject, disturbance, seed, true);
    }
  }

  /** Seeds beside the first that must show a finding too, as for the causes of a run. */
  static final int FURTHER_SEEDS = 2;

  /** Experiments that are run side by side before their results are looked at. */
  static final int PORTION = 16;

  /** Requests and calls a second above which the undisturbed run is shortened; a guess. */
  private static final double BUSY_HOPS = 3_000;

  final Timetable times;

  /** The events of a run from which it takes shortcuts. */
  private final long largeEvents;

  /** The seed of the search; those after it confirm. */
  final long seed;

  final RunStore store;

  private final Runner runner;
  private @Nullable Reductions reductions;
  private int limit;

  /** The time that is kept for later stages, if the runner has a limit. */
  private Duration keptTime = Duration.ZERO;

  Lab(Runner runner, Timetable times, long seed, int limit, long largeEvents) {
    this.largeEvents = largeEvents;
    this.runner = runner;
    this.times = times;
    this.seed = seed;
    this.limit = limit;
    this.store = new RunStore(runner, times, subject -> undisturbed(subject, seed));
  }

  int runs() {
    return store.runs;
  }

  /** The work of all runs so far, as a {@link Cost} counts it. */
  double work() {
    return store.work;
  }

  /** The events of a system's undisturbed run, at the usual length; 0 if it was not done. */
  long events(Subject subject) {
    RunStore.Kept usual = store.kept.get(undisturbed(subject, seed));
    return (usual == null ? 0 : usual.events())
        * (times.start() + times.length(Disturbance.NONE, Timetable.RECOVERY))
        / (times.start() + undisturbedLength(subject));
  }

  boolean isLarge(Subject subject) {
    return events(subject) > largeEvents;
  }

  void limit(int mostRuns) {
    limit = mostRuns;
  }

  void listener(AuditListener newListener) {
    store.listener = newListener;
  }

  /** Switches to reduced systems for all experiments that are not asked for at full size. */
  Reductions reduce(Subject audited) {
    reductions =
        new Reductions(
            audited, Objects.requireNonNull(usual(audited, seed)), one -> usual(one, seed));
    return reductions;
  }

  /** The system on which an experiment is run. */
  Reductions.Reduced reduced(Subject subject, Disturbance disturbance) {
    return reductions == null
        ? new Reductions.Reduced(subject, 1)
        : reductions.of(subject, disturbance);
  }

  /** Whether a smaller system stands in for this one in an experiment. */
  boolean reduces(Subject subject, Disturbance disturbance) {
    return !reduced(subject, disturbance).subject().equals(subject);
  }

  /** Does some work with a share of the runs and of the time that are left. */
  void within(double share, Runnable stage) {
    within(runs() + (int) (share * (limit - runs())), share, stage);
  }

  /** Does some work until this many runs are done in all, with a share of the time that is left. */
  void within(int most, double timeShare, Runnable stage) {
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

  boolean isSpent() {
    return runs() >= limit || runner.isStopped() || isLate();
  }

  private boolean isLate() {
    return runner.hasAtMost(keptTime);
  }

  /** The reason why no further run is done, as a clause. */
  String whySpent() {
    return runner.isStopped()
        ? "the audit was stopped"
        : isLate() ? "the time ran out" : "the budget ran out";
  }

  /** How to get the runs that were not done, as a sentence. */
  String howToGoOn() {
    return runner.isStopped()
        ? "To go on, let the audit run longer."
        : "To go on, double %s, or narrow the audit with --only."
            .formatted(isLate() ? "--for" : "--budget");
  }

  /** The undisturbed run of a system as it is; null if the budget is spent. */
  @Nullable Observation usual(Subject subject, long itsSeed) {
    Run run = undisturbed(subject, itsSeed);
    observe(List.of(run));
    return store.get(run);
  }

  /** The undisturbed run of the system on which an experiment is run. */
  @Nullable Observation usual(Subject subject, long itsSeed, Disturbance disturbance) {
    return usual(reduced(subject, disturbance).subject(), itsSeed);
  }

  /** Runs several systems undisturbed, side by side. */
  void prepare(List<Subject> subjects) {
    run(subjects.stream().map(one -> undisturbed(one, seed)).toList());
  }

  private Subject standIn(Trial trial) {
    return trial.isFullSize()
        ? trial.subject()
        : reduced(trial.subject(), trial.disturbance()).subject();
  }

  private int undisturbedLength(Subject subject) {
    return largeEvents < Long.MAX_VALUE && subject.outline.hopsPerSecond() > BUSY_HOPS
        ? Timetable.GLIMPSE
        : times.length(Disturbance.NONE, Timetable.RECOVERY);
  }

  private Run undisturbed(Subject subject, long itsSeed) {
    return new Run(subject, Disturbance.NONE, itsSeed, undisturbedLength(subject));
  }

  /** One experiment; null if the budget is spent. */
  @Nullable Effect effect(Subject subject, Disturbance disturbance, long itsSeed) {
    Trial trial = new Trial(subject, disturbance, itsSeed);
    return effects(List.of(trial), effect -> {}).get(trial);
  }

  Map<Trial, Effect> effects(List<Trial> trials) {
    return effects(trials, effect -> {});
  }

  /**
   * Runs experiments side by side, each until its harm has ended or is known to last.
   *
   * @param listener hears each result as soon as it is final
   * @return in the order of the trials; it lacks those that the budget did not reach
   */
  Map<Trial, Effect> effects(List<Trial> trials, Consumer<Effect> listener) {
    Map<Trial, Effect> effects = new LinkedHashMap<>();
    // In portions, so that a budget also reaches the long runs, and results come early.
    for (int from = 0; from < trials.size(); from += PORTION) {
      List<Trial> some = trials.subList(from, Math.min(trials.size(), from + PORTION));
      lengths(
              some,
              trial ->
                  IntStream.of(
                      firstLength(trial),
                      usualLength(trial),
                      times.length(trial.disturbance(), Timetable.LONG_RECOVERY)))
          .forEach(
              (trial, length) ->
                  judged(trial, length)
                      .flatMap(effect -> withoutDrift(trial, effect))
                      .flatMap(effect -> withoutRestart(trial, effect))
                      .ifPresent(
                          effect -> {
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
  @Nullable Effect glance(Trial trial) {
    return glances(List.of(trial), one -> IntStream.of(firstLength(one), usualLength(one)))
        .get(trial);
  }

  /** Runs experiments for the usual length, so that their shares of harm can be compared. */
  Map<Trial, Effect> glances(List<Trial> trials) {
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
  @Nullable Observation observed(Subject subject, Disturbance disturbance, int length) {
    return observed(new Run(reduced(subject, disturbance).subject(), disturbance, seed, length))
        .orElse(null);
  }

  private Optional<Observation> observed(Run run) {
    observe(List.of(run));
    return Optional.ofNullable(store.get(run));
  }

  /** Such a run of several systems, without undisturbed ones; it lacks those beyond the budget. */
  List<Observation> observed(
      List<Subject> subjects, Disturbance disturbance, long itsSeed, int length) {
    List<Run> wanted =
        subjects.stream().map(one -> new Run(one, disturbance, itsSeed, length)).toList();
    run(wanted);
    return wanted.stream().flatMap(run -> Stream.ofNullable(store.get(run))).toList();
  }

  /**
   * A run may end soon after its trigger, unless something has to start again. A small system also
   * waits for the users' timeouts, and for all that can do harm late.
   */
  private int firstLength(Trial trial) {
    Disturbance disturbance = trial.disturbance();
    if (disturbance.waitsForStarts() || largeEvents == Long.MAX_VALUE) {
      return usualLength(trial);
    }
    if (reductions != null) {
      return times.briefLength(disturbance);
    }
    Observation usual = store.get(undisturbed(trial.subject(), seed));
    Scenario scenario = trial.subject().scenario();
    boolean passes =
        !disturbance.isPermanent()
            && (disturbance.seconds() > 0 || disturbance.family() == Disturbance.Family.ROLLOUT);
    return passes
            && usual != null
            && usual.queues().isEmpty()
            && scenario.thresholds().isEmpty()
            && scenario.properties().stream().allMatch(one -> one.forDuration() == null)
        ? times.length(disturbance, Timetable.BRIEF_RECOVERY)
        : usualLength(trial);
  }

  private int usualLength(Trial trial) {
    return times.length(trial.disturbance(), Timetable.RECOVERY);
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
    boolean neverStarts =
        largeEvents < Long.MAX_VALUE
            && trial.disturbance().family() == Disturbance.Family.SLOW_START
            && effect.upsets().isLooping()
            && effect.harms().isEmpty();
    return effect.isUnsettled() && !neverStarts;
  }

  private Run run(Trial trial, int length) {
    return new Run(standIn(trial), trial.disturbance(), trial.seed(), length);
  }

  /** Compares a lengthened run with an undisturbed one as long; empty if the budget is spent. */
  private Optional<Effect> withoutDrift(Trial trial, Effect effect) {
    if (effect.length() <= usualLength(trial)) {
      return Optional.of(effect);
    }
    Observation usual = store.get(undisturbed(standIn(trial), trial.seed()));
    Observation first = store.get(run(trial, usualLength(trial)));
    if (usual == null || first == null || !Drift.mayExplain(effect, usual, trial.seed() == seed)) {
      return Optional.of(effect);
    }
    Run control = new Run(standIn(trial), Disturbance.NONE, trial.seed(), effect.length());
    return observed(control)
        .map(alone -> new Drift(usual, alone).removedFrom(effect.observation(), first))
        .flatMap(rest -> judged(trial, effect.length(), rest, UnchangedRelease.NONE));
  }

  /**
   * Compares a harmful release with one that changes nothing; empty if the budget is spent. Both
   * run for longer if the restart leaves too little time to see the new version at work.
   */
  private Optional<Effect> withoutRestart(Trial trial, Effect effect) {
    Disturbance unchanged = UnchangedRelease.of(trial.disturbance()).orElse(null);
    if (unchanged == null || effect.kind() == null) {
      return Optional.of(effect);
    }
    Subject subject = standIn(trial);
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
    if (!endsLate && !first.run().upsets().isUnderWay()) {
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
        run.disturbance(),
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
