package dev.cascade.testkit;

import dev.cascade.engine.check.Usage;
import dev.cascade.random.DurationText;
import dev.cascade.run.Checks;
import dev.cascade.run.ProgramMishaps;
import dev.cascade.run.PropertyVerdict;
import dev.cascade.run.RunResult;
import dev.cascade.run.Verdict;
import dev.cascade.run.batch.Finished;
import dev.cascade.run.batch.Runner;
import dev.cascade.text.Masking;
import dev.cascade.text.Wrapping;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/** Prints why a result may prove less than it seems to, once for each property. */
final class Warnings implements Runner.Listener {
  static final String TCP =
      "A TCP port does not read queries: only connections are attempts, a query's timeout shows only as latency, pipelined commands cost as much as one, and a full database resets. Maybe assert on queries in the client?";

  private final @Nullable String test;
  private final Set<String> printed = new TreeSet<>();
  private boolean namesMishaps;

  /** For the test that this thread runs. */
  Warnings() {
    this(RunningTest.name());
  }

  Warnings(@Nullable String test) {
    this.test = test;
  }

  /** For many runs that no summary follows, unlike those of a search. */
  static Warnings ofStudy() {
    Warnings warnings = new Warnings();
    warnings.namesMishaps = true;
    return warnings;
  }

  @Override
  public void onFinished(Finished<?> run) {
    for (Usage count : ProgramMishaps.countsOf(run.result())) {
      if (namesMishaps && printed.add(count.owner())) {
        printAll(List.of("With seed %d: %s".formatted(run.seed(), ProgramMishaps.warning(count))));
      }
    }
    run.result().findings().properties().forEach(this::printNotesOf);
  }

  /** For a single run, in which a check may have had nothing to judge. */
  void printNotesOf(RunResult run) {
    printWarningsOf(run);
    run.findings().properties().forEach(this::printNotesOf);
    run.findings()
        .checks()
        .with(Checks.Outcome.UNTESTED)
        .forEach(check -> print(test, check.name() + " is untested: " + check.reason()));
  }

  /** Also keeps the log of a pass with dead threads or unplanned exits. */
  void printWarningsOf(RunResult run) {
    printAll(run.findings().checks().unused());
    if (run.verdict() == Verdict.PASS && !ProgramMishaps.countsOf(run).isEmpty()) {
      new FailedRun(run).keep().forEach(System.err::println);
    }
  }

  void printNotesOf(PropertyVerdict property) {
    if (!property.result().notes().isEmpty() && printed.add(property.name())) {
      property.result().notes().forEach(note -> print(test, property.name() + ": " + note));
    }
  }

  /** For a run with written faults, which stands for a search. */
  void printDoubtsOf(RunResult run) {
    run.findings().checks().usage().stream()
        .filter(one -> one.topic() == Usage.Topic.DOUBT)
        .forEach(one -> print(test, one.owner() + ": " + one.subject()));
    run.findings()
        .missedFaults()
        .forEach(
            miss ->
                print(
                    test,
                    "The %s at %s had no effect: %s."
                        .formatted(
                            miss.action(), DurationText.instant(miss.time()), miss.reason())));
  }

  void printAll(List<String> warnings) {
    warnings.stream()
        .filter(printed::add)
        .flatMap(warning -> Wrapping.ofMessage(line(test, warning)).stream())
        .forEach(System.err::println);
  }

  static void print(@Nullable String test, String warning) {
    System.err.println(line(test, warning));
  }

  private static String line(@Nullable String test, String warning) {
    return Masking.shown("warning: " + (test == null ? "" : test + ": ") + warning);
  }
}
