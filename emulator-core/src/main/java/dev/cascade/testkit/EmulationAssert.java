package dev.cascade.testkit;

import dev.cascade.engine.HandledMessage;
import dev.cascade.fault.FaultKind;
import dev.cascade.property.Result;
import dev.cascade.run.Emulation;
import dev.cascade.run.Replay;
import dev.cascade.run.RunListener;
import dev.cascade.run.RunOptions;
import dev.cascade.run.RunResult;
import dev.cascade.run.batch.Batch;
import dev.cascade.run.batch.Evaluation;
import dev.cascade.run.batch.Finished;
import dev.cascade.run.batch.Runner;
import dev.cascade.run.batch.Variant;
import dev.cascade.run.result.Line;
import dev.cascade.run.result.LineLayout;
import dev.cascade.scenario.Exposed;
import dev.cascade.scenario.MethodStep;
import dev.cascade.scenario.Scenario;
import dev.cascade.study.audit.Audit;
import dev.cascade.study.audit.result.AuditReport;
import dev.cascade.study.audit.result.Finding;
import dev.cascade.text.Masking;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.assertj.core.api.AbstractAssert;
import org.jspecify.annotations.Nullable;
import org.opentest4j.TestAbortedException;

/**
 * Assertions on an emulation over many seeds, beginning with its own seed. The emulation itself is
 * not started.
 */
public final class EmulationAssert extends AbstractAssert<EmulationAssert, Emulation> {
  private static final int RUNS_MAX = 1000;

  /** Seeds of each variant in a sweep or comparison, as on the command line. */
  private static final int SEEDS = 5;

  private int runsMax = RUNS_MAX;
  private int seeds = SEEDS;
  private @Nullable Runner runner;

  EmulationAssert(Emulation actual) {
    super(actual, EmulationAssert.class);
  }

  /**
   * Starts assertions on the real clients of an exposed target, as far as they have got. At a TCP
   * port they judge only whether connections were made, and warn of that: a query that times out or
   * is reset is no failed attempt.
   */
  public ClientAssert clientOf(String target) {
    ClientAssert client =
        new ClientAssert(
            actual.attempts(target),
            actual.now(),
            actual.refusedUntil(target),
            actual.portReport());
    return actual.address(target).getScheme().equals("tcp") ? client.atTcpPort() : client;
  }

  /**
   * Asserts that a fault was injected, and that a request has met each one so far, as {@link
   * RunAssert#metAllFaults} does, with its limits for closed ports and proxies. Before the end,
   * only steps with a time count as injected.
   */
  public EmulationAssert metAllFaults() {
    boolean isStarted = actual.isStarted();
    if (isStarted && actual.isOver() && actual.unmetFaults().isEmpty()) {
      new RunAssert(actual.runToEnd()).metAllFaults();
      return this;
    }
    String problem =
        MetFaults.problem(
            actual.scenario(),
            step ->
                isStarted
                    && !actual.forgottenSteps().contains(step.name())
                    && step.trigger() instanceof MethodStep.At at
                    && at.time().compareTo(actual.now()) <= 0,
            actual.unmetFaults().stream()
                .filter(fault -> !actual.forgottenSteps().contains(fault.step()))
                .toList(),
            Exposed.of(actual.scenario()).stream()
                .anyMatch(port -> actual.refusedUntil(port.load()) != null));
    if (problem != null) {
      throw new AssertionError(problem);
    }
    return this;
  }

  /**
   * Starts a search for faults of these kinds under which the system fails. Without any, it takes
   * those of the scenario's {@code survives}, or varies only the seed.
   */
  public FaultSearchAssert under(FaultKind... kinds) {
    return new FaultSearchAssert(actual, List.of(kinds), runner);
  }

  /**
   * Asserts that a rollout under the scenario's loads completes, and that no request fails from its
   * start until the old pods' grace period is over. This is one run with the emulation's seed, as
   * long as that takes. Unless the scenario has a step {@code rollout} for the deployment, its pods
   * are restarted 5 s after the first request.
   *
   * @param deployment such as {@code web} or {@code cluster/web}
   * @throws IllegalArgumentException if there is no such deployment
   */
  public EmulationAssert rollsOutWithoutFailedRequests(String deployment) {
    new RolloutCheck(actual, deployment).requireNoFailedRequest();
    return this;
  }

  /** Sets the number of runs after which the test is inconclusive; 1000 by default. */
  public EmulationAssert inAtMost(int runs) {
    runsMax = runs;
    return this;
  }

  /** Sets the number of seeds for {@link #tipsOver} and {@link #mitigation}; 5 by default. */
  public EmulationAssert withSeeds(int count) {
    if (count < 1) {
      throw new IllegalArgumentException("At least one seed is needed, not " + count + ".");
    }
    seeds = count;
    return this;
  }

  /**
   * Does the runs on a runner that the caller closes, such as one with other JVMs. Without it they
   * use all cores, but follow each other in the test's thread if they involve the test's own code.
   */
  public EmulationAssert on(Runner newRunner) {
    runner = newRunner;
    return this;
  }

  /**
   * Finds the level of a setting at which a property stops holding in most runs.
   *
   * @param range the setting and its levels, as for {@code sweep --set}: {@code
   *     load.users.rate=50/s..150/s} is searched, a list or a range with a step is tried whole
   */
  public TippingPointAssert tipsOver(String property, String range) {
    requireTelling(property);
    return new TippingPointAssert(studies(), property, range);
  }

  /** Starts a comparison of a mitigation with another, or with {@code base}. */
  public MitigationAssert mitigation(String name) {
    return new MitigationAssert(studies(), name);
  }

  /**
   * Audits the system, and fails for a finding that is new or worse than in an older version of it.
   * A baseline that cannot be compared makes the test inconclusive.
   */
  public EmulationAssert hasNoWorseFindingsThan(Emulation baseline) {
    AuditReport report =
        studies().run(false, Audit.of(actual).against(baseline).budget(runsMax)::run);
    if (!report.regressions().isEmpty()) {
      throw new AssertionError(
          report.regressions().stream()
              .map(EmulationAssert::words)
              .map(Masking::shown)
              .collect(
                  Collectors.joining(
                      "\n\n", "Findings are new or worse than in the baseline:\n\n", "")));
    }
    if (report.inconclusive() != null) {
      throw new TestAbortedException(report.inconclusive());
    }
    return this;
  }

  private static String words(Finding finding) {
    return "%s (%s, %s). %s%s%s"
        .formatted(
            finding.title(),
            finding.kind().label(),
            finding.change(),
            String.join(" ", finding.sentences()),
            LineLayout.ASCII.rows(Line.besides(finding.sentences(), finding.lines()), 2).stream()
                .map(row -> "\n" + row)
                .collect(Collectors.joining()),
            finding.remedies().stream()
                .map(remedy -> "\nRemedy:\n" + remedy.valuesText())
                .collect(Collectors.joining()));
  }

  private Studies studies() {
    return new Studies(actual, Runner.seeds(actual.scenario().timing().seed(), seeds), runner);
  }

  /** Starts a rate assertion on a property, which must not be trivial. */
  public Rate property(String name) {
    requireTelling(name);
    return new Rate(
        "the property (%s)".formatted(name), run -> run.property(name).result().result(), false);
  }

  private void requireTelling(String name) {
    actual.scenario().properties().stream()
        .filter(property -> property.name().equals(name))
        .map(property -> Telling.triviality(actual.scenario(), property))
        .filter(Objects::nonNull)
        .forEach(
            trivial -> {
              throw new AssertionError(
                  trivial.sentence(name) + " Its rate is the same for any system.");
            });
  }

  /**
   * Starts a rate assertion on any predicate over a run.
   *
   * @param claim the predicate's description, such as "it recovers within 30 s"
   */
  public Rate claim(String claim, Predicate<RunResult> isTrue) {
    return new Rate(
        "the claim (%s)".formatted(claim),
        run -> isTrue.test(run) ? Result.HOLDS : Result.VIOLATED,
        true);
  }

  /**
   * Asserts that a second run is identical, down to the bytes of its messages. Both run in the same
   * JVM; use {@code cascade replay} to find differences between JVMs.
   */
  public EmulationAssert isRepeatable() {
    Scenario scenario = actual.scenario();
    RunResult first = Emulation.of(scenario).options(RunOptions.DEFAULT.checked(true)).run();
    new RunAssert(first).requireNoFailure();
    Replay second = new Replay(scenario, first.options(), RunListener.NONE);
    Replay.Parting parting = second.compare(first.recording().checkpoints()).parting();
    if (parting != null) {
      List<HandledMessage> one = second.log(parting.fromNanos(), parting.toNanos());
      List<HandledMessage> other = second.log(parting.fromNanos(), parting.toNanos());
      throw new FailedRun(first)
          .failure(
              "Expected the same history again, but the run is not deterministic. "
                  + Replay.firstDifference(one, other)
                      .map(found -> "The first event that differs: " + found.first())
                      .orElse("Two more runs agreed."));
    }
    return this;
  }

  /** An assertion on the fraction of runs in which a property or claim holds. */
  public final class Rate {
    private final String what;
    private final Function<RunResult, Result> judge;
    private final boolean isOwnCode;
    private double rate;
    private boolean atLeast;

    private Rate(String what, Function<RunResult, Result> judge, boolean isOwnCode) {
      this.isOwnCode = isOwnCode;
      this.what = what;
      this.judge = judge;
    }

    /** Expects it to hold in at least this fraction of all runs, above 0 and below 1. */
    public Rate holdsInAtLeast(double part) {
      rate = part;
      atLeast = true;
      return this;
    }

    /** Expects it to hold in less than this fraction of all runs, above 0 and below 1. */
    public Rate holdsInLessThan(double part) {
      rate = part;
      atLeast = false;
      return this;
    }

    /**
     * Evaluates the assertion with as few runs as needed.
     *
     * @param confidence the required probability that the decision, pass or fail, is correct
     * @throws TestAbortedException if it cannot be decided: neither success nor failure
     */
    public EmulationAssert withConfidence(double confidence) {
      SequentialTest test = new SequentialTest(rate, confidence);
      Optional<Long> against = studies().run(isOwnCode, on -> decide(on, test));
      SequentialTest.Side side = test.side();
      if (side != SequentialTest.Side.UNDECIDED) {
        return decided(
            test,
            (side == SequentialTest.Side.AT_LEAST) == atLeast,
            confidence,
            against.orElse(null));
      }
      throw new TestAbortedException(
          "Inconclusive: %s held in %d of %d runs, which does not decide on %s with a confidence of %s. Maybe more runs?"
              .formatted(what, test.hits(), test.runs(), rate, confidence));
    }

    /**
     * Adds runs to the test, in the order of their seeds, until it has decided.
     *
     * @return the seed of the last run against the assertion
     */
    private Optional<Long> decide(Runner on, SequentialTest test) {
      Optional<Long> against = Optional.empty();
      Evaluation<Result> evaluation =
          Evaluation.of(
              Result.class,
              (variant, run) -> {
                new RunAssert(run).requireNoFailure();
                return run.findings().missedSteps().isEmpty() ? judge.apply(run) : Result.UNKNOWN;
              });
      List<Long> all = Runner.seeds(actual.scenario().timing().seed(), runsMax);
      try (Batch<Result> batch = on.start(List.of(Variant.of(what, actual)), all, evaluation)) {
        for (Finished<Result> run : batch) {
          if (run.value() == Result.UNKNOWN) {
            throw new TestAbortedException(
                "With seed %d %s is unknown, or a fault reached nothing."
                    .formatted(run.seed(), what));
          }
          boolean holds = run.value() == Result.HOLDS;
          if (holds != atLeast) {
            against = Optional.of(run.seed());
          }
          test.add(holds);
          if (test.side() != SequentialTest.Side.UNDECIDED) {
            break;
          }
        }
      }
      return against;
    }

    private EmulationAssert decided(
        SequentialTest test, boolean asExpected, double confidence, @Nullable Long against) {
      if (asExpected) {
        return EmulationAssert.this;
      }
      String message =
          "Expected %s to hold in %s %s of all runs, but it held in %d of %d (confidence %s)."
              .formatted(
                  what,
                  atLeast ? "at least" : "less than",
                  rate,
                  test.hits(),
                  test.runs(),
                  confidence);
      if (against == null) {
        throw new AssertionError(message);
      }
      throw Studies.failure(actual.withSeed(against), message + " One counterexample:");
    }
  }
}
