package dev.cascade.study.story;

import dev.cascade.engine.story.Attempt;
import dev.cascade.random.DurationText;
import dev.cascade.text.Wrapping;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/** A service that stays stuck after the faults of a chain. That belongs to no point. */
public final class Leak {
  private final Chain chain;
  private final StoryRun run;

  Leak(Chain chain, StoryRun run) {
    this.chain = chain;
    this.run = run;
  }

  /** Its scenario has the faults as steps. */
  public StoryRun run() {
    return run;
  }

  /** The message of the story's failure. */
  public List<String> lines() {
    int faults = run.plan.repeats().faults();
    Attempt last = run.story().repeater().probes().getLast();
    long lastFaultNanos = run.story().faultEndNanos();
    List<String> lines =
        new ArrayList<>(
            Wrapping.ofLines(
                """
                After %s, the service does not recover: %s later, the attempt still %s.
                The attempt was made again after each fault, and %s. The last fault was "%s".
                Maybe each failure keeps a connection, a permit or a lock?"""
                    .formatted(
                        faults == 1 ? "1 fault" : faults + " faults in a row",
                        DurationText.format(
                            Duration.ofSeconds(
                                (last.begunNanos() - lastFaultNanos) / 1_000_000_000)),
                        last.failure()
                            .map(why -> "fails.\n  " + why.replaceFirst("\\.$", ""))
                            .orElse("hangs"),
                        run.watch.proofs().seesAllChanges()
                            ? "nothing was stored"
                            : "a restart mends the service",
                        chain.linkOf(faults - 1).name())));
    lines.addAll(run.watch.atEnd().waits());
    run.watch.atEnd().errors().forEach(text -> lines.addAll(Wrapping.ofLines(text)));
    return lines;
  }
}
