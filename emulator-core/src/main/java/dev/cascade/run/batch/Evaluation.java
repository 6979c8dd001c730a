package dev.cascade.run.batch;

import dev.cascade.run.RunResult;
import dev.cascade.run.Verdict;
import java.util.function.BiFunction;

/**
 * Reduces a run's whole result to the little that an analysis keeps of it.
 *
 * @param type the type of the value, a record or plain value that Jackson can write and read
 * @param readsRecording whether it needs series, journal or requests, which another JVM then sends
 * @param function computes the value; several threads call it at once
 */
public record Evaluation<T>(
    Class<T> type, boolean readsRecording, BiFunction<Variant, RunResult, T> function) {

  /** For analyses that need only a run's findings and counts; the value is the verdict. */
  public static final Evaluation<Verdict> VERDICT =
      new Evaluation<>(Verdict.class, false, (variant, result) -> result.verdict());

  /** An evaluation of the whole result. */
  public static <T> Evaluation<T> of(Class<T> type, BiFunction<Variant, RunResult, T> function) {
    return new Evaluation<>(type, true, function);
  }
}
