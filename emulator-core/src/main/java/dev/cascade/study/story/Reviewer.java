package dev.cascade.study.story;

import dev.cascade.study.explore.SearchRun;
import dev.cascade.study.story.StoryRun.Outcome;
import dev.cascade.study.story.state.Approvals;
import dev.cascade.study.story.state.Difference;
import dev.cascade.study.story.state.EndStates;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Judges a run with a fault by its end state, and by the story's approvals.
 *
 * @param states null unless the story compares them
 */
record Reviewer(Approvals approvals, @Nullable EndStates states) {
  StoryRun review(StoryRun run) {
    List<Integer> used = new ArrayList<>();
    Causes.assertionOf(run).flatMap(approvals::lineOf).ifPresent(used::add);
    // A chain's violation may be that of any link, and no accepted one may hide another.
    boolean isAccepted =
        !used.isEmpty() && run.point != null && SearchRun.hits(run.result(), List.of()).size() == 1;
    if (run.outcome() != Outcome.HOLDS && !isAccepted) {
      return run;
    }
    List<Difference> open = new ArrayList<>();
    if (states != null) {
      Optional<String> problem = states.problemOf(run.story());
      if (problem.isPresent()) {
        return run.inconclusive(problem.get());
      }
      for (Difference one : states.differencesOf(run.story())) {
        approvals.lineOf(one).ifPresentOrElse(used::add, () -> open.add(one));
      }
    }
    return run.after(new StoryRun.Review(open, used));
  }
}
