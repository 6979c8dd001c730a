package dev.cascade.study.cause;

import dev.cascade.analysis.AnswerSearch;
import dev.cascade.run.Ending;
import dev.cascade.run.RunResult;
import dev.cascade.run.batch.Runner;
import dev.cascade.run.result.Answer;
import dev.cascade.run.result.Episode;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeMap;

/** Proves the causes of a run's episodes by repeating the run without steps. */
public final class Ablation {
  /**
   * Events that the repetitions of a single run may take by default: some seconds. A budget in
   * events gives the same answer on every machine.
   */
  public static final long DEFAULT_BUDGET = 5_000_000;

  /** A budget that never runs out; the number of runs is still bounded by steps and seeds. */
  public static final long UNLIMITED = Long.MAX_VALUE;

  /** Episodes that are tested, the worst first; further ones keep their candidates. */
  private static final int EPISODES_MAX = 10;

  private final RunResult result;
  private final AnswerSearch search;
  private final List<Episode> tested;
  private final Repetitions repetitions;
  private final List<CauseSearch> searches = new ArrayList<>();

  /**
   * Plans a search that tests each cause with several seeds.
   *
   * @param result a run's result, with its series
   * @param budget events that the repetitions may take
   */
  public Ablation(RunResult result, long budget) {
    this(result, budget, false);
  }

  private Ablation(RunResult result, long budget, boolean mayUseOneSeed) {
    this.result = result;
    this.search = new AnswerSearch(result);
    this.tested = search.episodes().stream().limit(EPISODES_MAX).toList();
    this.repetitions = new Repetitions(result, tested, budget);
    for (int i = 0; i < tested.size(); i++) {
      Episode episode = tested.get(i);
      boolean isClearCut =
          mayUseOneSeed
              && tested.size() == 1
              && ClearCut.is(episode, search.stepsUpTo(episode), result.scenario().timing());
      searches.add(new CauseSearch(search, episode, new Trials(repetitions, i, isClearCut)));
    }
  }

  /** Plans a search that tests the cause of a clear-cut outage with the run's own seed alone. */
  public static Ablation quick(RunResult result, long budget) {
    return new Ablation(result, budget, true);
  }

  /**
   * The answer with proved causes, as far as a budget reaches; the runs take the calling thread.
   */
  public static Answer answer(RunResult result, long budget) {
    try (Runner runner = Runner.inCallingThread()) {
      return new Ablation(result, budget).answer(runner);
    }
  }

  /**
   * The least number of repetitions for a test with several seeds. It is 0 if nothing is to be
   * proved, the run cannot be repeated, or the budget would not settle the first episode that has
   * steps.
   */
  public int leastRuns() {
    if (result.end().ending() != Ending.COMPLETED || !result.isOpenToTrials()) {
      return 0;
    }
    int runs =
        searches.stream().mapToInt(CauseSearch::leastRuns).filter(n -> n > 0).findFirst().orElse(0);
    return repetitions.canAfford(runs) ? runs : 0;
  }

  /**
   * Runs the repetitions. Where the budget runs out or the runner is stopped, candidates remain.
   */
  public Answer answer(Runner runner) {
    boolean isWorthIt = leastRuns() > 0;
    repetitions.use(runner);
    List<Episode> episodes = new ArrayList<>();
    for (Episode episode : search.episodes()) {
      int index = episodes.size();
      episodes.add(
          isWorthIt && index < tested.size()
              ? searches.get(index).run()
              : search.withEnd(episode, new TreeMap<>()));
    }
    return search.answer(episodes);
  }
}
