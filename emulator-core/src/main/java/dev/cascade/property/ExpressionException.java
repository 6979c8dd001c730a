package dev.cascade.property;

import java.util.List;
import java.util.stream.Collectors;

/** Thrown for an invalid expression or property; lists all its errors. */
public final class ExpressionException extends IllegalArgumentException {
  /**
   * One error.
   *
   * @param field the key of the property that holds the expression, or "" for an expression alone
   * @param line the line in the expression, from 1
   * @param column the column in that line, from 1
   * @param message the description of the error, possibly with a suggested fix
   */
  public record Problem(String field, int line, int column, String message) {
    Problem in(String newField) {
      return new Problem(newField, line, column, message);
    }

    @Override
    public String toString() {
      String place = "%d:%d: %s".formatted(line, column, message);
      return field.isEmpty() ? place : field + ":" + place;
    }
  }

  private final List<Problem> problems;

  ExpressionException(List<Problem> problems) {
    super(problems.stream().map(Problem::toString).collect(Collectors.joining("\n")));
    this.problems = List.copyOf(problems);
  }

  /** All errors; never empty. */
  public List<Problem> problems() {
    return problems;
  }
}
