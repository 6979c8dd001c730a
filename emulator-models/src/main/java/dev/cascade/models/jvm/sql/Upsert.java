package dev.cascade.models.jvm.sql;

import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Adds the checks of ON CONFLICT DO UPDATE that H2's MERGE lacks. */
final class Upsert {
  /** H2's message for a row that a MERGE, or an UPDATE with FROM, has matched twice. */
  static final Pattern MATCHED_TWICE = Pattern.compile("already processed:_ROWID_=(-?\\d+):");

  private final Session session;
  private final String table;
  private final List<String> columns;
  private final Set<String> key;

  /** The values of the key in the rows that this attempt has inserted or updated. */
  private final Set<String> written = new TreeSet<>();

  /** The values of the key in the rows that this attempt has matched, by row id. */
  private final Map<String, List<String>> matched = new TreeMap<>();

  /** Takes the table with its schema, the insert's columns, and those of ON CONFLICT. */
  Upsert(Session session, String table, List<String> columns, Set<String> key) {
    this.session = session;
    this.table = table;
    this.columns = columns;
    this.key = key;
  }

  void beginAttempt() {
    written.clear();
    matched.clear();
  }

  /** Checks a proposed row that has met a stored one, as if it were inserted. */
  void checkProposed(String rowId, ResultSet values) throws SQLException {
    Keys keys = session.database.keysOf(table).orElseThrow();
    Object h2Table = keys.h2Table;
    Object inH2 = H2.call(session.connection, "getSession");
    Object row = H2.call(h2Table, "getTemplateRow");
    values.next();
    for (int i = 0; i < columns.size(); i++) {
      Object place = H2.call(H2.call(h2Table, "getColumn", columns.get(i)), "getColumnId");
      var unused = H2.invoke(row, "setValue", place, H2.call(values, "getInternal", i + 1));
    }
    // This adds the defaults, and checks types, lengths and NOT NULL.
    var unused = H2.invoke(h2Table, "convertInsertRow", inH2, row, null);
    for (Constraint constraint : Constraint.of(h2Table)) {
      if (constraint.label().equals("check")) {
        unused = H2.invoke(constraint.inH2(), "checkRow", inH2, h2Table, null, row);
      }
    }
    Object[] proposed = H2.valuesOf(row, session.connection);
    matched.put(rowId, keys.valuesOf(key, proposed));
    checkFirstUse(keys, proposed);
  }

  /** Fails if the statement has already written a row with the key of this proposed one. */
  void checkFirstUse(Keys keys, Object[] proposed) throws SQLException {
    if (keys.table().equals(table)) {
      checkUnwritten(keys.valuesOf(key, proposed));
    }
  }

  private void checkUnwritten(List<String> values) throws SQLException {
    if (values.stream().anyMatch(written::contains)) {
      throw new SQLException(
          "ON CONFLICT DO UPDATE command cannot affect row a second time", "21000");
    }
  }

  void noteWritten(Keys keys, Object[] row) {
    if (keys.table().equals(table)) {
      written.addAll(keys.valuesOf(key, row));
    }
  }

  /** Throws PostgreSQL's error if H2's is about a row that was updated and then matched again. */
  void explain(SQLException error) throws SQLException {
    Matcher twice = MATCHED_TWICE.matcher(Errors.messageOf(error));
    if (twice.find()) {
      checkUnwritten(matched.getOrDefault(twice.group(1), List.of()));
    }
  }
}
