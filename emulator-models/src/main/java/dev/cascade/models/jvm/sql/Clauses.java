package dev.cascade.models.jvm.sql;

import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Savepoint;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Runs a statement in H2, and stands in for RETURNING, ON CONFLICT and locks under a LIMIT. */
final class Clauses {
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
  private static final Pattern PARTIAL_LOCK =
      Pattern.compile(" (limit|fetch|offset|for update of) ");

  private final Session session;
  private final Sql sql;
  private final List<String> parameters;

  Clauses(Session session, Sql sql, List<String> parameters) {
    this.session = session;
    this.sql = sql;
    this.parameters = new ArrayList<>(parameters);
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
    String text = locksRows ? locked(sql.text()) : sql.text();
    UnaryOperator<String> part = Sql.clauses(RETURNING, text).orElse(null);
    return run(
        part == null
            ? merged(text)
            : "select %s from %s table (%s) %s"
                .formatted(
                    part.apply("columns"),
                    sql.verb().equals("delete") ? "old" : "final",
                    merged(part.apply("change")),
                    aliasOf(part)));
  }

  private Result run(String text) throws SQLException {
    return session.h2(sql.verb(), sql.filled(text, parameters));
  }

  /** Takes the locks of a query and its subqueries, and returns one for just the locked rows. */
  private String locked(String text) throws SQLException {

    String outline = Sql.outline(text);
    StringBuilder inner = new StringBuilder(text);
    for (int end = outline.lastIndexOf(')'); end > 0; end = outline.lastIndexOf(')', end - 1)) {
      int start = outline.lastIndexOf('(', end) + 1;
      inner.replace(start, end, evaluated(locked(text.substring(start, end))));
    }
    if (!outline.contains(" for update") || !PARTIAL_LOCK.matcher(outline).find()) {
      return inner.toString();
    }
    return lockedInOrder(
        Sql.clauses(LOCKING, inner.toString())
            .filter(
                part ->
                    !PARTIAL_LOCK
                        .matcher(Sql.outline(part.apply("where") + part.apply("order")))
                        .find())
            .orElseThrow(
                () ->
                    new UnsupportedSqlException(
                        "H2 would lock other rows than PostgreSQL. Maybe lock one table, without an offset?")));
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
      found = run(text);
    } catch (SQLException error) {
      if (error.getErrorCode() == Errors.UNKNOWN_COLUMN) {
        return text; // it depends on the outer row
      }
      throw error;
    }
    if (found.rows().isEmpty()) {
      return "select * from (" + text + ") where false";
    }
    parameters.add(found.asValues());
    return "select * from ($%d) found(%s)"
        .formatted(parameters.size(), quoted(found.columns().stream().map(Result.Column::name)));
  }

  /** H2 alone locks all matches before it sorts, which would leave none for a second poller. */
  private String lockedInOrder(UnaryOperator<String> part) throws SQLException {
    String from = part.apply("from");
    String matches =
        from + " where (" + (part.apply("where").isEmpty() ? "true" : part.apply("where")) + ")";
    long skip = number(part.apply("skip"), 0);
    long limit = number(part.apply("limit"), Long.MAX_VALUE);
    List<@Nullable String> ids = new ArrayList<>();
    for (List<@Nullable String> row :
        run(part.apply("select") + ", _rowid_" + matches + part.apply("order")).rows()) {
      String id = row.get(row.size() - 1);
      if (ids.size() - skip < limit
          && run("select 1" + matches + " and _rowid_ = " + id + " for update" + part.apply("wait"))
                  .count()
              > 0) {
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
    String value = expression.isEmpty() ? null : run("select " + expression).rows().get(0).get(0);
    return value == null ? absent : Long.parseLong(value);
  }

  /** H2 knows only ON CONFLICT DO NOTHING, for all unique keys at once. */
  private String merged(String text) throws SQLException {
    UnaryOperator<String> part = Sql.clauses(INSERT, text).orElse(null);
    if (part == null) {
      return text;
    }
    String table = part.apply("table");
    if (session.isDeletingElsewhere(sql.plain(table.substring(table.lastIndexOf('.') + 1)))) {
      awaitSameKeys(part);
    }
    if (part.apply("conflict").isEmpty()) {
      return text;
    }
    String columns = part.apply("columns");
    String set = part.apply("set");
    String ignoring =
        "insert into %s %s %s on conflict do nothing"
            .formatted(table, columns.isEmpty() ? "" : "(" + columns + ")", part.apply("rows"));
    if (part.apply("key").isEmpty()) {
      return set.isEmpty() ? ignoring : text;
    }
    Collection<Set<String>> unique = uniqueKeys(table);
    if (!unique.contains(
        names(part.apply("key")).map(sql::plain).collect(Collectors.toCollection(TreeSet::new)))) {
      throw new SQLException("No unique key has the columns of ON CONFLICT.", "42P10");
    } else if (set.isEmpty() && unique.size() == 1) {
      return ignoring;
    }
    columns = columnsOf(part);
    String rows = part.apply("rows");
    if (set.isEmpty()) { // MERGE does not see its own rows
      rows =
          "select * from (%1$s) added(%2$s) qualify row_number() over (partition by %3$s) = 1 or not (%3$s) is not null"
              .formatted(rows, columns, part.apply("key"));
    }
    String alias = aliasOf(part);
    String condition = part.apply("where").isEmpty() ? "true" : part.apply("where");
    return "merge into %s %s using (%s) excluded(%s) on %s %s when not matched then insert (%s) values (%s)"
        .formatted(
            table,
            alias,
            rows,
            columns,
            names(part.apply("key"))
                .map(name -> alias + "." + name + " = excluded." + name)
                .collect(Collectors.joining(" and ")),
            set.isEmpty() ? "" : "when matched and (" + condition + ") then update set " + set,
            columns,
            names(columns).map(name -> "excluded." + name).collect(Collectors.joining(",")));
  }

  /** H2 reports a duplicate at once where PostgreSQL waits for the row's uncommitted delete. */
  private void awaitSameKeys(UnaryOperator<String> insert) throws SQLException {
    String columns = columnsOf(insert);
    Savepoint before = session.connection.setSavepoint();
    for (Set<String> key : uniqueKeys(insert.apply("table"))) {
      if (names(columns).map(sql::plain).toList().containsAll(key)) {
        String list = quoted(key.stream());
        var unused =
            run(
                "select 1 from %s where (%s) in (select %s from (%s) added(%s)) for update"
                    .formatted(
                        insert.apply("table"),
                        list,
                        list,
                        insert.apply("rows").replaceAll("\\bdefault\\b", "null"),
                        columns));
      }
    }
    session.connection.rollback(before);
  }

  private String columnsOf(UnaryOperator<String> insert) throws SQLException {
    return insert.apply("columns").isEmpty()
        ? quoted(
            run("select * from " + insert.apply("table") + " where false").columns().stream()
                .map(Result.Column::name))
        : insert.apply("columns");
  }

  private static String quoted(Stream<String> names) {
    return names.map(name -> Sql.quote("\"", name)).collect(Collectors.joining(","));
  }

  private static Stream<String> names(String list) {
    return Stream.of(list.split(",", -1)).map(String::strip);
  }

  private Collection<Set<String>> uniqueKeys(String table) throws SQLException {
    Map<String, Set<String>> keys = new TreeMap<>();
    try (PreparedStatement query =
            session.connection.prepareStatement(sql.filled("select * from " + table, parameters));
        ResultSet index =
            session
                .connection
                .getMetaData()
                .getIndexInfo(
                    null,
                    query.getMetaData().getSchemaName(1),
                    query.getMetaData().getTableName(1),
                    true,
                    true)) {
      while (index.next()) {
        keys.computeIfAbsent(index.getString("INDEX_NAME"), name -> new TreeSet<>())
            .add(index.getString("COLUMN_NAME"));
      }
    }
    return List.copyOf(keys.values());
  }
}
