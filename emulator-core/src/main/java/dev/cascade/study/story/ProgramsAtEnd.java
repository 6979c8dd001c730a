package dev.cascade.study.story;

import dev.cascade.engine.Inspection;
import dev.cascade.engine.check.ProgramLife;
import dev.cascade.engine.check.RunsStories;
import dev.cascade.engine.story.RunningStory;
import dev.cascade.engine.story.RunningStory.Phase;
import dev.cascade.run.diagram.WaitLines;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;

/**
 * What a failure tells of the programs, read before their run is closed.
 *
 * @param absence says which program did not serve, and why
 * @param waits the lines that show who waited, unless the story was over
 * @param errors a text for each service that has had errors during the story
 * @param errorsOfNamed those of the programs that get the faults
 */
record ProgramsAtEnd(
    String absence, List<String> waits, List<String> errors, List<String> errorsOfNamed) {
  static final ProgramsAtEnd UNKNOWN = new ProgramsAtEnd("", List.of(), List.of(), List.of());

  static ProgramsAtEnd of(Inspection inspection, StoryTerms terms) {
    RunningStory story = inspection.story();
    Predicate<String> isService = host -> isService(host, inspection, terms);
    return new ProgramsAtEnd(
        story.absence().orElse(""),
        story.phase() == Phase.OVER ? List.of() : WaitLines.of(inspection, isService),
        errorsOf(inspection, one -> isService.test(one.shown().host())),
        errorsOfNamed(inspection, terms));
  }

  /** It looks at no thread, so it can be called during a turn. */
  static List<String> errorsOfNamed(Inspection inspection, StoryTerms terms) {
    return errorsOf(inspection, one -> terms.names(one.shown().process(), one.shown().host()));
  }

  private static List<String> errorsOf(Inspection inspection, Predicate<ProgramLife> isShown) {
    List<String> errors = new ArrayList<>();
    for (ProgramLife one : inspection.allPrograms()) {
      List<String> last = one.errorsSince(inspection.story().begunNanos());
      if (!last.isEmpty() && isShown.test(one)) {
        errors.add(
            "From the log of %s:\n%s"
                .formatted(one.shown().host(), String.join("\n", last).indent(2).stripTrailing()));
      }
    }
    return errors;
  }

  /** Whether a host runs a program of the user's, other than the story. */
  private static boolean isService(String host, Inspection inspection, StoryTerms terms) {
    return inspection.allPrograms().stream()
        .filter(one -> one.shown().host().equals(host))
        .filter(one -> !RunsStories.isOwn(one.shown().process()))
        .anyMatch(one -> !one.isInfrastructure() || terms.names(one.shown().process(), host));
  }
}
