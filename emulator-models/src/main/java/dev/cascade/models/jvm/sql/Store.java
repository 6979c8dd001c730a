package dev.cascade.models.jvm.sql;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** The embedded H2 and its file. */
final class Store {
  /**
   * Each commit is written at once, and appended: H2 checks only a chunk's two ends, so it would
   * accept a torn overwrite.
   */
  private static final String SETTINGS =
      ";MODE=PostgreSQL;DATABASE_TO_LOWER=TRUE;DEFAULT_NULL_ORDERING=HIGH"
          + ";WRITE_DELAY=0;REUSE_SPACE=FALSE;MAX_COMPACT_TIME=0;DB_CLOSE_ON_EXIT=FALSE;TRACE_LEVEL_FILE=0;QUERY_CACHE_SIZE=0";

  /** DatabaseEventListener.STATE_STATEMENT_START. */
  private static final int STATEMENT_START = 5;

  private final Path name;
  private final Connection keeper;
  private final Object database;
  private final Object pages;

  @SuppressWarnings("ThreadLocalUsage") // a process has one store
  private final ThreadLocal<int[]> starts = new ThreadLocal<>();

  private volatile long syncedVersion = -1;

  /** The last version that a statement wrote by itself, as it does for a sequence. */
  private volatile long sequenceVersion = -1;

  /** Whether H2's driver has connected, whose commits are visible before they are synced. */
  volatile boolean hasH2Clients;

  /**
   * Opens or creates the database with this path, which has no extension. The listener gets each
   * statement before it runs.
   */
  Store(Path name, Consumer<String> listener) throws SQLException {
    this.name = name;
    keeper = connect(name, SETTINGS);
    Object session = H2.call(keeper, "getSession");
    database = H2.call(session, "getDatabase");
    Object user = H2.call(session, "getUser");
    pages = H2.call(H2.call(database, "getStore"), "getMvStore");
    H2.install(
        database,
        "setAuthenticator",
        "org.h2.security.auth.Authenticator",
        (proxy, method, arguments) -> user);
    H2.install(
        database,
        "setEventListener",
        "org.h2.api.DatabaseEventListener",
        (proxy, method, arguments) -> {
          if (method.getName().equals("setProgress") && arguments[0].equals(STATEMENT_START)) {
            listener.accept((String) arguments[1]);
            int[] count = starts.get();
            if (count != null && ++count[0] > 1) {
              throw new Locks.Blocked(null);
            }
          }
          return null;
        });
  }

  /** Recovers in a copy, since recovery overwrites the torn end and a crash may hit it too. */
  static void recover(Path name) throws IOException, SQLException {
    Path copy = name.resolveSibling("recovering");
    Files.copy(fileOf(name), fileOf(copy), StandardCopyOption.REPLACE_EXISTING);
    try (Connection connection = connect(copy, SETTINGS);
        Statement statement = connection.createStatement()) {
      for (List<@Nullable String> row :
          Result.of(
                  "",
                  statement.executeQuery(
                      "select transaction_name from information_schema.in_doubt"))
              .rows()) {
        statement.execute("commit transaction " + Sql.quote("\"", String.valueOf(row.get(0))));
      }
    }
    force(fileOf(copy));
    Files.move(fileOf(copy), fileOf(name), StandardCopyOption.ATOMIC_MOVE);
    force(name.resolveSibling("."));
  }

  private static Path fileOf(Path name) {
    return Path.of(name + ".mv.db");
  }

  private static void force(Path path) throws IOException {
    try (FileChannel file = FileChannel.open(path)) {
      file.force(true);
    }
  }

  private static Connection connect(Path name, String settings) throws SQLException {
    return DriverManager.getConnection("jdbc:h2:" + name + settings, "postgres", "");
  }

  Connection connect(String settings) throws SQLException {
    return connect(name, settings);
  }

  /**
   * Executes one statement. Where it meets an uncommitted key of H2's own driver, H2 would repeat
   * it in a busy loop, without undoing its earlier rows. That is turned into {@link Locks.Blocked}.
   */
  Result execute(Connection connection, String verb, String sql) throws SQLException {
    long before = version();
    try (Statement statement = connection.createStatement()) {
      statement.setEscapeProcessing(false);
      if (!List.of("create", "alter", "drop").contains(verb)) { // these run statements of their own
        starts.set(new int[1]);
      }
      boolean hasRows = statement.execute(sql);
      starts.remove(); // reading the columns runs statements too
      if (version() > before) {
        sequenceVersion = version();
      }
      return hasRows
          ? Result.of(verb, statement.getResultSet())
          : Result.of(verb, statement.getUpdateCount());
    } finally {
      starts.remove();
    }
  }

  /** Returns H2's objects for the user's tables. */
  List<?> tables() {
    return ((List<?>) H2.call(database, "getAllTablesAndViews"))
        .stream()
            .filter(table -> (Boolean) H2.call(table, "isRowLockable"))
            .filter(table -> !H2.call(H2.call(table, "getSchema"), "getName").equals("compat"))
            .toList();
  }

  /** Returns H2's objects for the open transactions. */
  List<?> transactions() {
    return (List<?>)
        H2.call(
            H2.call(H2.call(database, "getStore"), "getTransactionStore"), "getOpenTransactions");
  }

  /** Makes sure that no crash repeats the numbers that sequences have given. */
  void syncSequences() {
    sync(sequenceVersion);
  }

  /** Syncs all that is written. */
  void sync() {
    sync(version());
  }

  private void sync(long needed) {
    if (syncedVersion >= needed) {
      return;
    }
    synchronized (this) {
      if (syncedVersion < needed) {
        long covered = version();
        try {
          force(fileOf(name));
        } catch (IOException failed) {
          throw new UncheckedIOException(failed);
        }
        syncedVersion = covered;
      }
    }
  }

  /** Ends the process if H2 has given up after a failed write, as on a full disk. */
  void exitIfBroken() {
    if ((Boolean) H2.call(pages, "isClosed")
        || H2.call(pages, "getPanicException") instanceof Exception) {
      System.err.println("The database cannot write its file. Maybe the disk is full?");
      Runtime.getRuntime().halt(1);
    }
  }

  private long version() {
    exitIfBroken();
    return (Long) H2.call(pages, "getCurrentVersion");
  }

  void close() throws SQLException {
    keeper.close();
  }
}
