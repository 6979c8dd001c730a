package dev.cascade.models.jvm.sql;

import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.stream.Stream;

/** A constraint of a table, read from H2's object for it. */
record Constraint(Object inH2) {
  /**
   * Separates a name from a number. H2 allows a name once in a schema, PostgreSQL once in a table.
   */
  static final String TWIN = "_TWIN_";

  /** Returns the constraints of all tables, those of one table in the order of their creation. */
  static List<Constraint> all(Store store) {
    return store.tables().stream().flatMap(table -> of(table).stream()).toList();
  }

  static List<Constraint> of(Object h2Table) {
    List<Constraint> own = new ArrayList<>();
    if (H2.call(h2Table, "getConstraints") instanceof Iterable<?> constraints) {
      for (Object one : constraints) {
        if (H2.call(one, "getTable").equals(h2Table)) { // a parent also lists its children's keys
          own.add(new Constraint(one));
        }
      }
    }
    return own;
  }

  String h2Name() {
    return (String) H2.call(inH2, "getName");
  }

  /** Returns the name that clients use. */
  String name() {
    return h2Name().replaceFirst(TWIN + "\\d+$", "");
  }

  String schema() {
    return (String) H2.call(H2.call(inH2, "getSchema"), "getName");
  }

  Object h2Table() {
    return H2.call(inH2, "getTable");
  }

  /** Returns the name of its table, with the schema. */
  String table() {
    return Keys.nameOf(h2Table());
  }

  /** Returns the end of PostgreSQL's default name, which tells the type. */
  String label() {
    return switch (H2.call(inH2, "getConstraintType").toString()) {
      case "PRIMARY_KEY" -> "pkey";
      case "UNIQUE" -> "key";
      case "REFERENTIAL" -> "fkey";
      default -> "check";
    };
  }

  /** Whether it is unique or primary. PostgreSQL gives its name to an index too. */
  boolean isKey() {
    return List.of("pkey", "key").contains(label());
  }

  /** Returns the columns of a key in their order, or those that a check reads. */
  List<String> columns() {
    return label().equals("check")
        ? ((Collection<?>) H2.invoke(inH2, "getReferencedColumns", h2Table()))
            .stream().map(column -> (String) H2.call(column, "getName")).sorted().toList()
        : namesOf(H2.read(inH2, "columns"));
  }

  /** Returns the columns that a foreign key refers to. */
  List<String> parentColumns() {
    return namesOf(H2.call(inH2, "getRefColumns"));
  }

  Object h2Parent() {
    return H2.call(inH2, "getRefTable");
  }

  private static List<String> namesOf(Object indexColumns) {
    return Stream.of((Object[]) indexColumns)
        .map(column -> (String) H2.call(H2.read(column, "column"), "getName"))
        .toList();
  }

  /** Whether H2's message reports a violation of this constraint. */
  boolean isReportedIn(String message) {
    return isKey()
        ? isReported(H2.call(inH2, "getIndex"), message)
        : message.replace("\"", "").contains(" violation: " + h2Name() + ": ");
  }

  /** Whether H2's message reports a duplicate in this index. */
  private static boolean isReported(Object index, String message) {
    String plain = message.replace("\"", "");
    String table = " ON " + Keys.nameOf(H2.call(index, "getTable")) + "(";
    return plain.contains("." + H2.call(index, "getName") + table)
        || (plain.contains("PRIMARY KEY" + table)
            && (Boolean) H2.call(H2.call(index, "getIndexType"), "isPrimaryKey"));
  }

  /**
   * Returns the unique indexes that have outlived their constraint. H2 keeps such an index if a
   * foreign key uses it too.
   */
  private static List<Object> leftoverIndexes(Object h2Table) {
    List<Object> leftovers = new ArrayList<>();
    for (Object index : (Iterable<?>) H2.call(h2Table, "getIndexes")) {
      if ((Integer) H2.call(index, "getUniqueColumnCount") > 0
          && (Boolean) H2.call(H2.call(index, "getIndexType"), "getBelongsToConstraint")) {
        leftovers.add(index);
      }
    }
    of(h2Table).stream()
        .filter(Constraint::isKey)
        .forEach(key -> leftovers.remove(H2.call(key.inH2, "getIndex")));
    return leftovers;
  }

  /** Returns the statements that free the leftover indexes of a table, by renewing their users. */
  static List<String> leftoverRemoval(Object h2Table) {
    List<Object> leftovers = leftoverIndexes(h2Table);
    List<Constraint> users =
        of(h2Table).stream()
            .filter(
                one ->
                    one.label().equals("fkey") && leftovers.contains(H2.call(one.inH2, "getIndex")))
            .toList();
    return Stream.concat(
            users.stream()
                .map(
                    one ->
                        "alter table %s drop constraint %s"
                            .formatted(sqlOf(h2Table), Sql.quote("\"", one.h2Name()))),
            users.stream().map(one -> (String) H2.call(one.inH2, "getCreateSQLWithoutIndexes")))
        .toList();
  }

  /** Returns the name of one of H2's tables as SQL. */
  static String sqlOf(Object h2Table) {
    return Sql.quote("\"", (String) H2.call(H2.call(h2Table, "getSchema"), "getName"))
        + "."
        + Sql.quote("\"", (String) H2.call(h2Table, "getName"));
  }

  /** Returns the statement that renames it. */
  String renaming(String name) {
    return "alter table %s rename constraint %s to %s"
        .formatted(sqlOf(h2Table()), Sql.quote("\"", h2Name()), Sql.quote("\"", name));
  }
}
