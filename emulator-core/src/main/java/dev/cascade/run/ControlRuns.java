package dev.cascade.run;

import dev.cascade.run.batch.Batch;
import dev.cascade.run.batch.Evaluation;
import dev.cascade.run.batch.Finished;
import dev.cascade.run.batch.Runner;
import dev.cascade.run.batch.Variant;
import dev.cascade.scenario.Scenario;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.BiFunction;
import org.jspecify.annotations.Nullable;

/**
 * Control runs, whose measurements are subtracted from those of the main run. Identical controls
 * run once.
 */
final class ControlRuns implements AutoCloseable {
  private final Map<String, Integer> variantOf = new LinkedHashMap<>(); // by measurement
  private final Runner runner;
  private final Batch<Verdict> batch;
  private volatile boolean isMainOver;

  /**
   * Prepares the runs.
   *
   * @param controls by the name of the measurement
   * @param control makes the emulation of a control, which reports to the given listener
   * @param listener receives the controls' progress once the main run is over
   * @param isBeside whether they begin now, on other threads, or when they are asked for
   */
  ControlRuns(
      Map<String, Scenario> controls,
      BiFunction<Scenario, RunListener, Emulation> control,
      RunListener listener,
      boolean isBeside) {
    RunListener progress =
        new RunListener() {
          @Override
          public synchronized void onProgress(Progress now) {
            if (isMainOver) {
              listener.onProgress(now);
            }
          }
        };
    List<String> hashes = new ArrayList<>();
    List<Variant> variants = new ArrayList<>();
    controls.forEach(
        (measurement, scenario) -> {
          String hash = scenario.hash();
          if (!hashes.contains(hash)) {
            hashes.add(hash);
            variants.add(new Variant(measurement, seed -> control.apply(scenario, progress)));
          }
          variantOf.put(measurement, hashes.indexOf(hash));
        });
    this.runner = isBeside ? Runner.onAllCores() : Runner.inCallingThread();
    this.batch = runner.start(variants, List.of(0L), Evaluation.VERDICT); // each has its own seed
  }

  /** Stops the control runs; any thread may call it. */
  void stop() {
    runner.stop();
  }

  /**
   * The measurements of a finished run minus those of their controls; unknown without a control.
   */
  Map<String, @Nullable Double> less(RunResult main) {
    isMainOver = true;
    Map<Integer, RunResult> completed = new TreeMap<>();
    if (main.end().ending() == Ending.COMPLETED) {
      for (Finished<Verdict> run : batch) {
        if (run.result().end().ending() == Ending.COMPLETED) {
          completed.put(run.index(), run.result());
        }
      }
    }
    Map<String, @Nullable Double> numbers = new LinkedHashMap<>(main.findings().measurements());
    variantOf.forEach(
        (name, variant) -> {
          RunResult control = completed.get(variant);
          Double here = numbers.get(name);
          Double there = control == null ? null : control.findings().measurements().get(name);
          numbers.put(name, here == null || there == null ? null : (Double) (here - there));
        });
    return numbers;
  }

  /** Cancels unfinished control runs, however the main run ended. */
  @Override
  public void close() {
    runner.close();
  }
}
