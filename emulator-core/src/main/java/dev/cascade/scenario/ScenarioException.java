package dev.cascade.scenario;

import java.util.List;
import java.util.stream.Collectors;

/** Thrown if a scenario is invalid; carries all its problems. */
public final class ScenarioException extends RuntimeException {
  private final transient List<ScenarioProblem> problems;

  /** Creates the exception from at least one problem. */
  public ScenarioException(List<ScenarioProblem> problems) {
    super(problems.stream().map(ScenarioProblem::toString).collect(Collectors.joining("\n")));
    this.problems = List.copyOf(problems);
  }

  /** The problems, in file order. */
  public List<ScenarioProblem> problems() {
    return problems;
  }
}
