package dev.cascade.models.jvm.sql;

import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.sql.Savepoint;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.Iterator;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** A connection to H2 with PostgreSQL's rules for transactions, errors and waits. */
final class Session implements AutoCloseable {
  static final String PARTIAL_MIGRATION =
      "A transaction that changed the schema did not commit, and H2 cannot undo it. Maybe migrate before the first fault, or use SqlServer.schema?";

  private static final ThreadLocal<Session> CURRENT = new ThreadLocal<>();
  private static final Pattern SET =
      Pattern.compile("set (?:session |(local) )?(time zone|[\\w.]+)(?: to | ?= ?| )(.+)");
  private static final Pattern MODE =
      Pattern.compile("isolation level (serializable|\\w+ \\w+)|read (only|write)");
  private static final Pattern SEQUENCE = Pattern.compile("\\bnextval\\b");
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
      String name, Savepoint rows, int locks, SessionSettings.Values settings, int definitions) {}

  final int id;
  final Database database;
  final Connection connection;
  final SessionSettings settings = new SessionSettings();
  final Locks locks;
  private final Object inH2;
  private final List<String> schemas = new ArrayList<>();
  private final Deque<Mark> marks = new ArrayDeque<>();
  private Status status = Status.IDLE;
  private String applied = "";

  /** The changes of the schema in this transaction, each of which H2 has committed. */
  private int definitions;

  private boolean isWriting;

  /** The rows that the last attempt has left out for ON CONFLICT DO NOTHING. */
  int skippedRows;

  /** The checks of the running statement, if it has ON CONFLICT DO UPDATE. */
  @Nullable Upsert upsert;

  /** Whether a failed statement is being repeated for {@link EarlyCheck}, which takes no locks. */
  boolean isProbing;

  /** The names of the temporary tables that this session has created. */
  final Set<String> temporaryTables = new TreeSet<>();

  /** Opens the session of the calling thread. */
  Session(Database database) throws SQLException {
    this.database = database;
    id = database.lastSessionId.incrementAndGet();
    connection =
        database.store.connect(
            ";LOCK_TIMEOUT=1;NON_KEYWORDS=KEY,VALUE,YEAR,MONTH,DAY,HOUR,MINUTE,SECOND");
    connection.setAutoCommit(false);
    inH2 = H2.call(connection, "getSession");
    locks = new Locks(database, settings);
    database.sessions.put(id, this);
    CURRENT.set(this);
  }

  static Session current() {
    return CURRENT.get();
  }

  Status status() {
    return status;
  }

  /** Returns false on the threads that serve H2's own driver. */
  static boolean isCurrent() {
    return CURRENT.get() != null;
  }

  Stream<Session> others() {
    return database.sessions.values().stream().filter(other -> other.id != id);
  }

  boolean isWriting() {
    return isWriting;
  }

  boolean isMigrating() {
    return definitions > 0 && status != Status.IDLE;
  }

  List<String> schemas() {
    return schemas;
  }

  Object transaction() {
    return H2.call(inH2, "getTransaction");
  }

  private boolean hasChanges() {
    return isWriting && (Boolean) H2.call(transaction(), "hasChanges");
  }

  void cancel() {
    synchronized (database) {
      locks.cancel();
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
    synchronized (database) {
      var unused = begin(sql);
      try (PreparedStatement prepared =
          connection.prepareStatement(sql.filled(query, parameters))) {
        return Result.columnsOf(prepared.getMetaData());
      } catch (SQLException error) {
        throw Errors.translate(this, error, sql, parameters);
      }
    }
  }

  private Tables begin(Sql sql) throws SQLException {
    if (status == Status.FAILED) {
      throw new SQLException("current transaction is aborted", "25P02");
    }
    if (sql.text().contains("pg_proc") && sql.quoted().contains("lo_creat")) {
      // pgjdbc looks up these functions first, and would itself fail with an ordinary error.
      throw new UnsupportedSqlException("It has no large objects. Maybe use bytea or text?");
    }
    applySettings();
    locks.beginStatement();
    Tables tables = new Tables(this, sql);
    tables.lockForUse();
    locks.committedMeanwhile.clear(); // the statement reads from now on
    return tables;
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
      }
      Result result;
      synchronized (database) {
        Tables tables = begin(sql);
        result =
            switch (verb) {
              case "select", "with", "values", "table", "insert", "update", "delete", "merge" ->
                  new Clauses(this, tables.withoutNewTables(), parameters).run();
              case "create", "alter", "drop", "truncate", "comment" -> define(sql, tables);
              case "show" -> h2(verb, shown(sql));
              default -> control(sql);
            };
        tables.checkCatalog(parameters, result);
      }
      if (verb.equals("select") && SEQUENCE.matcher(sql.text()).find()) {
        database.store.syncSequences();
      }
      return result;
    } catch (SQLException error) {
      database.store.exitIfBroken();
      synchronized (database) {
        throw Errors.translate(this, error, sql, parameters);
      }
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
                  last, connection.setSavepoint(), locks.mark(), settings.values, definitions));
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
    if (applied.equals(path + zone)) {
      return;
    }
    applied = path + zone;
    schemas.clear();
    for (String name : (path + ",pg_catalog,compat").replaceAll("[\" ]", "").split(",", -1)) {
      if (h2(
                  "select",
                  "select 1 from information_schema.schemata where schema_name = "
                      + Sql.quote("'", name))
              .count()
          > 0) {
        schemas.add(name);
      } else {
        applied = ""; // a migration may yet create it
      }
    }
    h2("set schema " + Sql.quote("\"", schemas.get(0)));
    h2("set schema_search_path " + Sql.quoted(schemas.stream()));
    h2("set time zone " + Sql.quote("'", zone));
  }

  void beginWriting() throws SQLException {
    if (settings.get("transaction_read_only").equals("on")) {
      throw new SQLException("cannot write or lock in a read-only transaction", "25006");
    }
    isWriting = true;
  }

  private Result define(Sql sql, Tables tables) throws SQLException {
    beginWriting();
    tables.lockForChange();
    Set<String> before = new TreeSet<>(database.relations(this).keySet());
    List<String> parents = tables.parentsAtRisk();
    if (hasChanges()) {
      definitions++; // H2 commits the earlier changes even if this one fails
    }
    h2("insert into compat.migrating values (" + id + ") on conflict do nothing");
    try {
      while (true) {
        allowIndexAsKey(tables.referencesUniqueKeys());
        ConstraintNames names = new ConstraintNames(this, sql, tables);
        Result result;
        try {
          String text = names.prepare();
          database.forgetSchema();
          result = h2(sql.verb(), text);
        } catch (SQLException error) {
          locks.await(Errors.asWait(error, this::lockOf));
          continue;
        }
        definitions++;
        names.nameNewConstraints();
        removeLeftoverKeys(sql);
        temporaryTables.add(FalseErrors.temporaryTableOf(sql));
        tables.noteChange(before, parents);
        return result;
      }
    } finally {
      allowIndexAsKey(false);
      h2("delete from compat.migrating where id = " + id);
      if (definitions == 0) {
        connection.commit();
        // That has ended H2's savepoints, none of which had changes before it.
        for (int i = marks.size(); i > 0; i--) {
          Mark mark = marks.removeLast();
          marks.push(
              new Mark(mark.name(), connection.setSavepoint(), mark.locks(), mark.settings(), 0));
        }
      }
    }
  }

  private void removeLeftoverKeys(Sql sql) throws SQLException {
    if (TableNames.tokens(sql.text()).contains("drop")) {
      for (Object table : database.store.tables()) {
        for (String statement : Constraint.leftoverRemoval(table)) {
          var unused = h2("alter", statement);
        }
      }
    }
  }

  /** A foreign key needs only a unique index in PostgreSQL, but a constraint in H2. */
  private void allowIndexAsKey(boolean isAllowed) {
    H2.write(H2.call(inH2, "getMode"), "createUniqueConstraintForReferencedColumns", isAllowed);
  }

  /**
   * Runs SQL that writes or locks. If it fails or is {@link Locks.Blocked}, its rows are undone,
   * but it keeps their locks.
   *
   * @param selected the mode for the rows of a FOR UPDATE, which fire no trigger
   */
  Result attempt(String verb, String sql, Lock.@Nullable Mode selected) throws SQLException {
    database.watchRows();
    forbidWaitsInH2();
    skippedRows = 0;
    if (upsert != null) {
      upsert.beginAttempt();
    }
    int lasting = locks.lasting.size();
    Object savepoint = H2.call(inH2, "setSavepoint");
    Object position = H2.call(transaction(), "setSavepoint");
    try {
      Result result = h2(verb, sql);
      if (selected != null) {
        lockRowsSince(position, selected);
      }
      return result;
    } catch (SQLException | Locks.Blocked failed) {
      database.store.exitIfBroken();
      H2.tell(inH2, "rollbackTo", savepoint);
      if (failed instanceof SQLException error
          && List.of(Errors.CHILD_EXISTS, Errors.PARENT_MISSING).contains(error.getErrorCode())) {
        probe(sql, error, savepoint);
      }
      Locks.Blocked blocked =
          failed instanceof SQLException error
              ? Errors.asWait(error, this::lockOf)
              : (Locks.Blocked) failed;
      while (locks.lasting.size() > lasting) { // the next attempt takes them again
        locks.lasting.remove(lasting);
      }
      throw blocked;
    }
  }

  private void probe(String sql, SQLException error, Object savepoint) {
    isProbing = true;
    try {
      EarlyCheck.refuse(this, sql, error, () -> H2.tell(inH2, "rollbackTo", savepoint));
    } finally {
      isProbing = false;
    }
  }

  private void lockRowsSince(Object position, Lock.Mode mode) throws SQLException {
    for (var all = (Iterator<?>) H2.call(transaction(), "getChanges", position); all.hasNext(); ) {
      Object change = all.next();
      Keys keys = database.keys.get((String) H2.read(change, "mapName"));
      Object row = H2.read(change, "value");
      if (keys != null && row != null) {
        keys.lockRow(this, H2.valuesOf(row, connection), mode);
      }
    }
  }

  /** Makes H2 fail at a locked row, since its own waits treat deadlocks in another way. */
  void forbidWaitsInH2() {
    H2.write(transaction(), "timeoutMillis", 0);
    database.store.transactions().forEach(H2::forgetRollback);
  }

  /** Gives a transaction of H2 a lock that it frees when it ends or returns to a savepoint. */
  private Locks.Blocked lockOf(int transactionId) {
    for (Session other : others().filter(Session::hasChanges).toList()) {
      if (H2.call(other.transaction(), "getId").equals(transactionId)) {
        Lock lock = Lock.Kind.TRANSACTION.exclusive(String.valueOf(++database.rowWaits));
        other.locks.add(lock);
        return new Locks.Blocked(lock);
      }
    }
    return new Locks.Blocked(null);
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
    settings.values = mark.settings();
    synchronized (database) {
      connection.rollback(mark.rows());
      locks.release(mark.locks());
    }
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
    if (!isCommit && definitions > 0) {
      throw new UnsupportedSqlException(PARTIAL_MIGRATION);
    } else if (isCommit && hasChanges()) {
      // A commit is durable before others see it: a recovery commits all that is prepared.
      synchronized (database) {
        H2.tell(inH2, "prepareCommit", "session" + id);
      }
      database.store.sync();
    }
    synchronized (database) {
      if (isCommit) {
        connection.commit();
        locks.reportCommit();
      } else {
        connection.rollback();
      }
      definitions = 0;
      isWriting = false;
      locks.release(0);
    }
    marks.clear();
    settings.endTransaction(isCommit);
  }

  @Override
  public void close() throws SQLException {
    try (connection) {
      synchronized (database) {
        database.sessions.remove(id);
        end(false);
      }
    }
  }
}
