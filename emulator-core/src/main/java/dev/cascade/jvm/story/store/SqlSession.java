package dev.cascade.jvm.story.store;

import java.io.IOException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** A login to PostgreSQL or MySQL. */
interface SqlSession {
  /** Returns the rows of one statement as texts. */
  List<List<@Nullable String>> query(String sql) throws IOException;

  /**
   * Reads all tables.
   *
   * @param catalog a query with a row for each column, in their order: its database, its table,
   *     that table as SQL, its name, its name as SQL, and 1 for a time. For an id follow the
   *     database, table and column that hand it out, and else three nulls
   */
  default void read(String catalog, Tables tables) throws IOException {
    Map<String, Map<String, List<@Nullable String>>> bySource = new LinkedHashMap<>();
    for (List<@Nullable String> column : query(catalog)) {
      bySource
          .computeIfAbsent(at(column, 2), _ -> new LinkedHashMap<>())
          .putIfAbsent(at(column, 3), column);
    }
    for (var source : bySource.entrySet()) {
      List<List<@Nullable String>> columns = List.copyOf(source.getValue().values());
      String names = columns.stream().map(one -> at(one, 4)).collect(Collectors.joining(", "));
      tables.add(
          headOf(columns, tables),
          query(
              "select %s from %s limit %d"
                  .formatted(names, source.getKey(), tables.limitFor(columns.size()))));
    }
  }

  private static Tables.Head headOf(List<List<@Nullable String>> columns, Tables tables) {
    List<String> names = new ArrayList<>();
    List<String> times = new ArrayList<>();
    Map<String, List<String>> owners = new LinkedHashMap<>();
    for (List<@Nullable String> column : columns) {
      names.add(at(column, 3));
      if ("1".equals(column.get(5))) {
        times.add(names.getLast());
      } else if (column.get(6) != null) {
        String owner = tables.nameOf(at(column, 6), at(column, 7));
        owners.put(names.getLast(), List.of(owner, at(column, 8)));
      }
    }
    List<@Nullable String> first = columns.getFirst();
    return new Tables.Head("row", tables.nameOf(at(first, 0), at(first, 1)), names, times, owners);
  }

  static String at(List<@Nullable String> row, int column) {
    return Objects.requireNonNull(row.get(column));
  }
}
