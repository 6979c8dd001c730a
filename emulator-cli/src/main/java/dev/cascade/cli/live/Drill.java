package dev.cascade.cli.live;

import dev.cascade.run.Emulation;
import dev.cascade.run.batch.Finished;
import dev.cascade.run.batch.Runner;
import dev.cascade.run.batch.Variant;
import dev.cascade.run.result.Answer;
import dev.cascade.run.result.RemedyResult;
import dev.cascade.scenario.Remedy;
import dev.cascade.scenario.Scenario;
import dev.cascade.scenario.ScenarioException;
import dev.cascade.scenario.ScenarioFile;
import dev.cascade.study.compare.Comparison;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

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

  private static final String FROM_THE_START = ", from the start";

  /** Ranks runs for display. */
  public interface Ranking {
    /** A line of headings, then one for each run, the best first. */
    List<List<String>> table(Map<String, List<RemedyResult>> runs);
  }

  private final Ranking ranking;
  private final Map<String, List<RemedyResult>> runs = new LinkedHashMap<>();
  private long pagedNanos = -1;
  private String violated = "";
  private double success = 1;
  private int left;
  private int done;
  private long comparingSince;
  private boolean isOver;
  private @Nullable Runner runner;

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

  /** All runs so far, ranked; empty until the run in which nobody acts has shown the demand. */
  synchronized List<List<String>> table() {
    return runs.containsKey(NOBODY) ? ranking.table(runs) : List.of();
  }

  /** The names of the runs with a mitigation that the player could not have applied. */
  synchronized List<String> fromTheStart() {
    return runs.keySet().stream().filter(name -> name.endsWith(FROM_THE_START)).toList();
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
      runs.put(BY_HAND, List.of(own.asRemedy(BY_HAND)));
      ScenarioFile original = file.get();
      left = original.mitigations().size() + 1;
      comparingSince = System.nanoTime();
      Runner cores = Runner.onAllCores();
      runner = cores;
      long seed = branch.scenario().timing().seed();
      Thread thread = new Thread(() -> compare(cores, original, seed, changed), "drill");
      thread.setDaemon(true);
      thread.start();
    }
  }

  /**
   * Applies a mitigation at the time of the alert, or from the start if it cannot be applied
   * mid-run; empty if its run would not be comparable.
   */
  private Optional<Variant> variant(ScenarioFile file, String mitigation) {
    Duration end = file.scenario().timing().duration();
    try {
      Remedy remedy = file.remedy(mitigation);
      boolean isPossible = remedy.obstacles().isEmpty();
      Scenario scenario =
          isPossible
              ? file.applied(remedy, Duration.ofNanos(pagedNanos()), end)
              : file.scenario(mitigation);
      String name = mitigation + (isPossible ? ", once you were paged" : FROM_THE_START);
      return Optional.of(variant(name, scenario))
          .filter(any -> scenario.timing().duration().equals(end));
    } catch (ScenarioException cannotBeCombined) {
      return Optional.empty();
    }
  }

  private static Variant variant(String name, Scenario scenario) {
    return Variant.of(name, Emulation.of(scenario));
  }

  private void compare(Runner on, ScenarioFile file, long seed, Runnable changed) {
    Runner.Listener listener =
        new Runner.Listener() {
          @Override
          public void onFinished(Finished<?> run) {
            add(run);
            changed.run();
          }
        };
    try (on) {
      List<Variant> variants = new ArrayList<>(List.of(variant(NOBODY, file.scenario())));
      file.mitigations().forEach(one -> variant(file, one.name()).ifPresent(variants::add));
      synchronized (this) {
        left = variants.size();
      }
      Comparison.of(on.listener(listener), variants, List.of(seed));
    } finally {
      synchronized (this) {
        left = 0;
      }
      changed.run();
    }
  }

  private synchronized void add(Finished<?> run) {
    left--;
    done++;
    if (run.result().end().ending().isWhole() && run.value() instanceof RemedyResult cost) {
      runs.put(run.variant().name(), List.of(cost));
    }
  }

  @Override
  public synchronized void close() {
    if (runner != null) {
      runner.stop();
    }
  }
}
