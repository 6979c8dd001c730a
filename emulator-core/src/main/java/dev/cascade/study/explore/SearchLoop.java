package dev.cascade.study.explore;

import dev.cascade.engine.agent.SharedState;
import dev.cascade.fault.FaultKind;
import dev.cascade.node.Invariant;
import dev.cascade.run.Design;
import dev.cascade.run.Emulation;
import dev.cascade.run.RunResult;
import dev.cascade.run.Verdict;
import dev.cascade.run.Version;
import dev.cascade.run.WallClock;
import dev.cascade.run.batch.Batch;
import dev.cascade.run.batch.Evaluation;
import dev.cascade.run.batch.Finished;
import dev.cascade.run.batch.ResultLog;
import dev.cascade.run.batch.Runner;
import dev.cascade.run.batch.Variant;
import dev.cascade.scenario.Scenario;
import dev.cascade.scenario.Timing;
import dev.cascade.schedule.Branch;
import dev.cascade.search.Plan;
import dev.cascade.search.Planner;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Iterator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * One execution of a search: the runs that a kept one asks for, and then generations of new ones.
 */
final class SearchLoop {
  /** The wait for abandoned runs, which stop when their engine next pauses. */
  private static final Duration STOP_WITHIN = Duration.ofSeconds(10);

  /** The work that a killed search loses. */
  private static final Duration SAVE_EVERY = Duration.ofSeconds(30);

  private final Search search;

  private final Search.Terms terms;
  private final Consumer<Tally> progress;
  private final Tally tally;
  private final Coverage coverage;

  /** Variants of one emulation share the text that other JVMs get. */
  private final Emulation base;

  private final SearchFile.Content kept;
  private final String key;
  private final List<Plan> examples = new ArrayList<>();
  private final Set<Plan> hits = new LinkedHashSet<>();
  private int fewestGaps = Integer.MAX_VALUE;
  private Runner runner;
  private @Nullable Supplier<Runner> later;
  private WallClock sinceSave = new WallClock();
  private @Nullable Planner planner;
  private @Nullable SearchRun witness;
  private Search.@Nullable End end;
  private @Nullable RunResult firstHit;
  private int newRuns;
  private int branched;

  SearchLoop(
      Search search,
      Runner runner,
      @Nullable Supplier<Runner> later,
      Search.Terms terms,
      Consumer<Tally> progress) {
    this.search = search;
    this.runner = runner;
    this.terms = terms;
    this.progress = progress;
    this.tally = new Tally(terms.enough());
    this.coverage = new Coverage(search.scenario(), search.properties());
    this.base =
        Emulation.of(search.scenario().schedule(search.schedule())).options(search.options());
    this.later = later;
    this.kept = terms.file() == null ? SearchFile.Content.EMPTY : terms.file().read();
    this.key = terms.file() == null ? "" : keyOf(search);
  }

  Search.Outcome run() {
    Planner.State state = terms.file() == null ? anew() : resume();
    if (end == null) {
      Planner plans = new Planner(state, branchesUntilNanos(), crashesPrograms());
      planner = plans;
      while (end == null && newRuns < terms.runs()) {
        runAll(plans.next(terms.runs() - newRuns));
      }
      if (branched > 0) {
        coverage.note(
            new Coverage.Line(
                "branches",
                "in %d runs; %d patterns were reached%s"
                    .formatted(
                        branched,
                        plans.patterns().size(),
                        plans.patterns().ignored() == 0
                            ? ""
                            : ", and %d sightings of others ignored"
                                .formatted(plans.patterns().ignored()))));
      }
      if (branched > 0 || crashesPrograms()) {
        plans
            .points()
            .summary()
            .ifPresent(text -> coverage.note(new Coverage.Line("crash points", text)));
      }
    }
    if (newRuns == 0 && end == Search.End.TIME && tally.runs() > 0) {
      coverage.addGap("The repeats of the kept search took all the time. Maybe allow more?");
    }
    save();
    return new Search.Outcome(
        tally, Objects.requireNonNullElse(end, Search.End.RUNS), coverage, firstHit);
  }

  private Planner.State anew() {
    return Planner.State.first(terms.firstSeed());
  }

  /** A search that counts deviations needs independent runs, and so has no branches. */
  private long branchesUntilNanos() {
    Timing timing = search.scenario().timing();
    return terms.enough() == 1 && takesBranches()
        ? timing
            .warmup()
            .plus(Objects.requireNonNull(search.scenario().faults()).period(timing.measured()))
            .toNanos()
        : 0;
  }

  private boolean crashesPrograms() {
    Scenario scenario = search.scenario();
    return scenario.drawsFaults()
        && Design.runsPrograms(scenario)
        && Objects.requireNonNull(scenario.faults()).kinds().stream()
            .anyMatch(
                kind -> kind.kind() == FaultKind.Type.CRASH || kind.kind() == FaultKind.Type.KILL);
  }

  private boolean takesBranches() {
    return search.scenario().drawsFaults()
        && search.seed() == null
        && search.schedule().branches().isEmpty();
  }

  /** Repeats the earlier failures, and finds out whether the rest still holds. */
  private Planner.State resume() {
    repeat(kept.failures());
    String failures =
        tally.runs() == 0 ? "" : "; repeated %d of the earlier failures".formatted(tally.runs());
    SearchFile.Reached earlier =
        kept.searches().stream().filter(one -> key.equals(one.key())).findFirst().orElse(null);
    repeat(earlier == null ? List.of() : List.of(earlier.witness()));
    SearchRun last = tally.last();
    if (end != null) {
      return anew();
    } else if (earlier == null || last == null || !historyOf(last).equals(earlier.history())) {
      String reason =
          kept.searches().isEmpty()
              ? "no earlier search was kept"
              : "the kept one has other code or settings";
      coverage.note(new Coverage.Line("kept", "began anew, as " + reason + failures));
      return anew();
    }
    for (Plan example : earlier.examples()) {
      repeat(fewestGaps == 0 ? List.of() : List.of(example));
    }
    Planner.State state = earlier.state();
    coverage.note(
        new Coverage.Line("kept", "went on after %d runs%s".formatted(state.runs(), failures)));
    return earlier.firstSeed() == terms.firstSeed()
        ? state
        : new Planner.State(state.runs(), terms.firstSeed(), state.ways(), state.points());
  }

  private void repeat(List<Plan> plans) {
    runAll(plans.stream().filter(plan -> plan.branches().isEmpty() || takesBranches()).toList());
  }

  private static String keyOf(Search search) {
    Scenario scenario = search.variant(new Plan(1, List.of()));
    return ResultLog.digest(
        String.valueOf(Version.of()),
        scenario.hash(),
        search.properties().toString(),
        scenario.invariants().stream().map(Invariant::name).toList().toString(),
        scenario.topology().stream().map(ResultLog::codeOf).toList().toString(),
        Long.toString(new SharedState(scenario.topology()).codeHash()));
  }

  private static String historyOf(SearchRun run) {
    return run.traceHash() + " " + run.contents().statesHash() + " " + run.contents().resultsHash();
  }

  private void runAll(List<Plan> plans) {
    int alone = later == null ? 0 : Math.min(1, plans.size());
    runAtOnce(plans.subList(0, alone));
    if (later != null && alone > 0 && end == null) {
      runner = later.get();
      later = null;
    }
    runAtOnce(plans.subList(alone, plans.size()));
  }

  /** Begins all runs at once, and counts them in their order. */
  private void runAtOnce(List<Plan> plans) {
    if (end != null) {
      return;
    }
    List<Batch<Verdict>> batches = new ArrayList<>();
    try {
      for (Plan plan : plans) {
        Variant variant =
            new Variant(
                Scenario.BASE,
                any -> base.withChoices(search.seedOf(plan), search.scheduleOf(plan)));
        batches.add(runner.start(List.of(variant), List.of(plan.seed()), Evaluation.VERDICT));
      }
      for (int i = 0; i < plans.size() && end == null; i++) {
        Iterator<Finished<Verdict>> run = batches.get(i).iterator();
        if (run.hasNext()) {
          count(plans.get(i), run.next().result());
        } else {
          end = runner.isStopped() ? Search.End.INTERRUPTED : Search.End.TIME;
        }
      }
    } finally {
      Collections.reverse(batches); // or a thread that comes free would begin the next
      batches.forEach(Batch::close);
      WallClock wait = new WallClock();
      if (!runner.isStopped() && !runner.isOutOfTime()) {
        batches.forEach(batch -> batch.awaitAbandoned(STOP_WITHIN.minus(wait.elapsed())));
      }
    }
  }

  private void count(Plan plan, RunResult result) {
    SearchRun look = SearchRun.of(result, plan, search.properties());

    firstHit = firstHit == null && look.isHit() ? result : firstHit;
    if (planner != null) {
      // A cure changes a run with a violation, so another is the better witness.
      witness = witness == null || !look.isHit() ? look : witness;
      newRuns++;
      branched += plan.branches().stream().allMatch(Branch::isCrashPoint) ? 0 : 1;
      planner.add(plan, result.findings().checks().sightings());
    }
    boolean isSample = planner != null && plan.branches().isEmpty();
    if (look.isHit() && !hits.add(plan)) {
      if (isSample) {
        tally.addToRate(look);
      }
      return; // a kept failure that a new search has reached again
    }
    coverage.add(result, look);
    if (terms.file() != null && fewestGaps > 0 && coverage.gaps().size() < fewestGaps) {
      fewestGaps = coverage.gaps().size();
      examples.add(plan);
    }
    if (!tally.add(look, isSample)) {
      end = tally.failed() == null ? Search.End.FOUND : Search.End.FAILED;
      return;
    }
    progress.accept(tally);
    if (newRuns > 0 && terms.isOutOfTime().getAsBoolean()) {
      end = Search.End.TIME;
    } else if (sinceSave.elapsed().compareTo(SAVE_EVERY) > 0) {
      save();
    }
  }

  private void save() {
    if (terms.file() != null) {
      // The next search must not pass by going on behind the run that left a gap.
      boolean isInconclusive = hits.isEmpty() && !coverage.gaps().isEmpty();
      terms
          .file()
          .write(
              kept.with(
                  Stream.concat(
                      hits.stream(), Stream.ofNullable(tally.failed()).map(SearchRun::plan)),
                  planner == null || witness == null || isInconclusive
                      ? null
                      : new SearchFile.Reached(
                          key,
                          witness.plan(),
                          historyOf(witness),
                          examples,
                          terms.firstSeed(),
                          planner.state())));
    }
    sinceSave = new WallClock();
  }
}
