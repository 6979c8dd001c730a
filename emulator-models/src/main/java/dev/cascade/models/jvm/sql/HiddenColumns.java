package dev.cascade.models.jvm.sql;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.function.Predicate;

/**
 * Finds the places at which subqueries hide a column from H2, but not from PostgreSQL. Elsewhere
 * both look a name up in the same tables.
 */
final class HiddenColumns {
  private static final List<String> QUERIES = List.of("select", "values", "with", "table");

  /** A subquery in one of these clauses is a table. */
  private static final List<String> SOURCES = List.of("from", "using", "with");

  /** These may use the names of the result's columns. H2 gives them no outer columns. */
  private static final List<String> ENDINGS = List.of("group", "order", "limit", "offset", "fetch");

  private static final List<String> OTHERS =
      List.of("select", "values", "where", "having", "set", "returning");

  /**
   * The place within one pair of brackets.
   *
   * @param isInTable whether it is in a subquery that is a table
   * @param isInValue whether it is in any other subquery
   * @param isCutOff whether it is in a table that may read outer columns, which H2 denies it
   */
  private record Place(String clause, boolean isInTable, boolean isInValue, boolean isCutOff) {
    Place in(String next) {
      return new Place(next, isInTable, isInValue, isCutOff);
    }

    Place inSubquery(boolean isLateral) {
      boolean isTable = SOURCES.contains(clause);
      return new Place(
          "",
          isInTable || isTable,
          isInValue || !isTable,
          isCutOff || isLateral || (isTable && isInValue));
    }
  }

  private HiddenColumns() {}

  /** Takes the {@link TableNames#tokens} of a statement in brackets, and a test for the name. */
  static boolean mayHide(List<String> tokens, Predicate<String> isName) {
    Deque<Place> outer = new ArrayDeque<>();
    Place place = new Place("", false, false, false);
    int uses = 0;
    boolean isInTable = false;
    boolean mayNameResult = false;
    boolean isInEnding = false;
    for (int i = 1; i < tokens.size() - 1; i++) {
      String token = tokens.get(i);
      if (token.equals("(")) {
        outer.push(place);
        if (QUERIES.contains(tokens.get(i + 1))) {
          place = place.inSubquery(tokens.get(i - 1).equals("lateral"));
        }
      } else if (token.equals(")")) {
        place = outer.isEmpty() ? place : outer.pop();
      } else if (SOURCES.contains(token) || ENDINGS.contains(token) || OTHERS.contains(token)) {
        place = place.in(token);
      } else if (isName.test(token)) {
        boolean ends = ENDINGS.contains(place.clause);
        if (place.isCutOff || (ends && place.isInValue)) {
          return true;
        }
        uses++;
        isInTable |= place.isInTable;
        mayNameResult |= place.isInValue || tokens.get(i + 1).equals("(");
        isInEnding |= ends;
      }
    }
    // PostgreSQL names a result's column after a function, a cast or a subquery's column.
    return uses > 1 && (isInTable || (mayNameResult && isInEnding));
  }
}
