package dev.cascade.os.decode;

import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** What a statement does, before {@link SqlSession} knows whether a transaction is open. */
enum SqlAction {
  NONE,
  READS,
  WRITES,
  /** It may write, but cannot end a transaction. */
  MAY_WRITE,
  /** It may do anything, and may begin or end a transaction too. */
  OPAQUE,
  BEGINS,
  COMMITS,
  ABORTS,
  COMMITS_AND_BEGINS,
  ABORTS_AND_BEGINS,
  /** See "Statements That Cause an Implicit Commit" in MySQL's manual. */
  COMMITS_AND_WRITES,
  /** As {@link #COMMITS_AND_BEGINS}, but it has no effect outside a transaction. */
  BEGINS_ANEW,
  ENABLES_AUTOCOMMIT,
  DISABLES_AUTOCOMMIT;

  /** Words of the syntax that a parenthesis may follow. */
  private static final List<String> KEYWORDS =
      Names.words(
          """
          ALL AND ANY ARRAY AS BETWEEN BY CASE CAST COPY CUBE DISTINCT ELSE EXCEPT EXISTS EXPLAIN
          FILTER FIRST FROM GROUP HAVING ILIKE IN INDEX INTERSECT INTERVAL JOIN LATERAL LIKE LIMIT
          MATERIALIZED NEXT NOT OFFSET ON OR OVER ROLLUP ROW SELECT SOME THEN UNION USING VALUES
          WHEN WHERE
          """);

  /** Common built-in functions of PostgreSQL 15 and MySQL 8 that change no data. */
  private static final List<String> HARMLESS =
      Names.words(
          """
          ABS AGE ARRAY_AGG ARRAY_LENGTH ARRAY_TO_STRING AVG BOOL_AND BOOL_OR CARDINALITY CEIL
          CEILING CHAR_LENGTH CLOCK_TIMESTAMP COALESCE CONCAT CONCAT_WS CONNECTION_ID CONVERT COUNT
          CURRENT_DATABASE CURRENT_SCHEMA CURRENT_SCHEMAS CURRENT_SETTING CURRENT_TIMESTAMP CURRVAL
          DATABASE DATE DATE_ADD DATE_FORMAT DATE_PART DATE_SUB DATE_TRUNC DENSE_RANK EXTRACT FLOOR
          FORMAT_TYPE GENERATE_SERIES GREATEST GROUP_CONCAT IF IFNULL JSON_AGG JSON_BUILD_OBJECT
          JSON_EXTRACT JSON_OBJECT JSON_UNQUOTE JSONB_AGG JSONB_BUILD_OBJECT LAG LAST_INSERT_ID
          LASTVAL LEAD LEAST LEFT LENGTH LOWER MAKE_INTERVAL MAX MD5 MIN MOD NOW NULLIF
          PG_BACKEND_PID PG_GET_EXPR PG_IS_IN_RECOVERY POSITION RAND RANDOM RANK REPLACE RIGHT ROUND
          ROW_NUMBER ROW_TO_JSON SET_CONFIG STRING_AGG SUBSTR SUBSTRING SUM TIMESTAMPDIFF TO_CHAR
          TO_JSON TO_JSONB TO_REGCLASS TO_TIMESTAMP TRIM UNIX_TIMESTAMP UNNEST UPPER UTC_TIMESTAMP
          VERSION
          """);

  private static final Pattern AUTOCOMMIT =
      Pattern.compile(
          "(?:^SET|,) (?:SESSION |LOCAL |@ @ (?:SESSION\\.|LOCAL\\.)?)?AUTOCOMMIT = (?:(1|ON|TRUE)|0|OFF|FALSE)(?= ,|$)");

  /**
   * @param outer the statement's words outside parentheses, in capitals; at least one
   * @param all those inside too
   */
  static SqlAction of(List<String> outer, List<String> all, boolean isMySql) {
    if (outer.subList(0, outer.size() - 1).contains(";")) { // a body, or further statements
      return OPAQUE;
    }
    boolean chains = outer.contains("CHAIN") && !outer.contains("NO");
    return switch (outer.get(0)) {
      case "SELECT", "WITH", "VALUES", "TABLE", "EXPLAIN", "(" -> ofQuery(all);
      case "INSERT", "UPDATE", "DELETE", "MERGE", "REPLACE", "NOTIFY" -> WRITES;
      case "FETCH", "LISTEN" -> READS;
      case "SAVEPOINT", "RELEASE", "DEALLOCATE", "DISCARD", "CLOSE", "UNLISTEN", "USE" -> NONE;
      case "COMMIT", "END" ->
          outer.contains("PREPARED") ? WRITES : chains ? COMMITS_AND_BEGINS : COMMITS;
      case "ROLLBACK", "ABORT" -> {
        if (outer.contains("TO")) {
          yield NONE;
        }
        yield outer.contains("PREPARED") ? WRITES : chains ? ABORTS_AND_BEGINS : ABORTS;
      }
      default -> isMySql ? ofMySql(outer, all) : ofPostgres(outer, all);
    };
  }

  private static SqlAction ofPostgres(List<String> outer, List<String> all) {
    return switch (outer.get(0)) {
      case "BEGIN", "START" -> BEGINS;
      case "SET", "RESET", "SHOW" -> NONE;
      case "PREPARE" -> outer.contains("AS") ? NONE : COMMITS; // else PREPARE TRANSACTION
      case "LOCK", "MOVE" -> READS;
      case "DECLARE" -> ofQuery(all);
      case "COPY" ->
          outer.contains("FROM") ? WRITES : outer.contains("STDOUT") ? ofQuery(all) : MAY_WRITE;
      case "CREATE", "ALTER", "DROP", "TRUNCATE", "COMMENT", "GRANT", "REVOKE", "REFRESH" -> WRITES;
      default -> MAY_WRITE;
    };
  }

  private static SqlAction ofMySql(List<String> outer, List<String> all) {
    return switch (outer.get(0)) {
      case "BEGIN" -> outer.contains("ATOMIC") ? OPAQUE : BEGINS_ANEW;
      case "START" -> outer.contains("TRANSACTION") ? BEGINS_ANEW : OPAQUE;
      case "SET" -> ofSetting(outer, all);
      case "PREPARE" -> NONE;
      case "SHOW", "DESCRIBE", "DESC" -> READS;
      case "DO" -> MAY_WRITE;
      case "CREATE", "ALTER", "DROP", "TRUNCATE", "RENAME", "GRANT", "REVOKE" ->
          outer.contains("TEMPORARY") || outer.contains("PREPARE") ? OPAQUE : COMMITS_AND_WRITES;
      default -> OPAQUE; // a procedure, LOCK TABLES and many others can commit
    };
  }

  private static SqlAction ofSetting(List<String> outer, List<String> all) {
    String text = String.join(" ", outer);
    if (ofQuery(all) != READS
        || text.matches(
            "SET (?:PASSWORD|STATEMENT|DEFAULT) .*|.*(?:SET|,) (?:@ @ )?(?:GLOBAL|PERSIST).*")) {
      return OPAQUE;
    }
    Matcher autocommit = AUTOCOMMIT.matcher(text);
    if (autocommit.find()) {
      return autocommit.group(1) == null ? DISABLES_AUTOCOMMIT : ENABLES_AUTOCOMMIT;
    }
    return text.contains("AUTOCOMMIT") ? OPAQUE : NONE;
  }

  /** It cannot see a function behind a view or an operator. */
  private static SqlAction ofQuery(List<String> all) {
    for (int i = 1; i < all.size(); i++) {
      String before = all.get(i - 1);
      boolean mayWrite =
          switch (all.get(i)) {
            case "INSERT", "DELETE", "MERGE", "INTO", "CREATE", "REFRESH", "EXECUTE" -> true;
            case "UPDATE" -> !before.equals("FOR") && !before.equals("KEY");
            case "VALUE" -> before.equals("NEXT");
            case "(" -> isUnknownCall(all, i - 1);
            default -> all.get(i).endsWith(".NEXTVAL");
          };
      if (mayWrite) {
        return MAY_WRITE;
      }
    }
    return READS;
  }

  private static boolean isUnknownCall(List<String> all, int at) {
    String name = all.get(at).replaceFirst("^PG_CATALOG\\.", "");
    char last = name.isEmpty() ? '.' : name.charAt(name.length() - 1);
    boolean isName = Character.isLetterOrDigit(last) || "_$\"".indexOf(last) >= 0;
    boolean isTypeOrAlias =
        (at > 0 && List.of("AS", "WITH", "RECURSIVE").contains(all.get(at - 1)))
            || (at > 1 && all.subList(at - 2, at).equals(List.of(":", ":")));
    return isName && !isTypeOrAlias && !KEYWORDS.contains(name) && !HARMLESS.contains(name);
  }
}
