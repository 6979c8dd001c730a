package dev.cascade.models.jvm.sql;

import java.nio.charset.StandardCharsets;
import java.util.Arrays;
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

  /** Returns a key for a lock, though not PostgreSQL's number. */
  public static int hashtext(String text) {
    CRC32 hash = new CRC32();
    hash.update(text.getBytes(StandardCharsets.UTF_8));
    return (int) hash.getValue();
  }

  /** Takes a lock for the session, if it is free. */
  public static boolean pgTryAdvisoryLock(Long... key) {
    return tryLock(key, false);
  }

  /** Takes a lock for the transaction, if it is free. */
  public static boolean pgTryAdvisoryXactLock(Long... key) {
    return tryLock(key, true);
  }

  /** Waits for a lock for the session. */
  public static String pgAdvisoryLock(Long... key) {
    return waitUnless(tryLock(key, false));
  }

  /** Waits for a lock for the transaction. */
  public static String pgAdvisoryXactLock(Long... key) {
    return waitUnless(tryLock(key, true));
  }

  /** Frees a session's lock once. */
  public static boolean pgAdvisoryUnlock(Long... key) {
    Session session = Session.current();
    return session.database.locks.unlock(session.id, Arrays.toString(key));
  }

  private static boolean tryLock(Long[] key, boolean endsWithTransaction) {
    Session session = Session.current();
    return session.database.locks.tryLock(session.id, Arrays.toString(key), endsWithTransaction);
  }

  private static String waitUnless(boolean isLocked) {
    if (!isLocked) {
      throw new Locks.Blocked();
    }
    return "";
  }
}
