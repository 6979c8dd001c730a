package dev.cascade.models.jvm.sql;

import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Creates the database and runs the user's scripts. */
public final class SqlSetUp {
  private SqlSetUp() {}

  /** Takes the database's path, and then the name and the URL-encoded text of each script. */
  public static void run(String[] arguments) throws SQLException {
    Database database = new Database(Path.of(arguments[0]));
    try (Connection connection = database.store.connect("");
        Statement statement = connection.createStatement()) {
      createCatalog(statement);
    }
    try (Session session = new Session(database)) {
      for (int i = 1; i < arguments.length; i += 2) {
        for (Sql sql :
            database.rewrites.parse(URLDecoder.decode(arguments[i + 1], StandardCharsets.UTF_8))) {
          execute(session, arguments[i], sql);
        }
      }
    }
    database.store.close();
  }

  private static void createCatalog(Statement statement) throws SQLException {
    statement.execute(
        "create schema compat; create table compat.types (name varchar primary key, id int)");
    statement.execute(
        Stream.of(PgType.values())
            .flatMap(type -> type.names.stream().map(name -> "('" + name + "'," + type.oid + ")"))
            .collect(Collectors.joining(",", "insert into compat.types values ", "")));
    statement.execute(
        Stream.of(PgType.values())
            .map(type -> "('" + type.name().toLowerCase(Locale.ROOT) + "'," + type.oid + ")")
            .collect(
                Collectors.joining(
                    ",",
                    "create table compat.type_names (typname varchar, oid int) as values ",
                    "")));
    for (String name :
        Stream.of(Functions.class.getMethods())
            .filter(method -> Modifier.isStatic(method.getModifiers()))
            .map(Method::getName)
            .sorted()
            .toList()) {
      statement.execute(
          "create alias compat.%s for '%s.%s'"
              .formatted(name.replaceAll("[A-Z]", "_$0"), Functions.class.getName(), name));
    }
    statement.execute(Rewrites.resource("catalog.sql"));
  }

  private static void execute(Session session, String script, Sql sql) {
    try {
      var unused = session.execute(sql, List.of());
      session.sync();
    } catch (SQLException | UnsupportedSqlException wrong) {
      throw new UnsupportedSqlException(
          "The statement in line %d of %s failed. %s\n%s"
              .formatted(sql.line(), script, wrong.getMessage(), sql.source()));
    }
  }
}
