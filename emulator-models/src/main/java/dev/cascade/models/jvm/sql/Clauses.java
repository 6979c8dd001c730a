package dev.cascade.models.jvm.sql;

import dev.cascade.models.jvm.sql.Lock.Kind;
import dev.cascade.models.jvm.sql.Lock.Mode;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.StringJoiner;
import java.util.TreeSet;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Runs a statement in H2, and stands in for RETURNING, ON CONFLICT and waits for rows. */
final class Clauses {
  private static final String OTHER_ROWS =
      "H2 would lock other rows than PostgreSQL. Maybe lock one table, without an offset?";
  private static final String TABLE =
      "(?<table>"
          + Sql.NAME
          + ")(?: (?:as )?(?!(?:set|where|values|select|default|order|limit|for|returning)\\b)(?<alias>"
          + Sql.NAME
          + "))?";
  private static final Pattern RETURNING =
      Pattern.compile(
          "(?<change>(?:insert into|update|delete from) "
              + TABLE
              + ".*?) ?\\breturning\\b(?<columns>.*)");
  private static final Pattern INSERT =
      Pattern.compile(
          "insert into "
              + TABLE
              + " ?(?:\\((?<columns>_+)\\))? ?(?<rows>(?:values|select).*?) ?"
              + "(?<conflict>on conflict ?(?:\\((?<key>_+)\\))? ?"
              + "do (?:nothing|update set (?<set>.*?)(?: where (?<where>.*))?))?");
  private static final Pattern LOCKING =
      Pattern.compile(
          " ?(?<select>select .*?)(?<from> from "
              + TABLE
              + ")(?: where(?<where>.*?))?(?<order> order by .*?)?"
              + "(?: offset (?<skip>\\S+) rows)?(?: limit (?<limit>\\S+))? for update(?: of \\S+)?(?<wait> skip locked| nowait)? ?");
  private static final Pattern CHANGE =
      Pattern.compile(
          "(?<head>(?:update|delete from) "
              + TABLE
              + "(?: set\\b.*?(?:(?<!distinct) from (?<others>.*?))?)?)(?: ?\\bwhere\\b(?<where>.*))?");
  private static final Pattern NO_KEY = Pattern.compile("(?i)\\bfor\\s+no\\s+key\\s+update\\b");
  private static final Pattern PARTIAL_LOCK =
      Pattern.compile(" (limit|fetch|offset|for update of) ");

  private final Session session;
  private final Sql sql;
  private final List<String> parameters;
  private final Tables tables;

  /** The mode of the statement's FOR UPDATE. */
  private final Mode mode;

  /** Whether an update has locked its rows as if it changed no key. */
  private boolean holdsWeakLocks;

  Clauses(Session session, Sql sql, List<String> parameters) {
    this.session = session;
    this.sql = sql;
    this.parameters = new ArrayList<>(parameters);
    tables = new Tables(session, sql);
    mode = NO_KEY.matcher(sql.source()).find() ? Mode.NO_KEY : Mode.EXCLUSIVE;
  }

  /** Returns a query with the statement's columns, if it has a RETURNING. */
  static Optional<String> returned(Sql sql) {
    return Sql.clauses(RETURNING, sql.text())
        .map(
            part ->
                "select %s from %s %s"
                    .formatted(part.apply("columns"), part.apply("table"), aliasOf(part)));
  }

  private static String aliasOf(UnaryOperator<String> part) {
    String table = part.apply("table");
    return part.apply("alias").isEmpty()
        ? table.substring(table.lastIndexOf('.') + 1)
        : part.apply("alias");
  }

  Result run() throws SQLException {
    boolean locksRows =
        List.of("update", "delete").contains(sql.verb()) || sql.text().contains(" for update");
    if (!locksRows && !List.of("insert", "merge").contains(sql.verb())) {
      return query(sql.text());
    }
    session.beginWriting();
    String text = locksRows ? locked(sql.text()) : sql.text();
    UnaryOperator<String> part = Sql.clauses(RETURNING, text).orElse(null);
    String change = part == null ? text : part.apply("change");
    UnaryOperator<String> returning =
        inner ->
            part == null
                ? inner
                : "select %s from %s table (%s) %s"
                    .formatted(
                        part.apply("columns"),
                        sql.verb().equals("delete") ? "old" : "final",
                        inner,
                        aliasOf(part));
    return switch (sql.verb()) {
      case "insert" -> insert(change, returning);
      case "update", "delete" -> change(change, returning);
      default -> repeat(text, tables.usedIn(text));
    };
  }

  private Result query(String text) throws SQLException {
    return session.h2(sql.verb(), sql.filled(text, parameters));
  }

  private Result attempt(String text, Mode selected) throws SQLException {
    return session.attempt(
        sql.verb(), sql.filled(text, parameters), text.contains(" for update") ? selected : null);
  }

  /** Repeats SQL until it gets its locks, unless one of the tables that it reads changes. */
  private Result repeat(String text, List<String> read) throws SQLException {
    while (true) {
      try {
        return attempt(text, mode);
      } catch (Locks.Blocked blocked) {
        if (holdsWeakLocks && blocked.isForWholeRow()) {
          throw new UnsupportedSqlException(
              "An update of a key waited for its row, and now for a new child of it, which H2 could take for a deadlock. Maybe first select the row for update?");
        }
        await(blocked, text);
        refuseChanges(Kind.WRITTEN, read);
      }
    }
  }

  private void await(Locks.Blocked blocked, String text) throws SQLException {
    if (text.contains(" nowait")) {
      throw new SQLException("could not obtain a lock on a row", "55P03");
    } else if (text.contains(" skip locked")) {
      throw new UnsupportedSqlException(OTHER_ROWS);
    }
    session.locks.await(blocked);
  }

  private void refuseChanges(Kind kind, List<String> read) {
    for (String table : read) {
      if (session.locks.committedMeanwhile.contains(kind.shared(table))) {
        throw new UnsupportedSqlException(
            "A statement waited for a lock while %s changed, and H2 would now read newer rows than PostgreSQL. Maybe first select the rows of one table for update?"
                .formatted(table));
      }
    }
  }

  /** Returns the tables that a statement reads beside the rows that it locks in its target. */
  private List<String> beside(UnaryOperator<String> part, String text) throws SQLException {
    List<String> read = tables.usedIn(text);
    read.remove(tables.resolve(part.apply("table")));
    return read;
  }

  private static String conditionOf(UnaryOperator<String> part) {
    return part.apply("where").isEmpty() ? "true" : "(" + part.apply("where") + ")";
  }

  /** An update or delete that must wait keeps to the rows that matched at its start. */
  private Result change(String text, UnaryOperator<String> returning) throws SQLException {
    UnaryOperator<String> part = Sql.clauses(CHANGE, text).orElse(null);
    if (part == null) {
      return repeat(returning.apply(text), tables.usedIn(text));
    }
    List<String> read = beside(part, text);
    refuseChanges(Kind.WRITTEN, read); // a subquery may have waited
    try {
      return attempt(returning.apply(text), mode);
    } catch (Locks.Blocked blocked) {
      String rowId = aliasOf(part) + "._rowid_";
      String others = part.apply("others").isEmpty() ? "" : ", " + part.apply("others");
      Mode needed =
          sql.verb().equals("delete") || blocked.isForWholeRow() ? Mode.EXCLUSIVE : Mode.NO_KEY;
      holdsWeakLocks = needed == Mode.NO_KEY;
      StringJoiner ids = new StringJoiner(",").setEmptyValue("null");
      for (String id :
          rowIds(
              "select %s from %s %s%s where %s"
                  .formatted(
                      rowId, part.apply("table"), aliasOf(part), others, conditionOf(part)))) {
        if (lockRow(part.apply("table"), id, needed, "")) {
          ids.add(id);
        }
      }
      refuseChanges(Kind.WRITTEN, read);
      return repeat(
          returning.apply(
              "%s where %s and %s in (%s)"
                  .formatted(part.apply("head"), conditionOf(part), rowId, ids)),
          read);
    }
  }

  private List<String> rowIds(String query) throws SQLException {
    return query(query).rows().stream()
        .map(row -> String.valueOf(row.get(row.size() - 1)))
        .toList();
  }

  /** Returns false if the row is skipped or deleted, even if a new one has its id. */
  private boolean lockRow(String table, String id, Mode needed, String wait) throws SQLException {
    String name = tables.resolve(table);
    while (!session.locks.committedMeanwhile.contains(Keys.deletion(name, id))) {
      refuseChanges(Kind.REKEYED, List.of(name));
      try {
        return attempt(
                    "select 1 from " + table + " where _rowid_ = " + id + " for update" + wait,
                    needed)
                .count()
            > 0;
      } catch (Locks.Blocked blocked) {
        if (wait.equals(" skip locked")) {
          return false;
        }
        await(blocked, wait);
      }
    }
    return false;
  }

  /** Takes the locks of a query and its subqueries, and returns one for just the locked rows. */
  private String locked(String text) throws SQLException {
    String outline = Sql.outline(text);
    StringBuilder inner = new StringBuilder(text);
    for (int end = outline.lastIndexOf(')'); end > 0; end = outline.lastIndexOf(')', end - 1)) {
      int start = outline.lastIndexOf('(', end) + 1;
      inner.replace(start, end, evaluated(locked(text.substring(start, end))));
    }
    String query = inner.toString();
    if (!outline.contains(" for update")) {
      return query;
    }
    boolean isPartial = PARTIAL_LOCK.matcher(outline).find();
    UnaryOperator<String> part = Sql.clauses(LOCKING, query).orElse(null);
    if (part == null
        || PARTIAL_LOCK.matcher(Sql.outline(part.apply("where") + part.apply("order"))).find()) {
      if (isPartial) {
        throw new UnsupportedSqlException(OTHER_ROWS);
      }
    } else if (isPartial || session.others().anyMatch(Session::isWriting)) {
      String chosen = lockedInOrder(part);
      refuseChanges(Kind.WRITTEN, beside(part, query));
      return chosen;
    }
    return query;
  }

  /**
   * Replaces an independent subquery by its rows. H2 would repeat it after a wait for a lock, and
   * so hide that two pollers claim one row.
   */
  private String evaluated(String text) throws SQLException {
    if (!text.strip().startsWith("select ") || sql.verb().equals("with")) {
      return text;
    }
    Result found;
    try {
      found = repeat(text, tables.usedIn(text));
    } catch (SQLException error) {
      if (error.getErrorCode() == Errors.UNKNOWN_COLUMN) {
        return text; // it depends on the outer row
      }
      throw error;
    }
    parameters.add(found.asValues());
    return "select * from ($%d) found(%s) where %b"
        .formatted(
            parameters.size(),
            Sql.quoted(found.columns().stream().map(Result.Column::name)),
            found.count() > 0);
  }

  /** H2 alone locks all matches before it sorts, which would leave none for a second poller. */
  private String lockedInOrder(UnaryOperator<String> part) throws SQLException {
    String from = part.apply("from");
    String matches = from + " where " + conditionOf(part);
    long skip = number(part.apply("skip"), 0);
    long limit = number(part.apply("limit"), Long.MAX_VALUE);
    List<String> ids = new ArrayList<>();
    for (String id : rowIds(part.apply("select") + ", _rowid_" + matches + part.apply("order"))) {
      if (ids.size() - skip < limit
          && lockRow(part.apply("table"), id, mode, part.apply("wait"))
          && query("select 1" + matches + " and _rowid_ = " + id).count() > 0) {
        ids.add(id);
      }
    }
    String chosen = ids.stream().skip(skip).collect(Collectors.joining(","));
    return part.apply("select")
        + from
        + (chosen.isEmpty() ? " where false" : " where _rowid_ in (" + chosen + ")")
        + part.apply("order");
  }

  private long number(String expression, long absent) throws SQLException {
    String value = expression.isEmpty() ? null : query("select " + expression).rows().get(0).get(0);
    return value == null ? absent : Long.parseLong(value);
  }

  /** H2 knows only ON CONFLICT DO NOTHING, for all unique keys at once. */
  private Result insert(String text, UnaryOperator<String> returning) throws SQLException {
    UnaryOperator<String> part = Sql.clauses(INSERT, text).orElse(null);
    if (part == null
        || part.apply("conflict").isEmpty()
        || (part.apply("key").isEmpty() && !part.apply("set").isEmpty())) {
      return repeat(returning.apply(text), tables.usedIn(text).stream().skip(1).toList());
    }
    String table = part.apply("table");
    List<Set<String>> unique = session.database.uniqueKeys(tables.resolve(table));
    String columns = columnsOf(part);
    String key = part.apply("key");
    Set<String> keyColumns =
        names(key).map(sql::plain).collect(Collectors.toCollection(TreeSet::new));
    if (!key.isEmpty() && !unique.contains(keyColumns)) {
      var unused = query("select 1 from " + table + " where false"); // it may be missing
      throw new SQLException("No unique key has the columns of ON CONFLICT.", "42P10");
    }
    List<String> read = beside(part, text);
    String target = table + " " + aliasOf(part);
    String source = "(%s) excluded(%s)".formatted(part.apply("rows"), columns);
    String isSame =
        names(key)
            .map(name -> aliasOf(part) + "." + name + " = excluded." + name)
            .collect(Collectors.joining(" and "));
    if (!part.apply("set").isEmpty()) {
      String proposed =
          names(columns).map(name -> "excluded." + name).collect(Collectors.joining(","));
      return upsert(
          new Upsert(
              session, tables.resolve(table), names(columns).map(sql::plain).toList(), keyColumns),
          returning.apply(
              "merge into %s using %s on %s when matched and case when compat.pg_propose(%s._rowid_, row(%s)) then %s end then update set %s when not matched then insert (%s) values (%s)"
                  .formatted(
                      target,
                      source,
                      isSame,
                      aliasOf(part),
                      proposed,
                      conditionOf(part),
                      part.apply("set"),
                      columns,
                      proposed)),
          read);
    }
    String into = "insert into %s (%s) ".formatted(table, columns);
    Result result =
        repeat(returning.apply(into + part.apply("rows") + " on conflict do nothing"), read);
    if (session.skippedRows > 0 && !key.isEmpty() && unique.size() > 1) {
      refuseChanges(Kind.WRITTEN, read);
      // A row that was skipped for another key fails now.
      if (repeat(
                  "%s select * from %s where not exists (select 1 from %s where %s)"
                      .formatted(into, source, target, isSame),
                  read)
              .count()
          > 0) {
        throw new UnsupportedSqlException(
            "H2 cannot tell which key of a row conflicts. Maybe insert one row at a time?");
      }
    }
    return result;
  }

  /** Starts anew if a key was committed after the MERGE had looked for it. */
  private Result upsert(Upsert checks, String merge, List<String> read) throws SQLException {
    while (true) {
      long waits = session.locks.waits();
      session.upsert = checks;
      try {
        return repeat(merge, read);
      } catch (SQLException error) {
        checks.explain(error);
        if (error.getErrorCode() != Errors.DUPLICATE_KEY || waits == session.locks.waits()) {
          throw error;
        }
        refuseChanges(Kind.WRITTEN, read);
      } finally {
        session.upsert = null;
      }
    }
  }

  private String columnsOf(UnaryOperator<String> insert) throws SQLException {
    return insert.apply("columns").isEmpty()
        ? Sql.quoted(
            query("select * from " + insert.apply("table") + " where false").columns().stream()
                .map(Result.Column::name))
        : insert.apply("columns");
  }

  private static Stream<String> names(String list) {
    return Stream.of(list.split(",", -1)).map(String::strip);
  }
}
