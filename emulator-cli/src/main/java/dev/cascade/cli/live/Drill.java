package dev.cascade.cli.live;

import dev.cascade.analysis.AnswerSearch;
import dev.cascade.run.result.Answer;
import dev.cascade.run.Emulation;
import dev.cascade.run.RunOptions;
import dev.cascade.run.RunResult;
import dev.cascade.run.remote.RunPool;
import dev.cascade.scenario.Mitigation;
import dev.cascade.scenario.Remedy;
import dev.cascade.scenario.Scenario;
import dev.cascade.scenario.ScenarioException;
import dev.cascade.scenario.ScenarioFile;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.function.Consumer;
import java.util.function.Supplier;

/**
 * An on-call drill. The scenario's cause and steps are hidden until the run ends. The player is
 * paged when a property is violated or user requests fail. Afterwards each mitigation is run from
 * the time of the alert and ranked against the player's actions.
 */
public final class Drill implements AutoCloseable {
  /** Name of the player's run. */
  static final String BY_HAND = "what you did";

  /** Name of the run that all others are compared with. */
  public static final String NOBODY = "nobody acts";

  /** Ranks runs for display. */
  public interface Ranking {
    /** A line of headings, then one for each run, the best first. */
    List<List<String>> table(Map<String, List<Answer.Remedy>> runs);
  }

  private final Ranking ranking;
  private final Map<String, List<Answer.Remedy>> runs = new LinkedHashMap<>();
  private final List<Emulation> underWay = new ArrayList<>();
  private long pagedNanos = -1;
  private String violated = "";
  private double success = 1;
  private int left;
  private int done;
  private long comparingSince;
  private boolean isOver;
  private boolean isClosed;

  /** A drill that has not begun. */
  public Drill(Ranking ranking) {
    this.ranking = ranking;
  }

  /** Whether the run is over, so that nothing has to be hidden. */
  synchronized boolean isOver() {
    return isOver;
  }

  /** Returns when the player was paged; negative until then. */
  synchronized long pagedNanos() {
    return pagedNanos;
  }

  /** Returns the property that triggered the alert; empty if failed requests did. */
  synchronized String violated() {
    return violated;
  }

  /** Share of the users' requests that succeeded then, 0 to 1. */
  synchronized double success() {
    return success;
  }

  /** Returns the number of unfinished comparison runs. */
  synchronized int left() {
    return left;
  }

  /** Estimates the remaining time of the comparison runs; 0 until the first one finishes. */
  synchronized double secondsLeft() {
    return done == 0 ? 0 : (System.nanoTime() - comparingSince) / 1e9 / done * left;
  }

  /** All runs so far, ranked. */
  synchronized List<List<String>> table() {
    return ranking.table(runs);
  }

  /**
   * Updates the drill after a tick.
   *
   * @param file the scenario without anything done by hand
   * @param changed called after each comparison run
   * @return whether the player is paged in this tick
   */
  synchronized boolean follow(Branch branch, Supplier<ScenarioFile> file, Runnable changed) {
    boolean rings = pagedNanos < 0 && branch.alertNanos() >= 0;
    if (rings) {
      pagedNanos = branch.nowNanos();
      violated = branch.violated();
      success = branch.recording().success();
    }
    Answer own = branch.answer();
    if (own != null && !isOver) {
      end(branch, own, file, changed);
    }
    return rings;
  }

  private void end(Branch branch, Answer own, Supplier<ScenarioFile> file, Runnable changed) {
    isOver = true;
    if (pagedNanos >= 0) {
      runs.put(BY_HAND, List.of(new Answer.Remedy(BY_HAND, own.toll(), own.lasted())));
      ScenarioFile original = file.get();
      left = original.mitigations().size() + 1;
      comparingSince = System.nanoTime();
      Thread thread =
          new Thread(() -> compare(original, branch.scenario().timing().seed(), changed), "drill");
      thread.setDaemon(true);
      thread.start();
    }
  }

  private void compare(ScenarioFile file, long seed, Runnable changed) {
    try (RunPool pool = RunPool.of(RunOptions.DEFAULT, null, RunPool.Listener.NONE)) {
      List<Future<Boolean>> all = new ArrayList<>();
      all.add(submit(pool, changed, turn -> compare(turn, NOBODY, file.scenario(), seed)));
      for (Mitigation mitigation : file.mitigations()) {
        all.add(submit(pool, changed, turn -> compare(turn, file, mitigation.name(), seed)));
      }
      for (Future<Boolean> one : all) {
        one.get();
      }
    } catch (ExecutionException failed) {
      throw new IllegalStateException(failed);
    } catch (InterruptedException stopped) {
      Thread.currentThread().interrupt();
    }
  }

  /** Queues a comparison run; a failed run also counts as done. */
  private Future<Boolean> submit(
      RunPool pool, Runnable changed, Consumer<RunPool.Turn> comparison) {
    return pool.submit(
        turn -> {
          try {
            comparison.accept(turn);
          } finally {
            synchronized (this) {
              left--;
              done++;
            }
            changed.run();
          }
          return true;
        });
  }

  /**
   * Applies a mitigation at the time of the alert, or from the start if it cannot be applied
   * mid-run.
   */
  private void compare(RunPool.Turn turn, ScenarioFile file, String mitigation, long seed) {
    Duration end = file.scenario().timing().duration();
    try {
      Remedy remedy = file.remedy(mitigation);
      boolean isPossible = remedy.obstacles().isEmpty();
      Scenario scenario =
          isPossible
              ? file.applied(remedy, Duration.ofNanos(pagedNanos()), end)
              : file.scenario(mitigation);
      if (scenario.timing().duration().equals(end)) { // other lengths are not comparable
        String name = mitigation + (isPossible ? ", once you were paged" : ", from the start");
        compare(turn, name, scenario, seed);
      }
    } catch (ScenarioException cannotBeCombined) {
      // A mitigation that cannot be applied is left out of the ranking.
    }
  }

  private void compare(RunPool.Turn turn, String name, Scenario scenario, long seed) {
    Emulation emulation = Emulation.of(scenario.seed(seed));
    synchronized (this) {
      if (isClosed) {
        return;
      }
      underWay.add(emulation);
    }
    RunResult result = turn.run(emulation);
    synchronized (this) {
      underWay.remove(emulation);
    }
    if (result.end().ending().isWhole()) {
      Answer answer = AnswerSearch.of(result);
      synchronized (this) {
        runs.put(name, List.of(new Answer.Remedy(name, answer.toll(), answer.lasted())));
      }
    }
  }

  @Override
  public synchronized void close() {
    isClosed = true;
    underWay.forEach(Emulation::stop);
  }
}
