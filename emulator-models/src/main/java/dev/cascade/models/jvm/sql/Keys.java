package dev.cascade.models.jvm.sql;

import dev.cascade.models.jvm.sql.Lock.Kind;
import dev.cascade.models.jvm.sql.Lock.Mode;
import java.math.BigDecimal;
import java.sql.SQLException;
import java.time.OffsetDateTime;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Takes PostgreSQL's locks for the unique and foreign keys of one table, in row triggers. */
final class Keys {
  /** A unique key of a table, and the places of its columns in a row of this one. */
  private record Key(String table, Map<String, Integer> places) {}

  final Object h2Table;
  private final String table;
  private final List<Key> unique = new ArrayList<>();
  private final List<Key> foreign = new ArrayList<>();

  /** The tables that refer to this one, each with the places of the columns that it refers to. */
  private final List<Key> children = new ArrayList<>();

  /** The place of an integer primary key, which H2 uses as the row id; else negative. */
  private final int rowIdPlace;

  Keys(Object h2Table) {
    this.h2Table = h2Table;
    table = nameOf(h2Table);
    rowIdPlace = (Integer) H2.call(h2Table, "getMainIndexColumn");
    for (Object index : (Iterable<?>) H2.call(h2Table, "getIndexes")) {
      int count = (Integer) H2.call(index, "getUniqueColumnCount");
      if (count > 0) {
        Object[] columns = Arrays.copyOf((Object[]) H2.call(index, "getIndexColumns"), count);
        unique.add(key(table, columns, columns));
      }
    }
    if (H2.call(h2Table, "getConstraints") instanceof Iterable<?> constraints) {
      for (Object one : constraints) {
        if (H2.call(one, "getConstraintType").toString().equals("REFERENTIAL")) {
          Object child = H2.call(one, "getTable");
          Object parent = H2.call(one, "getRefTable");
          Object[] referred = (Object[]) H2.call(one, "getRefColumns");
          if (child.equals(h2Table)) {
            foreign.add(key(nameOf(parent), referred, (Object[]) H2.call(one, "getColumns")));
          } else {
            children.add(key(nameOf(child), referred, referred));
          }
        }
      }
    }
  }

  static String nameOf(Object h2Table) {
    return H2.call(H2.call(h2Table, "getSchema"), "getName") + "." + H2.call(h2Table, "getName");
  }

  private static Key key(String table, Object[] named, Object[] own) {
    Map<String, Integer> places = new TreeMap<>();
    for (int i = 0; i < own.length; i++) {
      places.put(
          (String) H2.call(H2.read(named[i], "column"), "getName"),
          (Integer) H2.call(H2.read(own[i], "column"), "getColumnId"));
    }
    return new Key(table, places);
  }

  String table() {
    return table;
  }

  List<Set<String>> uniqueColumns() {
    return unique.stream().map(key -> key.places().keySet()).toList();
  }

  /** Names a row's value of the unique key with these columns; empty if it has a null. */
  List<String> valuesOf(Set<String> columns, Object[] row) {
    return names(
        unique.stream().filter(key -> key.places().keySet().equals(columns)).toList(), row);
  }

  static Lock deletion(String table, Object rowId) {
    return Kind.DELETED.shared(table + " " + rowId);
  }

  /** Names the values of the keys that have no null. */
  private static List<String> names(List<Key> keys, Object @Nullable [] row) {
    List<String> names = new ArrayList<>();
    for (Key key : keys) {
      if (row != null && key.places().values().stream().allMatch(place -> row[place] != null)) {
        names.add(
            key.table()
                + key.places().keySet()
                + key.places().values().stream().map(place -> textOf(row[place])).toList());
      }
    }
    return names;
  }

  /** Names the values that the first row has and the second lacks. */
  private static List<String> onlyIn(
      List<Key> keys, Object @Nullable [] first, Object @Nullable [] second) {
    List<String> names = names(keys, first);
    names.removeAll(names(keys, second));
    return names;
  }

  /** Equal values get equal texts. */
  private static String textOf(Object value) {
    if (value instanceof BigDecimal number) {
      return number.stripTrailingZeros().toPlainString();
    } else if (value instanceof OffsetDateTime time) {
      return time.toInstant().toString();
    } else if (value instanceof Number) {
      return value.toString();
    }
    return value instanceof byte[] bytes
        ? Arrays.toString(bytes)
        : Sql.quote("'", value.toString());
  }

  void lockRow(Session session, Object[] row, Mode mode) throws SQLException {
    List<Lock> locks =
        names(unique, row).stream().map(name -> new Lock(Kind.ROW, name, mode)).toList();
    for (Lock lock : locks) {
      await(session, lock, false);
    }
    locks.forEach(session.locks::add);
    if (mode == Mode.EXCLUSIVE) {
      names(foreign, row).forEach(name -> session.locks.add(Kind.CHILDREN.shared(name)));
    }
  }

  void beforeWrite(Session session, Object @Nullable [] old, Object @Nullable [] next)
      throws SQLException {
    take(session, Kind.TABLE.shared(table), false);
    take(session, Kind.WRITTEN.shared(table), false);
    if (old == null) {
      session.skippedRows++;
      if (session.upsert != null && next != null) {
        session.upsert.checkFirstUse(this, next);
      }
    } else {
      lockRow(
          session,
          old,
          next != null && names(unique, old).equals(names(unique, next))
              ? Mode.NO_KEY
              : Mode.EXCLUSIVE);
    }
    List<Lock> added = onlyIn(unique, next, old).stream().map(Kind.KEY::exclusive).toList();
    while (!added.stream().allMatch(session.locks::isFree)) {
      for (Lock lock : added) {
        await(session, lock, old == null);
      }
    }
  }

  /** Runs before H2 checks the foreign keys. */
  void afterWrite(Session session, Object @Nullable [] old, Object @Nullable [] next)
      throws SQLException {
    Locks locks = session.locks;
    if (session.upsert != null && next != null) {
      session.upsert.noteWritten(this, next);
    }
    Stream.concat(names(unique, old).stream(), names(unique, next).stream())
        .map(Kind.KEY::exclusive)
        .forEach(locks::add);
    onlyIn(foreign, old, next).forEach(name -> locks.add(Kind.CHILDREN.shared(name)));
    for (Key child : children) {
      if (!onlyIn(List.of(child), old, next).isEmpty()) {
        lockForCheck(session, child.table());
      }
    }
    for (Key parent : foreign) {
      // PostgreSQL waits here even for a null, but then keeps no lock.
      if (old == null && !locks.isFree(Kind.TABLE.shared(parent.table()))) {
        throw new UnsupportedSqlException(
            "A new row refers to %s, whose schema is changing, and H2 cannot wait for that within an insert. Maybe migrate before the load?"
                .formatted(parent.table()));
      } else if (!onlyIn(List.of(parent), next, old).isEmpty()) {
        lockForCheck(session, parent.table());
      }
    }
    for (String name : onlyIn(unique, old, next)) {
      await(session, Kind.CHILDREN.exclusive(name), false);
      locks.add(Kind.DELETED.shared(name));
    }
    for (String parent : onlyIn(foreign, next, old)) {
      take(session, Kind.ROW.shared(parent), old == null);
    }
    if (old == null) {
      session.skippedRows--;
    } else if (rowIdPlace >= 0 && next == null) {
      locks.add(deletion(table, old[rowIdPlace]));
    } else if (rowIdPlace >= 0 && next != null && !old[rowIdPlace].equals(next[rowIdPlace])) {
      locks.add(Kind.REKEYED.shared(table));
    }
  }

  /** Locks the table that the check of a foreign key reads. */
  private static void lockForCheck(Session session, String other) throws SQLException {
    take(session, Kind.TABLE.shared(other), false);
    Tables.refuseExposed(session, other);
  }

  private static void take(Session session, Lock lock, boolean isInsert) throws SQLException {
    await(session, lock, isInsert);
    session.locks.add(lock);
  }

  /** An insert waits in place, and so keeps its values. Others must first free their row in H2. */
  private static void await(Session session, Lock lock, boolean isInsert) throws SQLException {
    if (session.locks.isFree(lock)) {
      return;
    } else if (!isInsert) {
      throw new Locks.Blocked(lock);
    }
    session.locks.await(lock);
    if (lock.kind() == Kind.ROW
        && session.locks.committedMeanwhile.contains(Kind.DELETED.shared(lock.name()))) {
      throw new SQLException("The row's parent (" + lock.name() + ") was deleted.", "23503");
    }
    var unused =
        H2.call(session.transaction(), "markStatementEnd"); // constraints see the newest rows
  }
}
