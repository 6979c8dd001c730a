package dev.cascade.models.jvm.sql;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.regex.Pattern;

/**
 * Finds the tables that a statement reads or writes, by their places in its clauses. H2 cannot tell
 * them: it prepares no statement whose table or column an open transaction has dropped.
 */
final class TableNames {
  private static final String PART = "(?:\"#\\d+\"|[\\p{L}_][\\p{L}\\w$]*+)";
  private static final Pattern NAME = Pattern.compile(PART + "(?: ?\\. ?" + PART + ")*+");
  private static final Pattern TOKEN = Pattern.compile(NAME.pattern() + "|\\S");

  /** The words after which TABLE begins no query. */
  private static final List<String> DEFINING =
      List.of("create", "alter", "drop", "truncate", "on", "temp", "temporary");

  /** The state within one pair of brackets. */
  private static final class Level {
    /** False among the arguments of a function, as in EXTRACT(DAY FROM x). */
    boolean isStatement;

    /** Whether a comma leads to another table. */
    boolean isInList;

    /** Whether USING leads to tables, and not to the columns of a join. */
    boolean takesUsing;
  }

  private TableNames() {}

  /** Splits the text of a {@link Sql} into names, with their schemas, and single characters. */
  static List<String> tokens(String text) {
    return TOKEN.matcher(text).results().map(token -> token.group().replace(" ", "")).toList();
  }

  /** Returns each use as it is written, in order. The names of WITH queries count as tables. */
  static List<String> in(String text) {
    List<String> names = new ArrayList<>();
    Deque<Level> outer = new ArrayDeque<>();
    Level level = new Level();
    List<String> tokens = tokens("(" + text + ")");
    boolean expectsTable = false;
    for (int i = 1; i < tokens.size() - 1; i++) {
      String token = tokens.get(i);
      String previous = tokens.get(i - 1);
      boolean isExpected = expectsTable;
      expectsTable = false;
      switch (token) {
        case "(", "[" -> {
          outer.push(level);
          level = new Level();
          expectsTable = isExpected;
        }
        case ")", "]" -> level = outer.isEmpty() ? level : outer.pop();
        case "," -> expectsTable = level.isInList;
        case "from" -> {
          expectsTable = level.isStatement && !previous.equals("distinct");
          level.isInList |= expectsTable;
        }
        case "join" -> {
          expectsTable = true;
          level.takesUsing = false;
        }
        case "using" -> expectsTable = level.takesUsing;
        case "into" -> expectsTable = true;
        case "table" -> expectsTable = !DEFINING.contains(previous);
        case "select" -> {
          level.isStatement = true;
          level.isInList = false;
        }
        case "where", "group", "order", "window", "for", "set", "values", "returning" ->
            level.isInList = false;
        case "with", "lateral" -> {}
        default -> {
          if (isExpected) {
            boolean isFunction = tokens.get(i + 1).equals("(") && !previous.equals("into");
            if (!isFunction && NAME.matcher(token).matches()) {
              names.add(token);
            }
          } else if (!level.isStatement
              && List.of("update", "delete", "merge").contains(token)
              && List.of("(", ")").contains(previous)) {
            level.isStatement = true;
            expectsTable = token.equals("update");
            level.takesUsing = !expectsTable;
          }
        }
      }
    }
    return names;
  }
}
