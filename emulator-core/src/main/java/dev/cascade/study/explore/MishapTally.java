package dev.cascade.study.explore;

import dev.cascade.engine.check.Usage;
import dev.cascade.run.ProgramMishaps;
import dev.cascade.run.RunResult;
import dev.cascade.search.Plan;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Counts the dead threads and unplanned exits of a search. Its example is the latest run with any,
 * as a search repeats its last run anyway.
 */
final class MishapTally {
  private record Sum(long count, int runs, String example) {
    Sum plus(Sum later) {
      return new Sum(count + later.count, runs + later.runs, later.example);
    }
  }

  private final Map<String, Sum> byLabel = new LinkedHashMap<>();
  private @Nullable SearchRun example;

  void add(RunResult run, SearchRun look, Plan plan) {
    for (Usage one : ProgramMishaps.countsOf(run)) {
      byLabel.merge(
          one.owner(), new Sum(one.met(), 1, plan.words() + ", " + one.subject()), Sum::plus);
      example = look;
    }
  }

  List<String> warnings(int runs) {
    List<String> all = new ArrayList<>();
    byLabel.forEach(
        (label, sum) ->
            all.add(
                "%s: %d, in %d of %d runs. For example with %s"
                    .formatted(label, sum.count, sum.runs, runs, sum.example)));
    return all;
  }

  Optional<SearchRun> example() {
    return Optional.ofNullable(example);
  }
}
