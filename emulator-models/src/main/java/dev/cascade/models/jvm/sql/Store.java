package dev.cascade.models.jvm.sql;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Proxy;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.List;

/** The embedded H2 and its file. H2 is reached by reflection, as its version is the user's. */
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
  private final Object pages;

  @SuppressWarnings("ThreadLocalUsage") // a process has one store
  private final ThreadLocal<int[]> starts = new ThreadLocal<>();

  private long syncedVersion = -1;

  /** Opens or creates the database with this path, which has no extension. */
  Store(Path name) throws SQLException, ReflectiveOperationException {
    this.name = name;
    keeper = connect(name, SETTINGS);
    Object session = call(keeper, "getSession");
    Object database = call(session, "getDatabase");
    Object user = call(session, "getUser");
    pages = call(call(database, "getStore"), "getMvStore");
    install(
        database,
        "setAuthenticator",
        "org.h2.security.auth.Authenticator",
        (proxy, method, arguments) -> user);
    install(
        database,
        "setEventListener",
        "org.h2.api.DatabaseEventListener",
        (proxy, method, arguments) -> {
          int[] count = starts.get();
          if (count != null
              && method.getName().equals("setProgress")
              && arguments[0].equals(STATEMENT_START)
              && ++count[0] > 1) {
            throw new Locks.Blocked();
          }
          return null;
        });
  }

  /** Recovers in a copy, since recovery overwrites the torn end and a crash may hit it too. */
  static void recover(Path name) throws IOException, SQLException {
    Path copy = name.resolveSibling("recovering");
    Files.copy(fileOf(name), fileOf(copy), StandardCopyOption.REPLACE_EXISTING);
    connect(copy, SETTINGS).close();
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
   * Executes one statement. Where it meets an uncommitted unique key, H2 would repeat it in a busy
   * loop, without undoing its earlier rows. That is turned into {@link Locks.Blocked}.
   */
  Result execute(Connection connection, String verb, String sql) throws SQLException {
    try (Statement statement = connection.createStatement()) {
      statement.setEscapeProcessing(false);
      if (!List.of("create", "alter", "drop").contains(verb)) { // these run statements of their own
        starts.set(new int[1]);
      }
      boolean hasRows = statement.execute(sql);
      starts.remove(); // reading the columns runs statements too
      return hasRows
          ? Result.of(verb, statement.getResultSet())
          : Result.of(verb, statement.getUpdateCount());
    } finally {
      starts.remove();
    }
  }

  /** Syncs all commits so far. Each reply waits for this, so none shows what a crash could undo. */
  void sync() {
    long needed = version();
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
    if ((Boolean) call(pages, "isClosed")
        || call(pages, "getPanicException") instanceof Exception) {
      System.err.println("The database cannot write its file. Maybe the disk is full?");
      Runtime.getRuntime().halt(1);
    }
  }

  private long version() {
    exitIfBroken();
    return (Long) call(pages, "getCurrentVersion");
  }

  void close() throws SQLException {
    keeper.close();
  }

  static Object call(Object target, String method) {
    try {
      return target.getClass().getMethod(method).invoke(target);
    } catch (ReflectiveOperationException failed) {
      throw new IllegalStateException(
          "H2's method " + method + " failed. Maybe use H2 2.3.232?", failed);
    }
  }

  private static void install(
      Object database, String setter, String type, InvocationHandler handler)
      throws ReflectiveOperationException {
    Class<?> api = Class.forName(type);
    database
        .getClass()
        .getMethod(setter, api)
        .invoke(
            database, Proxy.newProxyInstance(api.getClassLoader(), new Class<?>[] {api}, handler));
  }
}
