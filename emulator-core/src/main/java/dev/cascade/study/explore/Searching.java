package dev.cascade.study.explore;

import dev.cascade.node.Invariant;
import dev.cascade.run.Emulation;
import dev.cascade.run.RunResult;
import dev.cascade.run.Verdict;
import dev.cascade.run.WallClock;
import dev.cascade.run.batch.Batch;
import dev.cascade.run.batch.Evaluation;
import dev.cascade.run.batch.Finished;
import dev.cascade.run.batch.ResultLog;
import dev.cascade.run.batch.Runner;
import dev.cascade.run.batch.Variant;
import dev.cascade.scenario.Scenario;
import dev.cascade.scenario.Timing;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Iterator;
import java.util.List;
import java.util.Objects;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * One execution of a search: the runs that a kept one asks for, and then generations of new ones.
 */
final class Searching {
  /** The failures that are kept; each costs every later search a run. */
  private static final int FAILURES_MAX = 16;

  /** The work that a killed search loses. */
  private static final Duration SAVE_EVERY = Duration.ofSeconds(30);

  private final Search search;
  private final Runner runner;
  private final Search.Terms terms;
  private final Consumer<Tally> progress;
  private final Tally tally;
  private final Coverage coverage;

  /** Variants of one emulation share the text that other JVMs get. */
  private final Emulation base;

  private final SearchFile.@Nullable Content kept;
  private WallClock sinceSave = new WallClock();
  private @Nullable Planner planner;
  private @Nullable Look witness;
  private Search.@Nullable End end;
  private @Nullable RunResult firstHit;
  private int newRuns;
  private int branched;

  Searching(Search search, Runner runner, Search.Terms terms, Consumer<Tally> progress) {
    this.search = search;
    this.runner = runner;
    this.terms = terms;
    this.progress = progress;
    this.tally = new Tally(terms.enough());
    this.coverage = new Coverage(search.scenario(), search.properties());
    this.base =
        Emulation.of(search.scenario().schedule(search.schedule())).options(search.options());
    this.kept = terms.file() == null ? null : terms.file().read();
  }

  Search.Outcome run() {
    Planner.State state = kept == null ? anew() : resume(kept);
    if (end == null) {
      Planner plans = new Planner(state, branchesUntilNanos());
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
                        plans.patterns(),
                        plans.ignored() == 0
                            ? ""
                            : ", and %d sightings of others ignored".formatted(plans.ignored()))));
      }
      save();
    } else if (kept != null && terms.file() != null) {
      terms
          .file()
          .write(
              new SearchFile.Content(
                  failures(), kept.witness(), kept.history(), kept.firstSeed(), kept.state()));
    }
    return new Search.Outcome(
        tally, Objects.requireNonNullElse(end, Search.End.RUNS), coverage, firstHit);
  }

  private Planner.State anew() {
    return new Planner.State(0, terms.firstSeed(), List.of());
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

  private boolean takesBranches() {
    return search.scenario().drawsFaults()
        && search.seed() == null
        && search.schedule().branches().isEmpty();
  }

  /** Repeats the earlier failures, and finds out whether the rest still holds. */
  private Planner.State resume(SearchFile.Content earlier) {
    List<Plan> failures =
        earlier.failures().stream().filter(this::canRun).limit(FAILURES_MAX).toList();
    runAll(failures);
    if (end == null && canRun(earlier.witness())) {
      runAll(List.of(earlier.witness()));
    }
    if (end != null) {
      return anew();
    }
    Look last = tally.last();
    boolean isCurrent = last != null && historyOf(last).equals(earlier.history());
    Planner.State state = earlier.state();
    coverage.note(
        new Coverage.Line(
            "kept",
            (isCurrent
                    ? "went on after %d runs".formatted(state.runs())
                    : "began anew, as the system has changed")
                + (failures.isEmpty()
                    ? ""
                    : "; repeated %d of the earlier failures".formatted(failures.size()))));
    return isCurrent
        ? new Planner.State(
            state.runs(),
            earlier.firstSeed() == terms.firstSeed() ? state.nextSeed() : terms.firstSeed(),
            state.ways())
        : anew();
  }

  private boolean canRun(Plan plan) {
    return plan.branches().isEmpty() || takesBranches();
  }

  private String historyOf(Look run) {
    return ResultLog.digest(
        search.variant(run.plan()).hash(),
        search.properties().toString(),
        search.scenario().invariants().stream().map(Invariant::name).toList().toString(),
        run.traceHash(),
        run.contents().statesHash() + " " + run.contents().resultsHash());
  }

  /** Begins all runs at once, and counts them in their order. */
  private void runAll(List<Plan> plans) {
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
    }
  }

  private void count(Plan plan, RunResult result) {
    Look look = Look.of(result, plan, search.properties());
    coverage.add(result, look);
    firstHit = firstHit == null && look.isHit() ? result : firstHit;
    if (planner != null) {
      // A cure changes a run with a violation, so another is the better witness.
      witness = witness == null || !look.isHit() ? look : witness;
      newRuns++;
      branched += plan.branches().isEmpty() ? 0 : 1;
      planner.add(plan, result.findings().checks().sightings());
    }
    if (!tally.add(look, planner != null && plan.branches().isEmpty())) {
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

  private List<Plan> failures() {
    return Stream.concat(
            Stream.concat(tally.hits().stream(), Stream.ofNullable(tally.failed())).map(Look::plan),
            kept == null ? Stream.empty() : kept.failures().stream())
        .distinct()
        .limit(FAILURES_MAX)
        .toList();
  }

  private void save() {
    if (terms.file() != null && planner != null && witness != null) {
      terms
          .file()
          .write(
              new SearchFile.Content(
                  failures(),
                  witness.plan(),
                  historyOf(witness),
                  terms.firstSeed(),
                  planner.state()));
    }
    sinceSave = new WallClock();
  }
}
