package dev.cascade.study.story;

import dev.cascade.run.Checks;
import dev.cascade.run.ProgramMishaps;
import dev.cascade.study.story.StoryRun.Outcome;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * What a worker reports of a run. It is equal for runs with the same history and bytes.
 *
 * @param unused the warnings of settings that applied to nothing
 * @param mishaps those of threads that have died and programs that have exited, by their kinds
 * @param usedLines those of the story's approvals that it has needed
 * @param isConfirmed whether all its attempts are
 * @param isPrepared whether it has begun from a prepared start
 */
record StoryDigest(
    Outcome outcome,
    String traceHash,
    Checks.Contents contents,
    List<String> unused,
    SortedMap<String, String> mishaps,
    LateWork.Need need,
    List<Integer> usedLines,
    boolean isConfirmed,
    boolean isPrepared) {
  static StoryDigest of(StoryRun run) {
    Checks checks = run.result().findings().checks();
    SortedMap<String, String> mishaps = new TreeMap<>();
    ProgramMishaps.countsOf(run.result()).stream()
        .filter(count -> checks.unused().contains(ProgramMishaps.warning(count)))
        .forEach(count -> mishaps.put(count.owner(), ProgramMishaps.warning(count)));
    return new StoryDigest(
        run.outcome(),
        run.result().recording().traceHash(),
        checks.contents(),
        checks.unused().stream().filter(one -> !mishaps.containsValue(one)).toList(),
        mishaps,
        run.need,
        run.review().usedLines(),
        run.story().attempts().stream().allMatch(one -> one.failure().isEmpty()),
        run.watch.isPrepared());
  }
}
