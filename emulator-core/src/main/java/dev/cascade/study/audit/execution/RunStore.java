package dev.cascade.study.audit.execution;

import dev.cascade.run.EarlyEnd;
import dev.cascade.run.Emulation;
import dev.cascade.run.Ending;
import dev.cascade.run.RunResult;
import dev.cascade.run.batch.Batch;
import dev.cascade.run.batch.Evaluation;
import dev.cascade.run.batch.Finished;
import dev.cascade.run.batch.Runner;
import dev.cascade.run.batch.Variant;
import dev.cascade.scenario.ScenarioException;
import dev.cascade.study.audit.experiment.AuditedSystem;
import dev.cascade.study.audit.experiment.Experiment;
import dev.cascade.study.audit.experiment.Timetable;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.BiPredicate;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Does the runs of an audit, and keeps their observations. A run goes on while its result is open,
 * and also serves each system whose other settings had no {@link Occasions occasion} to act in it.
 */
public final class RunStore {
  /** One run: its length counts from the start of the triggers. */
  record Run(AuditedSystem subject, Experiment experiment, long seed, int length) {}

  /**
   * A run that ends at the first of some lengths at which it is not open.
   *
   * @param stages the same run at ascending lengths
   * @param isOpen called by the runs' threads, one at a time
   */
  record Plan(List<Run> stages, BiPredicate<Run, Observation> isOpen) {
    Plan(Run run) {
      this(List.of(run), (any, seen) -> false);
    }
  }

  /** The observations of one run, by length. */
  record Course(Map<Integer, Observation> stages) {}

  /** An observation, with the run that was done for it and the events of that. */
  record Kept(Run source, Observation observation, long events) {}

  final Map<Run, Kept> kept = new LinkedHashMap<>();

  AuditListener listener = new AuditListener() {};

  /**
   * The runs that were begun or reused, the reused ones, and the work as a {@link Cost} counts it.
   */
  int runs;

  public int reused;
  double work;

  private final Runner runner;
  private final Timetable times;
  private final Function<AuditedSystem, Run> standard;
  private final Map<List<AuditedSystem>, Optional<Occasions>> separating = new LinkedHashMap<>();
  private int finished;

  /** The rounds of runs that have ended. A run that outlives its round is not judged any more. */
  private int rounds;

  /** Creates a store in which a system's standard run says what is slow in its others. */
  RunStore(Runner runner, Timetable times, Function<AuditedSystem, Run> standard) {
    this.runner = runner;
    this.times = times;
    this.standard = standard;
  }

  @Nullable Observation get(Run run) {
    Kept one = kept.get(run);
    return one == null ? null : one.observation();
  }

  /** Returns the stage at which a plan has ended, or else the first one that is missing. */
  synchronized Run reached(Plan plan) {
    List<Run> stages = plan.stages();
    for (Run run : stages.subList(0, stages.size() - 1)) {
      Observation seen = get(run);
      if (seen == null || !plan.isOpen().test(run, seen)) {
        return run;
      }
    }
    return stages.get(stages.size() - 1);
  }

  /** Each run begins as soon as its scenario is read, while this thread reads the next. */
  void run(List<Plan> plans, BooleanSupplier isSpent) {
    for (int known = -1; known < kept.size(); ) {
      known = kept.size();
      Map<Run, Batch<Course>> begun = new LinkedHashMap<>();
      try {
        for (Plan plan : plans) {
          if (!kept.containsKey(reached(plan)) && !isSpent.getAsBoolean() && !reuse(plan)) {
            begin(plan, begun);
          }
        }
        begun.forEach((run, batch) -> batch.forEach(result -> keep(run, result)));
      } finally {
        begun.values().forEach(Batch::close);
        synchronized (this) { // closing does not wait for a run that is being judged
          rounds++;
        }
      }
    }
  }

  /** Takes the missing stages from other systems' runs; returns whether that ends the plan. */
  private boolean reuse(Plan plan) {
    while (!kept.containsKey(reached(plan))) {
      Run run = reached(plan);
      Optional<Kept> twin = kept.values().stream().filter(one -> serves(one, run)).findFirst();
      if (twin.isEmpty()) {
        return false;
      }
      kept.put(run, twin.get());
    }
    runs++;
    reused++;
    listener.onRun(++finished, work);
    return true;
  }

  private boolean serves(Kept done, Run run) {
    Observation seen = done.observation();
    return seen.problem() == null
        && separating(done.source(), run)
            .filter(one -> one.areAbsentFrom(seen.occasions()))
            .isPresent()
        && (run.equals(standard.apply(run.subject()))
            ? done.source().equals(standard.apply(done.source().subject()))
            : Objects.equals(standardOf(done.source()), standardOf(run)));
  }

  private @Nullable Observation standardOf(Run run) {
    return get(standard.apply(run.subject()));
  }

  private Optional<Occasions> separating(Run one, Run other) {
    if (one.seed() != other.seed()
        || one.length() != other.length()
        || !one.experiment().equals(other.experiment())) {
      return Optional.empty();
    }
    return separating
        .computeIfAbsent(
            List.of(one.subject(), other.subject()),
            any -> Occasions.separating(one.subject().scenario(), other.subject().scenario()))
        .filter(any -> released(one).equals(released(other)))
        .filter(any -> assumedUnlimited(one.subject()).equals(assumedUnlimited(other.subject())));
  }

  /** The paths of the missing limits that an observation's sentences call assumed. */
  private static List<String> assumedUnlimited(AuditedSystem subject) {
    return subject.guesses().stream()
        .filter(guess -> guess.value().equals("none"))
        .flatMap(guess -> guess.paths().stream())
        .toList();
  }

  /** The settings that a release is laid over. Any of them may decide whether it changes a part. */
  private static List<Object> released(Run run) {
    return run.experiment().triggers().stream()
        .filter(trigger -> trigger.settings().containsKey("set"))
        .map(trigger -> run.subject().outline.parts.get(trigger.target()))
        .<Object>map(part -> part == null ? run.subject() : part.outer().written())
        .toList();
  }

  /** A run waits for the next round if one under way may serve it. */
  private void begin(Plan plan, Map<Run, Batch<Course>> begun) {
    Run run = reached(plan);
    if (begun.containsKey(run)
        || begun.keySet().stream().anyMatch(other -> separating(other, run).isPresent())) {
      return;
    }
    List<Run> stages = plan.stages();
    try {
      boolean canGoOn = run.subject().scenario().thresholds().isEmpty(); // see EarlyEnd
      begun.put(
          run,
          start(plan, canGoOn ? stages.subList(stages.indexOf(run), stages.size()) : List.of(run)));
      runs++;
    } catch (ScenarioException unfit) {
      kept.put(run, new Kept(run, Observation.failed(unfit.problems().get(0).message()), 0));
    }
  }

  private Batch<Course> start(Plan plan, List<Run> stages) {
    Run last = stages.get(stages.size() - 1);
    Experiment experiment = last.experiment();
    Emulation emulation =
        last.subject().staged(times.patch(experiment, last.length()).set("seed", last.seed()));
    Observation usual = standardOf(last);
    TreeMap<Duration, Run> byEnd = new TreeMap<>();
    stages.forEach(run -> byEnd.put(Duration.ofSeconds(times.start() + run.length()), run));
    Map<Integer, Observation> seen = new TreeMap<>();
    Function<RunResult, Run> stage =
        result -> Objects.requireNonNull(byEnd.ceilingEntry(result.end().virtualTime())).getValue();
    Function<RunResult, Course> observe =
        result -> {
          Run run = stage.apply(result);
          if (result.end().ending() != Ending.COMPLETED || !seen.containsKey(run.length())) {
            seen.put(
                run.length(), Observation.of(result, times.start(), experiment.seconds(), usual));
          }
          return new Course(seen);
        };
    int round = rounds;
    emulation.earlyEnd(
        new EarlyEnd(
            List.copyOf(byEnd.headMap(byEnd.lastKey()).keySet()),
            soFar -> {
              Run run = stage.apply(soFar);
              Observation latest =
                  Objects.requireNonNull(observe.apply(soFar).stages().get(run.length()));
              synchronized (this) { // judging fills the caches of an outline
                return round < rounds || !plan.isOpen().test(run, latest);
              }
            }));
    String name = experiment.triggers().isEmpty() ? "undisturbed" : experiment.words();
    return runner.start(
        List.of(new Variant(name, any -> emulation)),
        List.of(last.seed()),
        Evaluation.of(Course.class, (variant, result) -> observe.apply(result)));
  }

  private void keep(Run first, Finished<Course> result) {
    long events = result.result().recording().events();
    result
        .value()
        .stages()
        .forEach(
            (length, observation) -> {
              Run run = new Run(first.subject(), first.experiment(), first.seed(), length);
              kept.put(run, new Kept(run, observation, events));
            });
    work += Cost.work((double) events, first.subject());
    listener.onRun(++finished, work);
  }
}
