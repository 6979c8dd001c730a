import java.math.BigDecimal;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.*;
import java.time.*;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.UUID;
import java.util.concurrent.*;

/** Takes a URL and dialogue.txt, and prints each answer that differs. */
public class Dialogue {
  public static void main(String[] arguments) throws Exception {
    Map<Character, Connection> sessions = new TreeMap<>();
    Map<Character, Future<String>> answers = new TreeMap<>();
    ExecutorService threads = Executors.newCachedThreadPool();
    int wrong = 0;
    for (String line : Files.readAllLines(Path.of(arguments[1]))) {
      if (line.isEmpty() || line.startsWith("#")) {
        continue;
      }
      char name = line.charAt(0);
      String[] sides = line.substring(3).split(" => ");
      if (sides[0].startsWith("@connect ")) {
        sessions.put(name, DriverManager.getConnection(sides[0].split(" ", 2)[1]));
        continue;
      }
      if (!sessions.containsKey(name) || sessions.get(name).isClosed()) {
        sessions.put(name, DriverManager.getConnection(arguments[0]));
      }
      Connection session = sessions.get(name);
      if (!sides[0].equals("...")) {
        answers.put(name, threads.submit(() -> answer(session, sides[0])));
      }
      String answer;
      try {
        answer = answers.get(name).get(line.endsWith("waits") ? 300 : 20_000, TimeUnit.MILLISECONDS);
      } catch (TimeoutException waiting) {
        answer = "waits";
      }
      if (sides.length > 1 ? !answer.equals(sides[1]) : answer.matches("error.*|waits")) {
        System.out.println(line + " gave " + answer);
        wrong++;
      }
    }
    System.out.println(wrong + " answers differ");
    System.exit(0);
  }

  static String answer(Connection session, String sql) throws InterruptedException {
    try (Statement statement = session.createStatement()) {
      String[] words = sql.split(" ", 2);
      switch (words[0]) {
        case "@drop" -> ((org.postgresql.jdbc.PgConnection) session).getQueryExecutor().abort();
        case "@sleep" -> Thread.sleep(3000);
        case "@lob" -> {
          session.setAutoCommit(false);
          ((org.postgresql.PGConnection) session).getLargeObjectAPI().createLO();
        }
        case "@first" -> {
          statement.setMaxRows(1);
          statement.execute(words[1]);
        }
        case "@impatient" -> {
          statement.setQueryTimeout(1);
          statement.execute(words[1]);
        }
        default -> {
          return switch (words[0]) {
            case "@status" -> "" + ((org.postgresql.jdbc.PgConnection) session).getTransactionState();
            case "@driver" -> session.getMetaData().getDriverVersion();
            case "@type" -> typeOf(session.getMetaData(), words[1]);
            case "@catalog" -> catalog(session.getMetaData(), words[1]);
            case "@batch" -> batch(session, words[1]);
            case "@types" -> types(session, words.length > 1 ? words[1] : "");
            case "@violated" -> violated(statement, words[1]);
            default -> statement.execute(sql) ? rows(statement.getResultSet()) : "" + statement.getUpdateCount();
          };
        }
      }
      return "";
    } catch (SQLException error) {
      return "error " + error.getSQLState();
    }
  }

  /** Asks for a table as Hibernate and Liquibase do; each version of the driver has its own queries. */
  static String catalog(DatabaseMetaData catalog, String table) throws SQLException {
    return cells(catalog.getTables(null, "public", table, new String[] {"TABLE"}), "TABLE_NAME")
        + cells(catalog.getColumns(null, "public", table, "%"), "TYPE_NAME")
        + cells(catalog.getPrimaryKeys(null, "public", table), "COLUMN_NAME")
        + cells(catalog.getIndexInfo(null, "public", table, false, true), "COLUMN_NAME")
        + cells(catalog.getImportedKeys(null, "public", table), "PKTABLE_NAME");
  }

  /** Returns the constraint that a statement violates, read from the message as Hibernate does. */
  static String violated(Statement statement, String sql) {
    try {
      statement.execute(sql);
      return "none";
    } catch (SQLException error) {
      return error.getMessage().replaceFirst("(?s).*? constraint \"(.*?)\".*", "$1");
    }
  }

  static String cells(ResultSet found, String column) throws SQLException {
    List<String> cells = new ArrayList<>();
    while (found.next()) {
      cells.add(found.getString(column));
    }
    return cells.toString();
  }

  static String batch(Connection session, String ids) throws SQLException {
    PreparedStatement insert = session.prepareStatement("insert into t values (?, 0)", new String[] {"id"});
    for (String id : ids.split(" ")) {
      insert.setInt(1, Integer.parseInt(id));
      insert.addBatch();
    }
    return Arrays.toString(insert.executeBatch()) + rows(insert.getGeneratedKeys());
  }

  /** Repeats its statements, since the driver prepares them on the server from the fifth time on. */
  static String types(Connection session, String onConflict) throws SQLException {
    Object[] values = {
      new UUID(1, 2), OffsetDateTime.parse("2020-01-02T03:04:05.123456Z"), new byte[] {0, 92, -1},
      new BigDecimal("-0.50"), "it's \\ $1 \u00e9;", true, 1.5, Date.valueOf("2020-01-02"),
      Timestamp.valueOf("2020-01-02 03:04:05.5"), LocalTime.of(1, 2, 3), Long.MIN_VALUE
    };
    PreparedStatement insert = session.prepareStatement("insert into typed values (?,?,?,?,?,?,?,?,?,?,?) " + onConflict + " returning *");
    for (int round = 0; round < 7; round++) {
      for (int i = 0; i < values.length; i++) {
        insert.setObject(i + 1, values[i]);
      }
      ResultSet row = insert.executeQuery();
      row.next();
      for (int i = 0; i < values.length; i++) {
        Object read = values[i] instanceof byte[] ? row.getObject(i + 1) : row.getObject(i + 1, values[i].getClass());
        if (!java.util.Objects.deepEquals(read, values[i])) {
          return read + " for " + values[i];
        }
      }
    }
    PreparedStatement count = session.prepareStatement("select count(*) from typed where e = any(?) and i <= ? limit ?");
    count.setArray(1, session.createArrayOf("text", new Object[] {"x\",", values[4], null}));
    count.setObject(2, values[8]);
    count.setInt(3, 1);
    return rows(count.executeQuery());
  }

  static String rows(ResultSet found) throws SQLException {
    List<String> rows = new ArrayList<>();
    while (found.next()) {
      List<String> row = new ArrayList<>();
      while (row.size() < found.getMetaData().getColumnCount()) {
        row.add(found.getString(row.size() + 1));
      }
      rows.add(String.join(" ", row));
    }
    return rows.toString();
  }

  private static String typeOf(DatabaseMetaData database, String name) throws SQLException {
    try (ResultSet types = database.getTypeInfo()) {
      while (types.next()) {
        if (types.getString("TYPE_NAME").equals(name)) {
          return types.getString("DATA_TYPE");
        }
      }
    }
    return "none";
  }
}
