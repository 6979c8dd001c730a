package dev.cascade.models.jvm;

import dev.cascade.models.jvm.sql.SqlMain;
import dev.cascade.models.jvm.sql.SqlSetUp;
import dev.cascade.models.jvm.sql.UnsupportedSqlException;
import java.util.Arrays;

/** The main class of a {@link SqlServer} and of its set-up. */
final class SqlProgram {
  static final String SET_UP = "set-up";
  static final String SERVE = "serve";

  private SqlProgram() {}

  public static void main(String[] arguments) throws Exception {
    String[] rest = Arrays.copyOfRange(arguments, 1, arguments.length);
    try {
      if (arguments[0].equals(SET_UP)) {
        SqlSetUp.run(rest);
      } else {
        new SqlMain(SqlProgram::refuse).serve(rest);
      }
    } catch (UnsupportedSqlException unsupported) {
      refuse(unsupported);
    }
  }

  private static void refuse(UnsupportedSqlException unsupported) {
    Driver.inconclusive(
        "The SQL server, which is H2, cannot go on. "
            + unsupported.getMessage()
            + "\nOn Linux on x86-64, the real server can replace it: Postgres.named(\"db\"), in dev.cascade.models.postgres.");
  }
}
