package dev.cascade.jvm.story.store;

import dev.cascade.jvm.driver.StoryCalls;
import java.io.IOException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Gathers the data of one server, and reports it once all is read. */
final class Tables {
  /** A run keeps three readings, and has a heap of 512 MB. */
  private static final int VALUES_MAX = 1_500_000;

  /** See {@code Table} in the engine, whose class a program cannot use. */
  record Head(
      String unit,
      String name,
      List<String> columns,
      List<String> times,
      Map<String, List<String>> owners) {}

  private final String entry;
  private final Map<Head, List<List<@Nullable String>>> all = new LinkedHashMap<>();
  private int values;

  Tables(String entry) {
    this.entry = entry;
  }

  /** Names the table of a database, which needs no name if that is the entry's. */
  String nameOf(String database, String table) {
    return database.equals(entry) ? table : database + "." + table;
  }

  /** Adds the fields of a key or a message. */
  void add(String unit, String name, Map<String, @Nullable String> fields) throws IOException {
    Head head =
        new Head(unit, name, List.copyOf(fields.keySet()), List.of(), new LinkedHashMap<>());
    add(head, List.of(new ArrayList<>(fields.values())));
  }

  void add(Head head, List<List<@Nullable String>> rows) throws IOException {
    values += rows.size() * head.columns.size();
    requireRoom(0);
    all.computeIfAbsent(head, _ -> new ArrayList<>()).addAll(rows);
  }

  /** The most rows that may still come, and one more. */
  int limitFor(int columns) {
    return (VALUES_MAX - values) / Math.max(1, columns) + 1;
  }

  void requireRoom(long more) throws IOException {
    if (values + more > VALUES_MAX) {
      throw new IOException("it has over %d values".formatted(VALUES_MAX));
    }
  }

  Map<Head, List<List<@Nullable String>>> all() {
    return all;
  }

  void report() {
    all.forEach(
        (head, rows) ->
            StoryCalls.found(
                entry, head.unit, head.name, head.columns, head.times, head.owners, rows));
    StoryCalls.hasRead(entry);
  }
}
