package dev.cascade.run;

import dev.cascade.engine.CannotEmulateException;
import dev.cascade.engine.RunFailure;
import dev.cascade.engine.check.Mishap;
import dev.cascade.engine.check.Usage;
import dev.cascade.random.DurationText;
import dev.cascade.text.Wrapping;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Turns the {@link Mishap}s of a run into its failure, or into counts; no API. */
public final class ProgramMishaps {
  private final List<Mishap> all;

  /** Takes them in the order of time. */
  ProgramMishaps(List<Mishap> all) {
    this.all = all;
  }

  /** Returns the failure for the first error that a future has swallowed, or null. */
  @Nullable RunFailure failure() {
    return all.stream()
        .filter(one -> one.kind().failsRun())
        .findFirst()
        .map(ProgramMishaps::failureOf)
        .orElse(null);
  }

  /** Throws or prints them, for a test that leaves its run before there is a result. */
  void reportAtOnce() {
    RunFailure swallowed = failure();
    if (swallowed != null) {
      throw new AssertionError(swallowed.actor() + ": " + swallowed.message());
    }
    counts()
        .forEach(one -> Wrapping.of("warning: " + warning(one), 2).forEach(System.err::println));
  }

  private static RunFailure failureOf(Mishap one) {
    boolean isAssertion = one.kind() == Mishap.Kind.SWALLOWED_ASSERTION;
    return new RunFailure(
        isAssertion ? RunFailure.Kind.VIOLATION : RunFailure.Kind.MODEL,
        one.timeNanos(),
        one.process().toString(),
        one.words(),
        List.of(),
        isAssertion
            ? new AssertionError(one.words())
            : new CannotEmulateException(new IllegalStateException(one.words())));
  }

  /** Returns one count for each label that has occurred, and that a pass may have. */
  List<Usage> counts() {
    Map<String, Mishap> sums = new LinkedHashMap<>();
    all.stream()
        .filter(one -> !one.kind().failsRun())
        .forEach(one -> sums.merge(one.label(), one, Mishap::plus));
    return sums.values().stream().map(ProgramMishaps::countOf).toList();
  }

  private static Usage countOf(Mishap sum) {
    String first =
        "on %s at %s: %s"
            .formatted(
                sum.process().host(),
                DurationText.instant(Duration.ofNanos(sum.timeNanos())),
                sum.words().lines().findFirst().orElse(""));
    return new Usage(Usage.Topic.MISHAP, sum.label(), first, sum.count(), sum.count());
  }

  public static List<Usage> countsOf(RunResult run) {
    return run.findings().checks().usage().stream()
        .filter(one -> one.topic() == Usage.Topic.MISHAP)
        .toList();
  }

  /** Describes a count of a single run. */
  public static String warning(Usage count) {
    return "%s: %d. The first %s".formatted(count.owner(), count.met(), count.subject());
  }
}
