package dev.cascade.models.jvm.sql;

import java.sql.ResultSet;
import java.sql.ResultSetMetaData;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The answer to a statement. It has columns only if the statement returns rows. */
record Result(String verb, long count, List<Column> columns, List<List<@Nullable String>> rows) {
  record Column(String name, PgType type) {}

  static Result of(String verb, long count) {
    return new Result(verb, count, List.of(), List.of());
  }

  static Result of(String verb, ResultSet found) throws SQLException {
    List<Column> columns = columnsOf(found.getMetaData());
    List<List<@Nullable String>> rows = new ArrayList<>();
    while (found.next()) {
      List<@Nullable String> row = new ArrayList<>();
      for (Column column : columns) {
        row.add(column.type().read(found, row.size() + 1));
      }
      rows.add(row);
    }
    return new Result(verb, rows.size(), columns, rows);
  }

  static List<Column> columnsOf(ResultSetMetaData described) throws SQLException {
    List<Column> columns = new ArrayList<>();
    for (int i = 1; i <= described.getColumnCount(); i++) {
      columns.add(
          new Column(described.getColumnLabel(i), PgType.named(described.getColumnTypeName(i))));
    }
    return columns;
  }

  /** Returns the rows as SQL, or a row of nulls if there is none. */
  String asValues() {
    List<@Nullable String> nulls = Arrays.asList(new String[columns.size()]);
    return (rows.isEmpty() ? Stream.of(nulls) : rows.stream())
        .map(
            row ->
                IntStream.range(0, row.size())
                    .mapToObj(i -> PgType.literal(columns.get(i).type().oid, row.get(i)))
                    .collect(Collectors.joining(",", "(", ")")))
        .collect(Collectors.joining(",", "values ", ""));
  }

  /** Returns the text of CommandComplete. */
  String tag() {
    String name = verb.toUpperCase(Locale.ROOT);
    return switch (verb) {
      case "insert" -> name + " 0 " + count;
      case "select", "update", "delete", "merge" -> name + " " + count;
      default -> name;
    };
  }
}
