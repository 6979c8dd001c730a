package dev.cascade.study.story;

import dev.cascade.engine.story.Attempt;
import dev.cascade.engine.story.RunningStory;
import dev.cascade.study.story.state.EndStates;
import java.util.Optional;
import java.util.stream.Collectors;

/** Finds the reasons for which the faults of a story would test nothing, in runs without one. */
final class StoryMistakes {
  private StoryMistakes() {}

  /** Looks at the run of the story as it is written. */
  static Optional<String> in(StoryRun run, StoryTerms terms) {
    RunningStory story = run.story();
    if (story.attempts().isEmpty()) {
      return Optional.of(
          "The story makes no attempt. Maybe put its request into story.attempt(...)?");
    }
    return inAttempts(story)
        .or(
            () ->
                mistakeIf(
                    !story.isSettled(),
                    "The story does not settle after its last attempt, so its check could come before the system has done its work. Maybe call story.settle() before the check?"))
        .or(() -> inSize(run))
        .or(
            () ->
                mistakeIf(
                    StoryPoints.stepsOf(run.watch, terms).isEmpty() && !terms.hasNoPoints(story),
                    "The story has no step: during it, %s sends, writes and receives nothing. Maybe the attempt goes to another program?"
                        .formatted(String.join(" or ", terms.programs()))))
        .or(
            () ->
                mistakeIf(
                    !story.hasIdleAttempt()
                        && !terms.hasNoPoints(story)
                        && StoryPoints.stepsOf(run.watch, terms).stream()
                            .noneMatch(
                                row -> row.isNew || row.hasFoundWork || Changes.mayChange(row)),
                    "The story has no step of its own: during it, %s only reads what it reads when idle. Maybe the attempt goes to another program?"
                        .formatted(String.join(" or ", terms.programs()))));
  }

  static Optional<String> inAttempts(RunningStory story) {
    for (Attempt attempt : story.attempts()) {
      if (attempt.kind() == Attempt.Kind.PLAIN && attempt.failure().isPresent()) {
        return Optional.of(
            "An attempt fails even without a fault, so faults would test nothing. %s\nIf that is right, use attemptExpectingRefusal, or in a script: story refusal"
                .formatted(attempt.failure().get()));
      } else if (attempt.kind() == Attempt.Kind.REFUSED && attempt.failure().isEmpty()) {
        return Optional.of(
            "An attempt that expects a refusal succeeds. It counts as refused if its last HTTP response is an error, if it throws, or if it returns false.");
      }
    }
    return Optional.empty();
  }

  /** A refusal and an idle round should change nothing. */
  static Optional<String> inStates(EndStates states, RunningStory story) {
    return states
        .problemOf(story)
        .or(
            () ->
                mistakeIf(
                    !states.seesChange()
                        && !story.hasIdleAttempt()
                        && story.attempts().stream().anyMatch(Attempt::isConfirmed),
                    "The request changes nothing that Cascade can read, so all end states would be equal. It reads PostgreSQL, MySQL, Redis and Kafka at their usual ports, and calls in plain HTTP/1.1. Maybe check by an assertion instead?"
                        + states.problems().entrySet().stream()
                            .map(
                                one ->
                                    "\n%s cannot be read: %s."
                                        .formatted(one.getKey(), one.getValue()))
                            .collect(Collectors.joining())));
  }

  /** Looks at the run in which the second of two attempts leads. */
  static Optional<String> inSwapped(StoryRun swapped, StoryRun asWritten) {
    return inSize(swapped)
        .or(
            () ->
                secondFailureIn(asWritten)
                    .flatMap(any -> secondFailureIn(swapped))
                    .map(
                        "The second of two attempts at once fails in both orders, so they never compete. %s"
                            ::formatted));
  }

  private static Optional<String> secondFailureIn(StoryRun run) {
    return run.story().attempts().stream()
        .filter(attempt -> attempt.kind() == Attempt.Kind.SECOND)
        .flatMap(attempt -> attempt.failure().stream())
        .reduce((earlier, later) -> later);
  }

  private static Optional<String> inSize(StoryRun run) {
    return mistakeIf(
        run.watch.steps().isFull(),
        "The story has over %d steps. Maybe make a smaller attempt, or name fewer programs?"
            .formatted(StepFilter.KEPT_MAX));
  }

  private static Optional<String> mistakeIf(boolean isWrong, String words) {
    return isWrong ? Optional.of(words) : Optional.empty();
  }
}
