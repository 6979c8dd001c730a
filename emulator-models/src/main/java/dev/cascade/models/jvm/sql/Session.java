package dev.cascade.models.jvm.sql;

import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.sql.Savepoint;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentSkipListSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** A connection to H2 with PostgreSQL's rules for transactions, errors and waits. */
final class Session implements AutoCloseable {
  static final String PARTIAL_MIGRATION =
      "A transaction that changed the schema did not commit, and H2 cannot undo it. Maybe migrate before the first fault, or use SqlServer.schema?";

  /** PostgreSQL's default deadlock_timeout. */
  private static final long DEADLOCK_MILLIS = 1000;

  private static final ThreadLocal<Session> CURRENT = new ThreadLocal<>();
  private static final Pattern SET =
      Pattern.compile("set (?:session |(local) )?(time zone|[\\w.]+)(?: to | ?= ?| )(.+)");
  private static final Pattern MODE =
      Pattern.compile("isolation level (serializable|\\w+ \\w+)|read (only|write)");
  private static final Pattern DELETE = Pattern.compile("delete from (?:[^ .]+\\.)?(\\S+)");
  private static final Pattern END =
      Pattern.compile("\\w+(?: work| transaction)?(?: to(?: savepoint)? (\\S+))?");

  /** The states of ReadyForQuery. */
  enum Status {
    /** Statements commit together at the next Sync. */
    IDLE('I'),
    /** BEGIN has opened a transaction. */
    OPEN('T'),
    /** A statement of that transaction has failed. */
    FAILED('E');

    final char letter;

    Status(char letter) {
      this.letter = letter;
    }
  }

  private record Mark(
      String name, Savepoint rows, long locks, SessionSettings.Values settings, int definitions) {}

  final int id;
  final Database database;
  final Connection connection;
  final SessionSettings settings = new SessionSettings();
  private final Thread thread = Thread.currentThread();
  private final Deque<Mark> marks = new ArrayDeque<>();
  private Status status = Status.IDLE;
  private String applied = "";

  /** The changes of the schema in this transaction, each of which H2 has committed. */
  private int definitions;

  /** The tables from which this transaction has deleted, without their schemas. */
  private final Set<String> deletedFrom = new ConcurrentSkipListSet<>();

  private volatile boolean mayHaveOrphans;
  private volatile boolean hasLocks;
  private volatile boolean isWaiting;
  private volatile boolean isCancelled;

  /** Opens the session of the calling thread. */
  Session(Database database) throws SQLException {
    this.database = database;
    id = database.lastSessionId.incrementAndGet();
    connection =
        database.store.connect(";NON_KEYWORDS=KEY,VALUE,YEAR,MONTH,DAY,HOUR,MINUTE,SECOND");
    connection.setAutoCommit(false);
    database.sessions.put(id, this);
    CURRENT.set(this);
  }

  static Session current() {
    return CURRENT.get();
  }

  Status status() {
    return status;
  }

  boolean isDeletingElsewhere(String table) {
    return database.sessions.values().stream()
        .anyMatch(other -> other.id != id && other.deletedFrom.contains(table));
  }

  void cancel() {
    isCancelled = true;
    if (isWaiting && thread.getState() == Thread.State.TIMED_WAITING) {
      thread.interrupt(); // nothing else ends H2's wait for a row
    }
  }

  Result h2(String verb, String sql) throws SQLException {
    return database.store.execute(connection, verb, sql);
  }

  private void h2(String sql) throws SQLException {
    var unused = h2("", sql);
  }

  /** Returns a statement's columns without running it. */
  List<Result.Column> describe(Sql sql, List<String> parameters) throws SQLException {
    String query =
        switch (sql.verb()) {
          case "select", "with", "values", "table" -> sql.text();
          case "show" -> shown(sql);
          default -> Clauses.returned(sql).orElse("");
        };
    if (query.isEmpty()) {
      return List.of();
    }
    applySettings();
    try (PreparedStatement prepared = connection.prepareStatement(sql.filled(query, parameters))) {
      return Result.columnsOf(prepared.getMetaData());
    } catch (SQLException error) {
      throw Errors.translate(error, sql);
    }
  }

  private static String shown(Sql sql) {
    String name =
        sql.text().replace("show ", "").replace(" isolation level", "_isolation").replace(" ", "");
    return "select current_setting('%s') as %s".formatted(name, name);
  }

  /** Runs a statement. The caller reports an error to {@link #fail}. */
  Result execute(Sql sql, List<String> parameters) throws SQLException {
    String verb = sql.verb();
    try {
      if (List.of("commit", "end", "rollback", "abort").contains(verb)) {
        return finish(sql, verb.equals("commit") || verb.equals("end"));
      } else if (status == Status.FAILED) {
        throw new SQLException("current transaction is aborted", "25P02");
      }
      applySettings();
      return switch (verb) {
        case "select", "with", "values", "table" ->
            sql.text().contains(" for update") ? write(sql, parameters) : await(sql, parameters);
        case "insert", "update", "delete", "merge" -> write(sql, parameters);
        case "create", "alter", "drop", "truncate", "comment" -> define(sql);
        case "show" -> await(sql.with(shown(sql)), parameters);
        default -> control(sql);
      };
    } catch (SQLException error) {
      database.store.exitIfBroken();
      throw Errors.translate(error, sql);
    }
  }

  private Result control(Sql sql) throws SQLException {
    String last = sql.plain(sql.text().substring(sql.text().lastIndexOf(' ') + 1));
    Matcher set = SET.matcher(sql.text());
    switch (sql.verb()) {
      case "begin", "start" -> {
        status = Status.OPEN;
        setModes(sql, true);
        h2("select current_timestamp"); // fixes now()
      }
      case "savepoint" ->
          marks.push(
              new Mark(
                  last,
                  connection.setSavepoint(),
                  database.locks.mark(),
                  settings.values,
                  definitions));
      case "release" -> {
        dropMarksAfter(last);
        marks.pop();
      }
      default -> {
        if (!set.matches()) {
          throw new UnsupportedSqlException("It lacks this kind of statement.");
        } else if (MODE.matcher(sql.text()).find()) {
          setModes(sql, set.group(2).equals("transaction"));
        } else {
          settings.set(
              set.group(2).replace(" ", ""), sql.plain(set.group(3)), set.group(1) != null);
        }
      }
    }
    return Result.of(sql.verb(), 0);
  }

  private void setModes(Sql sql, boolean isLocal) {
    String prefix = isLocal ? "transaction_" : "default_transaction_";
    for (Matcher mode = MODE.matcher(sql.text()); mode.find(); ) {
      if (mode.group(1) != null) {
        settings.set(prefix + "isolation", mode.group(1), isLocal);
      } else {
        settings.set(prefix + "read_only", mode.group(2).equals("only") ? "on" : "off", isLocal);
      }
    }
  }

  private void applySettings() throws SQLException {
    String path = settings.get("search_path");
    String zone = settings.get("timezone");
    int patience =
        Stream.of("lock_timeout", "statement_timeout")
            .mapToInt(settings::millis)
            .filter(millis -> millis > 0)
            .min()
            .orElse(Integer.MAX_VALUE);
    if (applied.equals(path + zone + patience)) {
      return;
    }
    applied = path + zone + patience;
    h2("set lock_timeout " + patience);
    List<String> schemas = new ArrayList<>();
    for (String name : (path + ",pg_catalog,compat").replaceAll("[\" ]", "").split(",", -1)) {
      if (h2(
                  "select",
                  "select 1 from information_schema.schemata where schema_name = "
                      + Sql.quote("'", name))
              .count()
          > 0) {
        schemas.add(Sql.quote("\"", name));
      } else {
        applied = ""; // a migration may yet create it
      }
    }
    h2("set schema " + schemas.get(0));
    h2("set schema_search_path " + String.join(",", schemas));
    h2("set time zone " + Sql.quote("'", zone));
  }

  private Result write(Sql sql, List<String> parameters) throws SQLException {
    if (settings.get("transaction_read_only").equals("on")) {
      throw new SQLException("cannot write or lock in a read-only transaction", "25006");
    }
    Matcher delete = DELETE.matcher(sql.text());
    if (delete.find()) {
      deletedFrom.add(sql.plain(delete.group(1)));
    }
    Result result = await(sql, parameters);
    hasLocks = true;
    return result;
  }

  private Result define(Sql sql) throws SQLException {
    if (hasLocks) {
      definitions++; // H2 commits the earlier changes even if this one fails
    }
    h2("insert into compat.migrating values (" + id + ") on conflict do nothing");
    try {
      Result result = write(sql, List.of());
      definitions++;
      return result;
    } finally {
      database.keys.schemaChanged();
      h2("delete from compat.migrating where id = " + id);
      if (definitions == 0) {
        connection.commit();
      }
    }
  }

  /** Repeats a statement until it gets its locks. */
  private Result await(Sql sql, List<String> parameters) throws SQLException {
    long startNanos = System.nanoTime();
    Locks locks = database.locks;
    isCancelled = false;
    isWaiting = true; // other threads run only while this one waits
    try {
      while (true) {
        long seen = locks.releases();
        long mark = locks.mark();
        h2("savepoint attempt");
        try {
          return new Clauses(this, sql, parameters).run();
        } catch (SQLException error) {
          boolean isBlocked = isBlocked(error);
          if (!isBlocked && !isWorthRepeating(error, sql, seen)) {
            throw error;
          }
          // A change of the schema has committed, which ends the savepoint.
          if ((Boolean) Store.call(Store.call(connection, "getSession"), "hasPendingTransaction")) {
            h2("rollback to savepoint attempt");
          }
          locks.undo(id, mark);

          if (isBlocked) {
            locks.awaitRelease(seen);
          }
          checkWait(
              (System.nanoTime() - startNanos) / 1_000_000, isBlocked && seen == locks.releases());
        }
      }
    } finally {
      isWaiting = false;
    }
  }

  private static boolean isBlocked(SQLException error) {
    for (Throwable cause = error; cause != null; cause = cause.getCause()) {
      if (cause instanceof UnsupportedSqlException refusal) {
        throw refusal;
      } else if (cause instanceof Locks.Blocked) {
        return true;
      }
    }
    return false;
  }

  private boolean isWorthRepeating(SQLException error, Sql sql, long seen) {
    return switch (error.getErrorCode()) {
      case Errors.LOCK_TIMEOUT -> !sql.text().contains(" nowait");
      // The key was committed after the statement had looked for it.
      case Errors.DUPLICATE_KEY ->
          sql.text().contains("on conflict") && seen != database.locks.releases();
      default -> false;
    };
  }

  private void checkWait(long millis, boolean isStuck) throws SQLException {
    if (isCancelled || isOver("statement_timeout", millis)) {
      throw new SQLException("the statement was cancelled or timed out", "57014");
    } else if (isOver("lock_timeout", millis)) {
      throw new SQLException("the wait for a lock timed out", "55P03");
    } else if (isStuck && millis >= DEADLOCK_MILLIS && isHolder()) {
      // H2 finds only cycles of row locks. There is also one if all holders wait.
      List<Session> holders =
          database.sessions.values().stream().filter(Session::isHolder).toList();
      if (holders.size() > 1 && holders.stream().allMatch(holder -> holder.isWaiting)) {
        throw new SQLException("deadlock detected", "40P01");
      }
    }
  }

  private boolean isHolder() {
    return hasLocks || database.locks.isHolder(id);
  }

  private boolean isOver(String timeout, long millis) {
    return settings.millis(timeout) > 0 && millis >= settings.millis(timeout);
  }

  private Result finish(Sql sql, boolean wantsCommit) throws SQLException {
    Matcher form = END.matcher(sql.text());
    boolean isCommit = wantsCommit && status != Status.FAILED;
    if (!form.matches()) {
      throw new UnsupportedSqlException("It has no chained or prepared transactions.");
    } else if (form.group(1) != null) {
      dropMarksAfter(sql.plain(form.group(1)));
      rollBackTo(marks.element());
      status = Status.OPEN;
    } else {
      end(isCommit);
      status = Status.IDLE;
    }
    return Result.of(isCommit ? "commit" : "rollback", 0);
  }

  private void dropMarksAfter(String name) throws SQLException {
    if (marks.stream().noneMatch(mark -> mark.name().equals(name))) {
      throw new SQLException("There is no savepoint " + name + ".", "3B001");
    }
    while (!marks.element().name().equals(name)) {
      marks.pop();
    }
  }

  private void rollBackTo(Mark mark) throws SQLException {
    if (definitions > mark.definitions()) {
      throw new UnsupportedSqlException(PARTIAL_MIGRATION);
    }
    connection.rollback(mark.rows());
    settings.values = mark.settings();
    database.locks.release(id, mark.locks());
  }

  /**
   * Aborts the transaction, or its part since the last savepoint, and frees those locks at once.
   */
  void fail(SQLException error) throws SQLException {
    if (definitions > (marks.isEmpty() ? 0 : marks.element().definitions())) {
      throw new UnsupportedSqlException(
          "A migration failed, and H2 cannot undo it: " + error.getMessage());
    } else if (marks.isEmpty()) {
      end(false);
    } else {
      rollBackTo(marks.element());
    }
    status = status == Status.IDLE ? Status.IDLE : Status.FAILED;
  }

  /** Commits the statements that no BEGIN has preceded. */
  void sync() throws SQLException {
    if (status == Status.IDLE) {
      end(true);
    }
  }

  private void end(boolean isCommit) throws SQLException {
    if (isCommit) {
      if (!deletedFrom.isEmpty() && database.keys.hasParent(this, deletedFrom)) {
        database.sessions.values().forEach(other -> other.mayHaveOrphans = true);
      }
      if (mayHaveOrphans && hasLocks) {
        database.keys.refuseOrphans(this);
      }
      database.locks.wake(); // H2 wakes its waiters before commit returns

      connection.commit();
    } else if (definitions > 0) {
      throw new UnsupportedSqlException(PARTIAL_MIGRATION);
    } else {
      connection.rollback();
    }
    definitions = 0;
    hasLocks = false;
    deletedFrom.clear();
    mayHaveOrphans = false;
    marks.clear();
    settings.endTransaction(isCommit);
    database.locks.release(id, 0);
  }

  @Override
  public void close() throws SQLException {
    try (connection) {
      database.sessions.remove(id);
      database.locks.undo(id, 0);
      end(false);
    }
  }
}
