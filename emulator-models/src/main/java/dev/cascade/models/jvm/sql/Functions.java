package dev.cascade.models.jvm.sql;

import java.nio.charset.StandardCharsets;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.Arrays;
import java.util.function.Consumer;
import java.util.zip.CRC32;

/** PostgreSQL's functions that H2 lacks. H2 knows each public method by its name in snake case. */
public final class Functions {
  private Functions() {}

  /** Stands for version(). */
  public static String pgVersion() {
    return "PostgreSQL " + currentSetting("server_version");
  }

  /** Returns a setting of the session. */
  public static String currentSetting(String name) {
    return Session.current().settings.get(name);
  }

  /** Stands for set_config(). */
  public static String pgSetConfig(String name, String value, boolean isLocal) {
    Session.current().settings.set(name, value, isLocal);
    return value;
  }

  /** Folds the name of a sequence, which H2 does only if it has a schema. */
  public static String pgFolded(String name) {
    Sql parsed = Sql.parse(name).get(0);
    return parsed.text().contains(".") ? name : parsed.plain(parsed.text());
  }

  /** Checks the row that an upsert proposes for a stored one, and returns true. */
  public static boolean pgPropose(String rowId, ResultSet values) throws SQLException {
    Session session = Session.current();
    if (session.upsert != null && !session.isProbing) {
      session.upsert.checkProposed(rowId, values);
    }
    return true;
  }

  /** Returns a key for a lock, though not PostgreSQL's number. */
  public static int hashtext(String text) {
    CRC32 hash = new CRC32();
    hash.update(text.getBytes(StandardCharsets.UTF_8));
    return (int) hash.getValue();
  }

  /** Takes a lock for the session, if it is free. */
  public static boolean pgTryAdvisoryLock(Long... key) {
    return tryLock(key, Session.current().locks.lasting::add);
  }

  /** Takes a lock for the transaction, if it is free. */
  public static boolean pgTryAdvisoryXactLock(Long... key) {
    return tryLock(key, Session.current().locks::add);
  }

  /** Waits for a lock for the session. */
  public static String pgAdvisoryLock(Long... key) throws SQLException {
    Session.current().locks.await(lockOf(key));
    Session.current().locks.lasting.add(lockOf(key));
    return "";
  }

  /** Waits for a lock for the transaction. */
  public static String pgAdvisoryXactLock(Long... key) throws SQLException {
    Session.current().locks.take(lockOf(key));
    return "";
  }

  /** Frees a session's lock once. */
  public static boolean pgAdvisoryUnlock(Long... key) {
    Session.current().database.notifyAll();
    return Session.current().locks.lasting.remove(lockOf(key));
  }

  private static Lock lockOf(Long[] key) {
    return Lock.Kind.ADVISORY.exclusive(Arrays.toString(key));
  }

  private static boolean tryLock(Long[] key, Consumer<Lock> holder) {
    boolean isFree = Session.current().locks.isFree(lockOf(key));
    if (isFree) {
      holder.accept(lockOf(key));
    }
    return isFree;
  }
}
