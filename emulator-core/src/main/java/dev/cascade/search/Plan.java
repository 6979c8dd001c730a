package dev.cascade.search;

import dev.cascade.schedule.Branch;
import dev.cascade.schedule.Schedule;
import java.util.List;
import java.util.stream.Stream;

/**
 * All that tells one run of a search from the others. Any plan gives faults within the scenario's
 * limits.
 *
 * @param seed the seed of the run or of its schedule
 */
public record Plan(long seed, List<Branch> branches) {
  public Plan {
    branches = Schedule.RANDOM.branches(branches).branches(); // checks them
  }

  /** The same run up to a branch. */
  public Plan with(Branch branch) {
    return new Plan(seed, Stream.concat(branches.stream(), Stream.of(branch)).toList());
  }

  /** Names the run in a message, after "with". */
  public String words() {
    return "seed "
        + seed
        + (branches.isEmpty()
            ? ""
            : " and the schedule's branches="
                + String.join("+", branches.stream().map(Branch::toString).toList()));
  }
}
