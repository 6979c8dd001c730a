package dev.cascade.run.batch;

import dev.cascade.engine.check.Usage;
import dev.cascade.run.Ending;
import dev.cascade.run.RunResult;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.BinaryOperator;

/** Finds the costs of programs that have matched nothing in any run of a study. */
public final class UnmatchedCosts implements Runner.Listener {
  private final Set<String> met = new TreeSet<>();
  private final Map<String, String> problems = new TreeMap<>();

  @Override
  public void onFinished(Finished<?> run) {
    add(run.result());
  }

  /** A run that ended early can only show a match. The order of the runs does not matter. */
  public synchronized void add(RunResult run) {
    for (Usage one : run.findings().checks().usage()) {
      if (one.topic() == Usage.Topic.COST && one.met() > 0) {
        met.add(one.owner());
      } else if (one.topic() == Usage.Topic.COST && run.end().ending() == Ending.COMPLETED) {
        problems.merge(one.owner(), one.subject(), BinaryOperator.minBy(String::compareTo));
      }
    }
  }

  /** Returns a message for each such cost. */
  public synchronized List<String> problems() {
    problems.keySet().removeAll(met);
    return List.copyOf(problems.values());
  }
}
