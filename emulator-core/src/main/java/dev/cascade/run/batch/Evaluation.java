package dev.cascade.run.batch;

import dev.cascade.run.RunResult;
import dev.cascade.run.Verdict;
import java.util.function.BiFunction;
import java.util.function.Predicate;

/**
 * Reduces a run's whole result to the little that an analysis keeps of it.
 *
 * @param type the type of the value, a record or plain value that Jackson can write and read
 * @param readsRecording whether it needs series, journal or requests, which another JVM then sends
 * @param function computes the value; several threads call it at once
 * @param isReusable whether a value from a {@link ResultLog} still saves its run
 */
public record Evaluation<T>(
    Class<T> type,
    boolean readsRecording,
    BiFunction<Variant, RunResult, T> function,
    Predicate<T> isReusable) {

  /** For analyses that need only a run's findings and counts; the value is the verdict. */
  public static final Evaluation<Verdict> VERDICT =
      new Evaluation<>(Verdict.class, false, (variant, result) -> result.verdict(), saved -> true);

  /** An evaluation of the whole result. */
  public static <T> Evaluation<T> of(Class<T> type, BiFunction<Variant, RunResult, T> function) {
    return new Evaluation<>(type, true, function, saved -> true);
  }

  /** The same, but saved runs are repeated unless their value passes a test. */
  public Evaluation<T> reusableIf(Predicate<T> test) {
    return new Evaluation<>(type, readsRecording, function, test);
  }
}
