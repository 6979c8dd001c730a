package dev.cascade.study.story;

import dev.cascade.run.Checks;
import dev.cascade.run.ProgramMishaps;
import dev.cascade.study.story.StoryRun.Outcome;
import java.util.List;

/**
 * What a worker reports of a run. It is equal for runs with the same history and bytes.
 *
 * @param unused the warnings of settings that applied to nothing
 * @param hasMishaps whether a thread has died or a program has exited without a fault
 */
record StoryDigest(
    Outcome outcome,
    String traceHash,
    Checks.Contents contents,
    List<String> unused,
    boolean hasMishaps,
    LateWork.Need need) {
  static StoryDigest of(StoryRun run) {
    Checks checks = run.result().findings().checks();
    return new StoryDigest(
        run.outcome(),
        run.result().recording().traceHash(),
        checks.contents(),
        checks.unused(),
        !ProgramMishaps.countsOf(run.result()).isEmpty(),
        run.need);
  }
}
