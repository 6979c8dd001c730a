package dev.cascade.run;

import dev.cascade.scenario.Scenario;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CancellationException;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Control runs, whose measurements are subtracted from those of the main run. Identical controls
 * run once, optionally on a background thread during the main run.
 */
final class ControlRuns implements AutoCloseable {
  /** Runs a scenario as a control. */
  interface Runner {
    /**
     * Runs it to its end.
     *
     * @param unwanted whether the run has been cancelled
     * @param shown whether its progress is displayed
     */
    RunResult run(Scenario scenario, BooleanSupplier unwanted, BooleanSupplier shown);
  }

  /** Measurements of a control run; null if it did not come to its end. */
  private record Outcome(@Nullable Map<String, @Nullable Double> measurements) {}

  private final Map<String, Scenario> controls;
  private final Map<String, FutureTask<Outcome>> runs = new LinkedHashMap<>(); // by hash
  private final Thread owner = Thread.currentThread();
  private volatile boolean isOwnerWaiting;
  private volatile boolean unwanted;

  /**
   * Controls that have not run yet.
   *
   * @param controls by the name of the measurement
   */
  ControlRuns(Map<String, Scenario> controls, Runner runner) {
    this.controls = controls;
    for (Scenario control : controls.values()) {
      runs.computeIfAbsent(
          control.hash(), hash -> new FutureTask<>(() -> outcome(control, runner)));
    }
  }

  private Outcome outcome(Scenario control, Runner runner) {
    RunResult result = runner.run(control, () -> unwanted, this::isShown);
    return new Outcome(
        result.end().ending() == Ending.COMPLETED ? result.findings().measurements() : null);
  }

  private boolean isShown() {
    return isOwnerWaiting || Thread.currentThread().equals(owner);
  }

  /** Starts the control runs on a background thread. */
  void startBeside() {
    if (!runs.isEmpty()) {
      Thread thread = new Thread(this::runAll, "cascade-controls");
      thread.setDaemon(true);
      thread.start();
    }
  }

  private void runAll() {
    runs.values().forEach(FutureTask::run); // skips tasks that another thread has started
  }

  /** The measurements of a finished run minus those of their controls. */
  Map<String, @Nullable Double> less(RunResult result) {
    Map<String, @Nullable Double> numbers = new LinkedHashMap<>(result.findings().measurements());
    if (result.end().ending() != Ending.COMPLETED) { // without its control a difference is unknown
      controls.keySet().forEach(name -> numbers.put(name, null));
      return numbers;
    }
    List<FutureTask<Outcome>> left = new ArrayList<>(runs.values());
    for (int i = left.size() - 1; i >= 0; i--) {
      left.get(i).run();
    }
    isOwnerWaiting = true;
    controls.forEach(
        (name, control) -> {
          Map<String, @Nullable Double> there = get(runs.get(control.hash())).measurements();
          Double here = numbers.get(name);
          Double other = there == null ? null : there.get(name);
          numbers.put(name, here == null || other == null ? null : (Double) (here - other));
        });
    return numbers;
  }

  /** Cancels unfinished control runs, however the main run ended. */
  @Override
  public void close() {
    unwanted = true;
  }

  private static Outcome get(@Nullable FutureTask<Outcome> run) {
    try {
      return Objects.requireNonNull(run).get();
    } catch (ExecutionException failed) {
      if (failed.getCause() instanceof RuntimeException cause) {
        throw cause;
      }
      throw new IllegalStateException(failed.getCause());
    } catch (InterruptedException interrupted) {
      Thread.currentThread().interrupt();
      throw new CancellationException("The thread was interrupted while a control run went on.");
    }
  }
}
