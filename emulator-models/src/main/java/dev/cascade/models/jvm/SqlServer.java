package dev.cascade.models.jvm;

import dev.cascade.models.program.SqlScripts;
import dev.cascade.scenario.TopologyEntry;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.stream.Stream;

/**
 * A database on the host {@code <name>-1}: the test's own H2, for PostgreSQL's JDBC driver or H2's.
 * A confirmed commit survives each crash. It accepts any user and password. Immutable.
 *
 * <pre>{@code
 * SqlServer db = SqlServer.named("db").schema("schema.sql");
 * JvmProgram shop = JvmProgram.of("shop", 2).property("spring.datasource.url", db.postgresUrl());
 * }</pre>
 */
public final class SqlServer {
  private static final int POSTGRES_PORT = 5432;

  /** H2's default, 9092, is also Kafka's. */
  private static final int H2_PORT = 9123;

  private static final String PATH = "/data/db";

  private final String name;
  private final List<String> setUp;

  private SqlServer(String name, List<String> setUp) {
    this.name = name;
    this.setUp = setUp;
  }

  /** An empty database. */
  public static SqlServer named(String name) {
    return new SqlServer(name, List.of(SqlProgram.SET_UP, PATH));
  }

  /**
   * Adds a script, a resource or else a file, that runs once before the first start.
   *
   * @throws IllegalArgumentException if it is missing, or neither UTF-8 nor UTF-16
   */
  public SqlServer schema(String script) {
    // The encoding keeps a {host} in the script as it is.
    String text = URLEncoder.encode(SqlScripts.read(script), StandardCharsets.UTF_8);
    return new SqlServer(name, Stream.concat(setUp.stream(), Stream.of(script, text)).toList());
  }

  /** Returns the URL for PostgreSQL's driver. Further settings follow after an {@code &}. */
  public String postgresUrl() {
    return "jdbc:postgresql://" + name + "-1:" + POSTGRES_PORT + "/db?binaryTransfer=false";
  }

  /** Returns the URL for H2's driver, whose transactions follow H2's own rules. */
  public String h2Url() {
    return "jdbc:h2:tcp://" + name + "-1:" + H2_PORT + "/" + PATH + ";AUTHREALM=any";
  }

  /** Returns the program, to change its jars or other settings. */
  public JvmProgram program() {
    return Recipes.server(name, 1, POSTGRES_PORT)
        .setUp(SqlProgram.class, setUp.toArray(String[]::new))
        .main(
            SqlProgram.class,
            SqlProgram.SERVE,
            PATH,
            "0.0.0.0",
            String.valueOf(POSTGRES_PORT),
            String.valueOf(H2_PORT));
  }

  /** Returns an entry for {@code ScenarioBuilder.entry}. */
  public TopologyEntry<JvmConfig> entry() {
    return program().entry();
  }
}
