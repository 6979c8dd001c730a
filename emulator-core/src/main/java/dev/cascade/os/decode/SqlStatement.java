package dev.cascade.os.decode;

import dev.cascade.node.Caption.Role;
import dev.cascade.os.tcp.Label;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;

/**
 * A statement, named by its verb and first table. No literal or comment gets into the name.
 *
 * @param verb its first word in capitals; empty if that is unknown
 */
record SqlStatement(String verb, Label name, SqlAction action) {
  static final SqlStatement UNKNOWN =
      new SqlStatement("", Names.plain("SQL statement", Role.DRAWN), SqlAction.OPAQUE);

  /** Pools test a connection with an empty statement or SELECT 1. */
  static final SqlStatement PING =
      new SqlStatement("", Names.plain("SQL ping", Role.FOLDED), SqlAction.NONE);

  /** MySQL's clients read variables of their session, as Connector/J does before each update. */
  private static final SqlStatement VARIABLES =
      new SqlStatement("", Names.plain("SQL read of variables", Role.FOLDED), SqlAction.NONE);

  private static final List<String> MODIFIERS = List.of("ONLY", "LATERAL");
  private static final List<String> MYSQL_MODIFIERS = List.of("LOW_PRIORITY", "IGNORE", "LATERAL");

  private static final List<String> DRAWN =
      List.of(
          "SELECT INSERT UPDATE DELETE MERGE WITH COMMIT END ROLLBACK ABORT CALL DO EXECUTE COPY TRUNCATE LOCK NOTIFY FETCH PREPARE CHECKPOINT CLUSTER REFRESH REINDEX REPLACE XA UNLOCK KILL"
              .split(" "));
  private static final List<String> ROUTINE =
      List.of(
          "BEGIN START SET RESET SHOW SAVEPOINT RELEASE DISCARD DEALLOCATE DECLARE CLOSE LISTEN UNLISTEN CREATE ALTER DROP COMMENT GRANT REVOKE ANALYZE VACUUM EXPLAIN USE FLUSH"
              .split(" "));

  /**
   * Returns the statements of a text, at least one; the text may be only the start of a longer one.
   */
  static List<SqlStatement> allOf(String sql, boolean isWhole, SqlWords.Dialect dialect) {
    boolean isMySql = dialect != SqlWords.Dialect.POSTGRES;
    List<SqlStatement> all = new ArrayList<>();
    List<String> words = new ArrayList<>();
    List<String> deepKeys = new ArrayList<>(); // with those in parentheses
    int depth = 0;
    boolean isInBody = false; // BEGIN ATOMIC is followed by statements that do not run now
    for (String word : SqlWords.of(sql, dialect)) {
      boolean isOuter = depth == 0;
      depth += word.equals("(") ? 1 : word.equals(")") ? -1 : 0;
      if (!isOuter || !word.equals(";")) {
        deepKeys.add(word.toUpperCase(Locale.ROOT));
      }
      if (!isOuter) {
        continue;
      }
      isInBody |= word.equalsIgnoreCase("ATOMIC");
      isInBody |= isMySql && words.size() == 1 && mayHaveBody(words.get(0));
      if (isInBody || !word.equals(";")) {
        words.add(word);
      } else if (!words.isEmpty()) {
        all.add(of(words, deepKeys, isMySql));
        words.clear();
        deepKeys.clear();
      }
    }
    if (!isWhole) {
      all.add(
          words.size() > 2
              ? of(words.subList(0, words.size() - 1), deepKeys, isMySql).doing(SqlAction.OPAQUE)
              : UNKNOWN);
    } else if (!words.isEmpty()) {
      all.add(of(words, deepKeys, isMySql));
    }
    return all.isEmpty() ? List.of(PING) : all;
  }

  /** MySQL's routines, triggers and MariaDB's compound statements have no quotes around theirs. */
  private static boolean mayHaveBody(String word) {
    String verb = word.toUpperCase(Locale.ROOT);
    return List.of("CREATE", "ALTER", "DECLARE").contains(verb)
        || !(DRAWN.contains(verb) || ROUTINE.contains(verb));
  }

  SqlStatement doing(SqlAction other) {
    return new SqlStatement(verb, name, other);
  }

  private static SqlStatement of(List<String> words, List<String> deepKeys, boolean isMySql) {
    List<String> keys = words.stream().map(word -> word.toUpperCase(Locale.ROOT)).toList();
    String verb = keys.get(0);
    SqlAction action = SqlAction.of(keys, deepKeys, isMySql);
    if (keys.equals(List.of("SELECT", "1"))) {
      return PING;
    } else if (isMySql && String.join("", keys).startsWith("SELECT@@") && !keys.contains("FROM")) {
      return action == SqlAction.READS ? VARIABLES : VARIABLES.doing(action);
    } else if (ROUTINE.contains(verb)) {
      return new SqlStatement(verb, Names.plain(verb, Role.ROUTINE), action);
    } else if (!DRAWN.contains(verb)) {
      return UNKNOWN.doing(action);
    }
    List<String> modifiers = isMySql ? MYSQL_MODIFIERS : MODIFIERS;
    String target =
        switch (verb) {
          case "SELECT", "DELETE" -> tableAfter("FROM", keys, words, modifiers);
          case "INSERT", "MERGE", "REPLACE" -> tableAfter("INTO", keys, words, modifiers);
          case "UPDATE" -> tableAfter(verb, keys, words, modifiers);
          case "ROLLBACK" -> keys.contains("TO") ? "TO SAVEPOINT" : "";
          default -> "";
        };
    return new SqlStatement(
        verb,
        Names.on(verb, target, SqlCatalogs.has(target, isMySql) ? Role.ROUTINE : Role.DRAWN),
        action);
  }

  private static String tableAfter(
      String keyword, List<String> keys, List<String> words, List<String> modifiers) {
    for (int i = 0; i + 1 < keys.size(); i++) {
      if (keys.get(i).equals(keyword) && (i == 0 || !keys.get(i - 1).equals("DISTINCT"))) {
        int at = i + 1;
        while (modifiers.contains(keys.get(at)) && at + 1 < keys.size()) {
          at++;
        }
        String table = words.get(at);
        char first = table.charAt(0);
        return Character.isLetter(first) || first == '_' || first == '"'
            ? table.replace("\"", "")
            : "";
      }
    }
    return "";
  }
}
