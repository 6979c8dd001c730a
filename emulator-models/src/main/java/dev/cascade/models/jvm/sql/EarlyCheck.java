package dev.cascade.models.jvm.sql;

import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** H2 checks a foreign key after each row, and PostgreSQL only after the statement. */
final class EarlyCheck {
  private static final Pattern ONE_ROW = Pattern.compile("insert .*\\bvalues ?\\(_*\\)(?! ?,).*");

  private EarlyCheck() {}

  /**
   * Repeats a failed statement without the foreign keys that stop it, and refuses it if it leaves
   * no row without a parent.
   *
   * @param undo returns to the state before the statement
   */
  static void refuse(Session session, String statement, SQLException error, Runnable undo) {
    List<Constraint> suspended = new ArrayList<>();
    List<Runnable> restorations = new ArrayList<>();
    try {
      for (SQLException last = error; ; ) {
        Constraint key = Errors.violated(session, last).orElse(null);
        if (key == null || suspended.contains(key) || !maybeEarly(key, last, statement)) {
          return;
        }
        suspended.add(key);
        restorations.add(0, suspend(key, key.h2Table()));
        restorations.add(0, suspend(key, key.h2Parent()));
        try {
          var unused = session.h2("", statement);
          break;
        } catch (SQLException next) {
          undo.run();
          last = next;
        }
      }
      for (Constraint key : suspended) {
        if (session.h2("select", orphansOf(key)).count() > 0) {
          return;
        }
      }
    } catch (SQLException | Locks.Blocked undecided) {
      return; // the first error stands
    } finally {
      restorations.forEach(Runnable::run);
      undo.run();
    }
    throw new UnsupportedSqlException(
        "H2 checks the foreign key %s after each row, and PostgreSQL after the statement. Maybe write one row at a time, and insert parents first or delete them last?"
            .formatted(suspended.get(0).name()));
  }

  private static boolean maybeEarly(Constraint key, SQLException error, String statement) {
    return error.getErrorCode() == Errors.CHILD_EXISTS
        || (error.getErrorCode() == Errors.PARENT_MISSING
            && key.h2Table().equals(key.h2Parent())
            && !ONE_ROW.matcher(Sql.outline(Sql.parse(statement).get(0).text())).matches());
  }

  /** Takes a foreign key off a table's list, and returns the action that puts it back. */
  @SuppressWarnings("unchecked") // H2's own list, which gets back its own element
  private static Runnable suspend(Constraint key, Object h2Table) {
    List<Object> constraints = (List<Object>) H2.call(h2Table, "getConstraints");
    int place = constraints.indexOf(key.inH2());
    if (place < 0) {
      return () -> {};
    }
    constraints.remove(place);
    return () -> constraints.add(place, key.inH2());
  }

  private static String orphansOf(Constraint key) {
    List<String> own = key.columns().stream().map(name -> "c." + Sql.quote("\"", name)).toList();
    List<String> referred = key.parentColumns();
    return "select 1 from %s c where (%s) is not null and not exists (select 1 from %s p where %s) limit 1"
        .formatted(
            Constraint.sqlOf(key.h2Table()),
            String.join(",", own),
            Constraint.sqlOf(key.h2Parent()),
            IntStream.range(0, own.size())
                .mapToObj(i -> own.get(i) + " = p." + Sql.quote("\"", referred.get(i)))
                .collect(Collectors.joining(" and ")));
  }
}
