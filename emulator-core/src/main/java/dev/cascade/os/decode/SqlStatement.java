package dev.cascade.os.decode;

import dev.cascade.node.Caption.Role;
import dev.cascade.os.tcp.Label;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.regex.Pattern;

/**
 * A statement, named by its verb and first table. No literal or comment gets into the name.
 *
 * @param verb its first word in capitals; empty if that is unknown
 */
record SqlStatement(String verb, Label name) {
  static final SqlStatement UNKNOWN =
      new SqlStatement("", Names.plain("SQL statement", Role.DRAWN));

  /** Pools test a connection with an empty statement or SELECT 1. */
  private static final SqlStatement PING =
      new SqlStatement("", Names.plain("SQL ping", Role.FOLDED));

  private static final List<String> DRAWN =
      List.of(
          "SELECT INSERT UPDATE DELETE MERGE WITH COMMIT END ROLLBACK ABORT CALL DO EXECUTE COPY TRUNCATE LOCK NOTIFY FETCH PREPARE CHECKPOINT CLUSTER REFRESH REINDEX"
              .split(" "));
  private static final List<String> ROUTINE =
      List.of(
          "BEGIN START SET RESET SHOW SAVEPOINT RELEASE DISCARD DEALLOCATE DECLARE CLOSE LISTEN UNLISTEN CREATE ALTER DROP COMMENT GRANT REVOKE ANALYZE VACUUM EXPLAIN"
              .split(" "));
  private static final Pattern CATALOG = Pattern.compile("(?i)pg_|information_schema\\.");

  /**
   * Returns the statements of a text, at least one; the text may be only the start of a longer one.
   */
  static List<SqlStatement> allOf(String sql, boolean isWhole) {
    List<SqlStatement> all = new ArrayList<>();
    List<String> words = new ArrayList<>();
    boolean isInBody = false; // BEGIN ATOMIC is followed by statements that do not run now
    for (String word : SqlWords.of(sql)) {
      isInBody |= word.equalsIgnoreCase("ATOMIC");
      if (isInBody || !word.equals(";")) {
        words.add(word);
      } else if (!words.isEmpty()) {
        all.add(of(words));
        words.clear();
      }
    }
    if (!isWhole) {
      all.add(words.size() > 2 ? of(words.subList(0, words.size() - 1)) : UNKNOWN);
    } else if (!words.isEmpty()) {
      all.add(of(words));
    }
    return all.isEmpty() ? List.of(PING) : all;
  }

  private static SqlStatement of(List<String> words) {
    List<String> keys = words.stream().map(word -> word.toUpperCase(Locale.ROOT)).toList();
    String verb = keys.get(0);
    if (keys.equals(List.of("SELECT", "1"))) {
      return PING;
    } else if (ROUTINE.contains(verb)) {
      return new SqlStatement(verb, Names.plain(verb, Role.ROUTINE));
    } else if (!DRAWN.contains(verb)) {
      return UNKNOWN;
    }
    String target =
        switch (verb) {
          case "SELECT", "DELETE" -> tableAfter("FROM", keys, words);
          case "INSERT", "MERGE" -> tableAfter("INTO", keys, words);
          case "UPDATE" -> tableAfter(verb, keys, words);
          case "ROLLBACK" -> keys.contains("TO") ? "TO SAVEPOINT" : "";
          default -> "";
        };
    return new SqlStatement(
        verb,
        Names.on(verb, target, CATALOG.matcher(target).lookingAt() ? Role.ROUTINE : Role.DRAWN));
  }

  private static String tableAfter(String keyword, List<String> keys, List<String> words) {
    for (int i = 0; i + 1 < keys.size(); i++) {
      if (keys.get(i).equals(keyword) && (i == 0 || !keys.get(i - 1).equals("DISTINCT"))) {
        boolean hasModifier =
            List.of("ONLY", "LATERAL").contains(keys.get(i + 1)) && i + 2 < keys.size();
        String table = words.get(i + (hasModifier ? 2 : 1));
        char first = table.charAt(0);
        return Character.isLetter(first) || first == '_' || first == '"'
            ? table.replace("\"", "")
            : "";
      }
    }
    return "";
  }
}
