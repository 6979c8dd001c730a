import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;

/** Validates its connection with a timeout of two seconds, as a pool does before each use. */
public class Client {
  /** With these, a login, a validation and its cancel take at most 8 s together. */
  private static final String TIMEOUTS = "&loginTimeout=2&cancelSignalTimeout=2";

  private static Connection connection;

  public static void main(String[] arguments) {
    Requests.start(
        1,
        2000,
        () -> {
          if (connection == null) {
            connection = DriverManager.getConnection(arguments[0] + TIMEOUTS);
          }
          if (!connection.isValid(2)) {
            connection = null;
            throw new SQLException("The connection is not valid.");
          }
        });
  }
}
