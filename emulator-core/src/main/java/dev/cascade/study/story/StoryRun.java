package dev.cascade.study.story;

import dev.cascade.engine.story.Attempt;
import dev.cascade.engine.story.Readings.Reading;
import dev.cascade.engine.story.RunningStory;
import dev.cascade.engine.story.RunningStory.Phase;
import dev.cascade.engine.story.StoryPlan;
import dev.cascade.random.DurationText;
import dev.cascade.run.Checks;
import dev.cascade.run.Run;
import dev.cascade.run.RunListener;
import dev.cascade.run.RunOptions;
import dev.cascade.run.RunResult;
import dev.cascade.run.Verdict;
import dev.cascade.scenario.Scenario;
import dev.cascade.study.explore.SearchRun;
import dev.cascade.study.story.state.Difference;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** One run of a story, and its verdict. */
public final class StoryRun {
  final StoryPlan plan;

  /** Null without a fault. */
  final @Nullable Point point;

  final StoryWatch watch;

  /** That of the run itself, or of one at its point that has looked further. */
  final LateWork.Need need;

  private final RunResult result;
  private final Outcome outcome;
  private final String reason;
  private final Review review;

  /**
   * What the story's approvals leave of its failures.
   *
   * @param differences its end states that are neither expected nor approved
   * @param usedLines those of the approvals that it has needed
   */
  record Review(List<Difference> differences, List<Integer> usedLines) {
    static final Review NONE = new Review(List.of(), List.of());
  }

  /** The verdicts. */
  public enum Outcome {
    HOLDS,
    VIOLATED,
    INCONCLUSIVE,
    /** An assumption of the test does not hold. */
    SKIPPED,
    /** Something cannot be emulated, or a program never starts. */
    REFUSED;

    public boolean isFailure() {
      return this != HOLDS && this != SKIPPED;
    }
  }

  private StoryRun(
      StoryRun run, Outcome outcome, String reason, LateWork.Need need, Review review) {
    this.review = review;
    this.plan = run.plan;
    this.point = run.point;
    this.watch = run.watch;
    this.result = run.result;
    this.outcome = outcome;
    this.reason = reason;
    this.need = need;
  }

  private StoryRun(StoryPlan plan, @Nullable Point point, StoryWatch watch, RunResult result) {
    this.plan = plan;
    this.point = point;
    this.watch = watch;
    this.result = result;
    this.outcome = Outcome.HOLDS;
    this.reason = "";
    this.review = Review.NONE;
    this.need = watch.need();
  }

  /** Makes a run in this thread. */
  static StoryRun of(
      Scenario scenario,
      StoryPlan plan,
      @Nullable Point point,
      StoryWatch watch,
      BooleanSupplier isStopped) {
    RunResult result;
    try (Run run =
        new Run(scenario, RunOptions.DEFAULT, RunListener.NONE, isStopped, watch, false)) {
      result = run.execute();
      watch.finish();
    }
    return new StoryRun(plan, point, watch, result).judged();
  }

  private StoryRun judged() {
    RunningStory story = story();
    boolean isViolated = violated().isPresent();
    if (watch.failingStart().isPresent() && !isViolated) {
      return as(Outcome.REFUSED, watch.failingStart().get());
    } else if (point != null
        && plan.isOfFirstStart()
        && story.phase() == Phase.STARTING
        && !isViolated
        && story.isOver(story.nowNanos())) {
      return as(
          Outcome.VIOLATED,
          "The system has not started in %d minutes: %s"
              .formatted(RunningStory.PATIENCE.toMinutes(), watch.atEnd().absence()));
    } else if (result.end().failure() != null && !isViolated) {
      return as(Outcome.REFUSED, "");
    } else if (story.skipped().isPresent() && !isViolated) {
      return as(Outcome.SKIPPED, story.skipped().get());
    }
    Optional<String> late = workAfterShortRest();
    if (late.isPresent()) {
      return inconclusive(late.get());
    } else if (story.hasUnknownOutcome()) {
      return inconclusive(
          "One of two attempts at once got an HTTP error while both sent requests, and Cascade cannot tell which. Maybe let each return its last response, or whether it has succeeded?");
    } else if (isViolated) {
      return as(Outcome.VIOLATED, "");
    } else if (story.phase() == Phase.STARTING) {
      return inconclusive("The story has not begun. " + watch.atEnd().absence());
    } else if (story.phase() != Phase.OVER) {
      return inconclusive(
          "The run ended before the story did. Maybe that calls System.exit, or settles for hours?");
    }
    Optional<Checks.Check> unknown =
        result.findings().checks().results().stream()
            .filter(check -> check.outcome() != Checks.Outcome.HOLDS)
            .findFirst();
    if (unknown.isPresent()) {
      return inconclusive(
          "The system's own check \"%s\" has no verdict. Maybe leave it out, and check in the story?"
              .formatted(unknown.get().name()));
    }
    return result.findings().missedFaults().stream()
        .findFirst()
        .map(
            miss ->
                inconclusive("The %s had no effect: %s.".formatted(miss.action(), miss.reason())))
        .orElse(this);
  }

  /** Says which work shows that the story has settled too briefly. */
  Optional<String> workAfterShortRest() {
    return story().rests().stream()
        .filter(RunningStory.Rest::isShort)
        .reduce((earlier, later) -> later)
        .flatMap(
            rest ->
                watch
                    .late()
                    .afterShortRest(story().watchedUntilNanos())
                    .map(
                        work ->
                            "The story settles for %s, but at %s comes work that an idle system does not have:\n  %s\nMaybe settle() without a time, which waits for such work?"
                                .formatted(
                                    DurationText.format(rest.asked()),
                                    DurationText.instant(
                                        Duration.ofNanos(work.sample().timeNanos())),
                                    work.words())));
  }

  /**
   * Its new work in order, apart from periodic jobs, with the replies and the statuses, in words
   * without ids.
   */
  List<String> course() {
    return Stream.concat(
            watch.steps().rows().stream()
                .filter(row -> row.isNew && !row.goesOn && row.isWork())
                .flatMap(row -> Stream.concat(Stream.of(row), row.reply().stream()))
                .map(StoryRow::plainName),
            story().attempts().stream()
                .map(
                    one ->
                        one.failure().isPresent()
                            ? "a failed attempt"
                            : "the status " + one.status()))
        .toList();
  }

  /** Whether a repeat sends as much as the first try did, unlike one that has used up its input. */
  boolean sendsTheSame(Attempt repeat) {
    return watch
        .firstSizeOf(repeat)
        .equals(watch.firstSizeOf(story().repeater().tries().getFirst()));
  }

  /**
   * The stores before its first attempt, if all runs of its seed have the same. They differ once
   * they settle, as each does so for its own time.
   */
  Optional<Reading> commonStart() {
    RunningStory story = story();
    return story
        .readings()
        .before()
        .filter(_ -> !plan.isOfFirstStart() && !story.attempts().isEmpty())
        .filter(_ -> !watch.hasChangeInFirstReading())
        .filter(
            _ ->
                story.rests().stream()
                    .allMatch(rest -> rest.endNanos() > story.attempts().getFirst().begunNanos()));
  }

  RunningStory story() {
    return watch.story();
  }

  public RunResult result() {
    return result;
  }

  /**
   * Its result for a run's folder, which must not say that it passes if only the story knows
   * better.
   */
  public RunResult judgedResult() {
    if (!outcome.isFailure() || result.verdict() != Verdict.PASS) {
      return result;
    }
    return result.failing(
        outcome == Outcome.VIOLATED
            ? new Checks.Check("story", Checks.Outcome.VIOLATED, result.end().virtualTime(), reason)
            : new Checks.Check("story", Checks.Outcome.UNKNOWN, null, reason));
  }

  public Outcome outcome() {
    return outcome;
  }

  /** Says why it does not hold; empty if its result does. */
  public String reason() {
    return reason;
  }

  /** The name of the check or property that it violates. */
  public Optional<String> violated() {
    return SearchRun.hits(result, List.of()).stream()
        .findFirst()
        .filter(_ -> review.equals(Review.NONE));
  }

  StoryRun inconclusive(String why) {
    return as(Outcome.INCONCLUSIVE, why);
  }

  Review review() {
    return review;
  }

  /** Returns it with the verdict that follows from a review. */
  StoryRun after(Review given) {
    String text =
        given.differences.stream().map(Difference::text).collect(Collectors.joining("\n"));
    return new StoryRun(this, text.isEmpty() ? Outcome.HOLDS : Outcome.VIOLATED, text, need, given);
  }

  StoryRun needing(LateWork.Need other) {
    return new StoryRun(this, outcome, reason, other, review);
  }

  private StoryRun as(Outcome other, String why) {
    return new StoryRun(this, other, why, need, review);
  }
}
