package dev.cascade.models.jvm.sql;

import java.sql.SQLException;
import java.util.function.IntFunction;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Translates the codes of org.h2.api.ErrorCode to those of PostgreSQL's manual, appendix A. */
final class Errors {
  static final int DUPLICATE_KEY = 23505;
  static final int UNKNOWN_COLUMN = 42122;
  private static final int LOCK_TIMEOUT = 50200;

  private static final Pattern HOLDER = Pattern.compile("(?s).* is locked by tx (\\d+) and .*");
  private static final Pattern CONSTRAINT =
      Pattern.compile("\"+(?:\\w+\\.)?\"*(\\w+?)(?i:_index_\\w+)?[ :\"]");

  /** With these, a name may be unknown only to H2, or only after a rewrite. */
  private static final Pattern UNCERTAIN =
      Pattern.compile(
          "\\b(pg_(?!json)|information_schema\\b|(on conflict|for update|ctid|xmin|xmax|generate_series|unnest)\\b)");

  private Errors() {}

  /** Returns PostgreSQL's error. Any other is refused, as PostgreSQL may accept the statement. */
  static SQLException translate(SQLException error, Sql sql) {
    for (Throwable cause = error; cause != null; cause = cause.getCause()) {
      if (cause instanceof UnsupportedSqlException refusal) {
        throw refusal;
      } else if (cause instanceof SQLException own && own.getErrorCode() == 0) {
        return own;
      }
    }
    String state =
        switch (error.getErrorCode()) {
          case 22001, 22003, 22012, 23502, 23503, DUPLICATE_KEY -> error.getSQLState();
          case 22004 -> "22003";
          case 23506 -> "23503";
          case 23513 -> "23514";
          case 42101, 42111, 90035 -> "42P07";
          case 42102, 42103, 42104, 90036 -> "42P01";
          case 42121 -> "42701";
          case UNKNOWN_COLUMN -> "42703";
          case 90045 -> "42710";
          case 90053 -> "21000";
          case 90057 -> "42704";
          default -> throw refusal(error);
        };
    if (state.startsWith("42") && UNCERTAIN.matcher(sql.text()).find()) {
      throw refusal(error);
    }
    // Hibernate finds a constraint's name by these words.
    String words =
        switch (state) {
          case "23505" -> "duplicate key value violates unique";
          case "23503" -> "the row violates foreign key";
          case "23514" -> "the row violates check";
          default -> "";
        };
    String message = messageOf(error);
    Matcher name = CONSTRAINT.matcher(message);
    return new SQLException(
        words.isEmpty() || !name.find()
            ? message
            : "%s constraint \"%s\": %s".formatted(words, name.group(1), message),
        state,
        error);
  }

  /** Returns the wait that an error stands for, or else throws it. */
  static Locks.Blocked asWait(SQLException error, IntFunction<Locks.Blocked> forTransaction)
      throws SQLException {
    for (Throwable cause = error; cause != null; cause = cause.getCause()) {
      Matcher holder = HOLDER.matcher(String.valueOf(cause.getMessage()));
      if (cause instanceof Locks.Blocked blocked) {
        return blocked;
      } else if (!(cause instanceof SQLException) && holder.matches()) {
        return forTransaction.apply(Integer.parseInt(holder.group(1)));
      }
    }
    if (error.getErrorCode() != LOCK_TIMEOUT) {
      throw error;
    }
    return new Locks.Blocked(null);
  }

  static UnsupportedSqlException refusal(SQLException error) {
    return new UnsupportedSqlException("H2 says: " + messageOf(error));
  }

  private static String messageOf(SQLException error) {
    return String.valueOf(error.getMessage()).split("; (SQL statement:|expected )", 2)[0];
  }
}
