package dev.cascade.models.jvm.sql;

import java.sql.SQLException;
import java.util.List;
import java.util.Optional;
import java.util.function.IntFunction;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Translates the codes of org.h2.api.ErrorCode to those of PostgreSQL's manual, appendix A. */
final class Errors {
  static final int DUPLICATE_KEY = 23505;
  static final int UNKNOWN_COLUMN = 42122;
  static final int CHILD_EXISTS = 23503;
  static final int PARENT_MISSING = 23506;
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
  static SQLException translate(
      Session session, SQLException error, Sql sql, List<String> parameters) throws SQLException {
    for (Throwable cause = error; cause != null; cause = cause.getCause()) {
      if (cause instanceof UnsupportedSqlException refusal) {
        throw refusal;
      } else if (cause instanceof SQLException own && own.getErrorCode() == 0) {
        return own;
      }
    }
    String state =
        switch (error.getErrorCode()) {
          case 22001, 22003, 22012, 23502, CHILD_EXISTS, DUPLICATE_KEY -> error.getSQLState();
          case 22004 -> "22003";
          case PARENT_MISSING -> "23503";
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
    new FalseErrors(session, sql, error).refuse(parameters);
    // Hibernate finds a constraint's name by these words.
    String words =
        switch (state) {
          case "23505" -> "duplicate key value violates unique";
          case "23503" -> "the row violates foreign key";
          case "23514" -> "the row violates check";
          default -> "";
        };
    String message = messageOf(error);
    if (words.isEmpty()) {
      return new SQLException(message, state, error);
    }
    return new SQLException(
        violated(session, error)
            .map(Constraint::name)
            .or(() -> CONSTRAINT.matcher(message).results().map(name -> name.group(1)).findFirst())
            .map(name -> "%s constraint \"%s\": %s".formatted(words, name, message))
            .orElse(message),
        state,
        error);
  }

  /** Returns the constraint that H2's error reports, if any. */
  static Optional<Constraint> violated(Session session, SQLException error) {
    String message = messageOf(error);
    return Constraint.all(session.database.store).stream()
        .filter(one -> one.isReportedIn(message))
        .findFirst();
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

  static String messageOf(SQLException error) {
    return String.valueOf(error.getMessage()).split("; (SQL statement:|expected )", 2)[0];
  }
}
