package dev.cascade.scenario.config;

import dev.cascade.scenario.Location;
import dev.cascade.scenario.ScenarioException;
import dev.cascade.scenario.ScenarioProblem;
import dev.cascade.scenario.ScenarioProblem.Severity;
import java.util.List;
import java.util.TreeSet;

/** Collects errors and warnings so that they are reported together, without duplicates. */
public final class Problems {
  /** Maximum number of problems kept; a hostile file may have millions. */
  public static final int MAX = 200;

  /** Maximum message length in characters; names in hostile files can be longer than any screen. */
  private static final int LONGEST = 600;

  private final TreeSet<ScenarioProblem> found = new TreeSet<>();
  private final TreeSet<ScenarioProblem> notices = new TreeSet<>();
  private int errors;

  public void error(Location location, String message) {
    errors++;
    add(Severity.ERROR, location, message);
  }

  public void warn(Location location, String message) {
    add(Severity.WARNING, location, message);
  }

  /** Adds a warning that every run shows, not only validation. */
  public void notice(Location location, String message) {
    warn(location, message);
    if (notices.size() < MAX) {
      notices.add(new ScenarioProblem(Severity.WARNING, location, message));
    }
  }

  public List<ScenarioProblem> notices() {
    return List.copyOf(notices);
  }

  public void addAll(Problems others) {
    notices.addAll(others.notices);
    errors += others.errors;
    others.found.forEach(this::add);
  }

  /**
   * Adds a variant's errors at locations that have no problem yet. An error in the base recurs in
   * each variant, with different values in its message.
   */
  public void addErrorsElsewhere(Problems variant) {
    for (ScenarioProblem problem : variant.found) {
      boolean isNew =
          found.stream().noneMatch(known -> known.location().compareTo(problem.location()) == 0);
      if (problem.severity() == Severity.ERROR && isNew) {
        errors++;
        add(problem);
      }
    }
  }

  /** Adds the errors and warnings of a separately read part, at locations that have none yet. */
  public void addElsewhere(Problems part) {
    addErrorsElsewhere(part);
    for (ScenarioProblem problem : part.warnings()) {
      if (found.stream().noneMatch(known -> known.location().compareTo(problem.location()) == 0)) {
        add(problem);
      }
    }
  }

  private void add(Severity severity, Location location, String message) {
    String shown = message.length() <= LONGEST ? message : message.substring(0, LONGEST) + "...";
    add(new ScenarioProblem(severity, location, shown));
  }

  private void add(ScenarioProblem problem) {
    if (found.size() < MAX) {
      found.add(problem);
    }
  }

  /** Whether the limit is reached, so that callers can stop checking. */
  boolean isFull() {
    return found.size() >= MAX;
  }

  public List<ScenarioProblem> all() {
    return List.copyOf(found);
  }

  public List<ScenarioProblem> warnings() {
    return found.stream().filter(problem -> problem.severity() == Severity.WARNING).toList();
  }

  public List<ScenarioProblem> errors() {
    return found.stream().filter(problem -> problem.severity() == Severity.ERROR).toList();
  }

  public void throwIfAny() {
    if (errors > 0) {
      throw new ScenarioException(errors());
    }
  }
}
