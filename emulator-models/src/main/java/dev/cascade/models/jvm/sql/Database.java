package dev.cascade.models.jvm.sql;

import java.nio.file.Path;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** The state that all sessions share. A statement runs alone, under this object's monitor. */
final class Database {
  private static final String RELATIONS =
      """
      select table_schema, table_name, '' from information_schema.tables where table_type <> 'VIEW'
      union all select sequence_schema, sequence_name, '' from information_schema.sequences
      union all select table_schema, table_name, view_definition from information_schema.views
      union all select index_schema, index_name,
        'table ' || quote_ident(table_schema) || '.' || quote_ident(table_name)
      from information_schema.indexes
      """;

  private static final String PARENTS =
      """
      select k.table_schema, k.table_name from information_schema.referential_constraints r
      left join information_schema.table_constraints k
        on k.constraint_schema = r.unique_constraint_schema
        and k.constraint_name = r.unique_constraint_name
      """;

  private static final Pattern DEFINITION = Pattern.compile("(?i)\\b(create|alter|drop)\\s");

  final Store store;
  final Rewrites rewrites = new Rewrites();
  final Map<Integer, Session> sessions = new ConcurrentSkipListMap<>();
  final AtomicInteger lastSessionId = new AtomicInteger();

  /** The sessions that wait for a lock, in the order of their arrival. */
  final Map<Locks, Lock> waiters = new LinkedHashMap<>();

  /** The keys of each table, by the name of its map in H2's file. */
  final Map<String, Keys> keys = new TreeMap<>();

  /** Numbers the waits for rows. */
  long rowWaits;

  private final Map<String, String> relations = new TreeMap<>();
  private final List<Runnable> triggerRemovals = new ArrayList<>();

  Database(Path name) throws SQLException {
    store =
        new Store(
            name,
            sql -> {
              if (!Session.isCurrent() && DEFINITION.matcher(sql).find()) {
                forgetSchema();
              }
            });
  }

  /** Must precede a change of the schema, which would stumble over the triggers. */
  synchronized void forgetSchema() {
    triggerRemovals.forEach(Runnable::run);
    triggerRemovals.clear();
    keys.clear();
    relations.clear();
  }

  /**
   * Returns the tables, sequences, views and indexes, the last two with SQL that names their
   * tables.
   */
  Map<String, String> relations(Session session) throws SQLException {
    if (relations.isEmpty()) {
      for (List<@Nullable String> row : session.h2("select", RELATIONS).rows()) {
        relations.put(row.get(0) + "." + row.get(1), String.valueOf(row.get(2)));
      }
    }
    return relations;
  }

  /** Returns the table that each foreign key refers to. */
  static List<String> parents(Session session) throws SQLException {
    return session.h2("select", PARENTS).rows().stream()
        .map(row -> row.get(0) + "." + row.get(1))
        .toList();
  }

  /** Gives each table its triggers, unless that is done. */
  void watchRows() {
    if (keys.isEmpty()) {
      for (Object table : store.tables()) {
        Keys own = new Keys(table);
        keys.put((String) H2.call(table, "getMapName"), own);
        addTrigger(table, own, true);
        addTrigger(table, own, false);
      }
    }
  }

  /** Returns the columns of each unique key of a table. */
  List<Set<String>> uniqueKeys(String table) {
    return keysOf(table).map(Keys::uniqueColumns).orElse(List.of());
  }

  Optional<Keys> keysOf(String table) {
    watchRows();
    return keys.values().stream().filter(own -> own.table().equals(table)).findAny();
  }

  private void addTrigger(Object table, Keys own, boolean isBefore) {
    triggerRemovals.add(
        H2.addTrigger(
            table,
            isBefore,
            (proxy, method, rows) -> {
              if (!method.getName().equals("fire")
                  || !Session.isCurrent()
                  || Session.current().isProbing) {
                return null;
              } else if (isBefore) {
                own.beforeWrite(Session.current(), (Object[]) rows[1], (Object[]) rows[2]);
              } else {
                own.afterWrite(Session.current(), (Object[]) rows[1], (Object[]) rows[2]);
              }
              watchRows(); // a schema may have changed during a wait
              return null;
            }));
  }
}
