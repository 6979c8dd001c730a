package dev.cascade.testkit;

import dev.cascade.random.DurationText;
import dev.cascade.run.RunResult;
import dev.cascade.scenario.DrawnFault;
import dev.cascade.study.explore.Search;
import dev.cascade.study.explore.Tally;
import dev.cascade.text.Wrapping;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.function.Consumer;
import java.util.function.Supplier;

/** Prints how far a search is, so that a long test is never silent. */
final class SearchProgress {
  private static final Duration LINE_EVERY = Duration.ofSeconds(10);

  private final Consumer<String> out;
  private final Supplier<Duration> elapsed;
  private Duration nextLine = LINE_EVERY;

  SearchProgress(Supplier<Duration> elapsed, Consumer<String> out) {
    this.elapsed = elapsed;
    this.out = out;
  }

  /** Follows each run of the search. */
  void searched(int runs) {
    printIfDue("No violation in", runs);
  }

  /** Follows each run of shrinking. */
  void shrunk(int runs) {
    printIfDue("Shrinking has taken", runs);
  }

  /** Lines come ever more seldom: an hour has about 45. */
  private void printIfDue(String before, int runs) {
    Duration now = elapsed.get();
    if (now.compareTo(nextLine) >= 0) {
      out.accept(
          "%s %d run%s so far (%s)."
              .formatted(
                  before,
                  runs,
                  runs == 1 ? "" : "s",
                  DurationText.format(Duration.ofSeconds(now.toSeconds()))));
      nextLine = now.plus(Collections.max(List.of(LINE_EVERY, now.dividedBy(10))));
    }
  }

  /**
   * Prints a violation before it is repeated and shrunk, so that ending the test then loses
   * nothing.
   */
  void found(Search.Outcome outcome, boolean isExpected) {
    Tally tally = outcome.tally();
    String name = tally.hits().get(0).hits().get(0);
    RunResult run = Objects.requireNonNull(outcome.firstHit());
    Wrapping.ofLines(
            "Run %d violates \"%s\". The search now checks and shrinks it."
                .formatted(tally.runs(), name))
        .forEach(out);
    if (!isExpected) {
      run.findings()
          .checks()
          .named(name)
          .ifPresent(check -> Wrapping.ofLines(check.reason().indent(2)).forEach(out));
      List<String> faults = run.findings().checks().drawn().stream().map(DrawnFault::yaml).toList();
      Counterexample found = new Counterexample(name, tally.runs(), faults, run.withDrawnSteps());
      SearchFailure.regression(found, "\n  ").indent(2).lines().forEach(out);
    }
  }
}
