package dev.cascade.models.postgres;

import dev.cascade.models.linux.LinuxProgram;
import dev.cascade.models.program.Lists;
import dev.cascade.models.program.SqlScripts;
import dev.cascade.node.DiskSpace;
import dev.cascade.node.Size;
import dev.cascade.scenario.Settings;
import dev.cascade.scenario.TopologyEntry;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * The real PostgreSQL on the host {@code <name>-1}, with a database of that name, and perhaps with
 * standbys. Each role can log in with any password; the first is {@code postgres}. It needs Linux
 * on x86-64. Immutable.
 *
 * <pre>{@code
 * Postgres db = Postgres.named("db").schema("schema.sql");
 * JvmProgram shop = JvmProgram.of("shop", 2).property("spring.datasource.url", db.postgresUrl());
 * }</pre>
 */
public final class Postgres {
  static final int PORT = 5432;

  private final String name;
  private final PostgresConfig config;
  private final int hosts;
  private final List<String> scripts;
  private final @Nullable Consumer<String> lines;

  private Postgres(
      String name,
      PostgresConfig config,
      int hosts,
      List<String> scripts,
      @Nullable Consumer<String> lines) {
    this.lines = lines;
    this.scripts = scripts;
    this.name = name;
    this.config = config;
    this.hosts = hosts;
  }

  /** An empty database. */
  public static Postgres named(String name) {
    return new Postgres(name, Settings.defaults(PostgresConfig.class), 1, List.of(), null);
  }

  /**
   * Whether this machine has a PostgreSQL and can run it, for JUnit's
   * {@code @EnabledIf("dev.cascade.models.postgres.Postgres#isAvailable")}.
   *
   * @throws IllegalArgumentException if {@code CASCADE_POSTGRES} names a folder without one
   */
  public static boolean isAvailable() {
    return Cluster.FINDER.isAvailable();
  }

  /**
   * Adds a script for psql, a resource or else a file, that runs before the first start. {@link
   * #entry} reads it, so a story may keep this object in a static field.
   */
  public Postgres schema(String script) {
    return new Postgres(name, config, hosts, Lists.plus(scripts, List.of(script)), lines);
  }

  /** Adds a superuser, before the scripts run. */
  public Postgres role(String role) {
    return with(copy().roles(Lists.plus(config.roles(), List.of(role))));
  }

  /** Adds an installed extension to the database, before the scripts run. */
  public Postgres extension(String extension) {
    return with(copy().extensions(Lists.plus(config.extensions(), List.of(extension))));
  }

  /** Changes a setting of PostgreSQL; the server gets it as an argument. */
  public Postgres setting(String key, String value) {
    Map<String, String> all = new TreeMap<>(config.settings());
    all.put(key, Objects.requireNonNull(value, key));
    return with(copy().settings(all));
  }

  /** Adds up to four standbys, on the hosts from {@code <name>-2} on. */
  public Postgres standbys(int count) {
    if (count < 0) {
      throw new IllegalArgumentException(
          "The number of standbys (%d) is negative.".formatted(count));
    }
    return new Postgres(name, config, count + 1, scripts, lines);
  }

  /** Lets each commit wait for the standby that a failover would promote. */
  public Postgres synchronous() {
    return with(copy().synchronous(true));
  }

  /** Uses the PostgreSQL in a folder that has {@code bin/postgres}. */
  public Postgres installedIn(String folder) {
    return with(copy().installedIn(folder));
  }

  /** Limits the space that the files may take beyond those of the first start. */
  public Postgres diskSpace(Size size) {
    return with(copy().diskSpace(new DiskSpace(size, new Size(0))));
  }

  /** See {@link LinuxProgram#logging}. */
  public Postgres logging(Consumer<String> consumer) {
    return new Postgres(name, config, hosts, scripts, consumer);
  }

  /**
   * Returns the primary's URL for PostgreSQL's driver. Further settings follow after an {@code &}.
   */
  public String postgresUrl() {
    return "jdbc:postgresql://%s:%d/%s?sslmode=disable".formatted(name, PORT, name);
  }

  /**
   * Returns an entry for {@code ScenarioBuilder.entry}, spread over these zones.
   *
   * @throws IllegalArgumentException if a script is missing, or neither UTF-8 nor UTF-16
   */
  public TopologyEntry<PostgresConfig> entry(String... zones) {
    PostgresModel model =
        lines == null ? new PostgresModel() : new PostgresModel("postgres-" + name, lines);
    return new TopologyEntry<>(name, model, withScripts(), hosts, List.of(zones), new TreeMap<>());
  }

  private PostgresConfig withScripts() {
    return copy()
        .schema(
            scripts.stream()
                .map(one -> new PostgresConfig.Script(one, SqlScripts.read(one)))
                .toList())
        .build();
  }

  private PostgresConfigCopy copy() {
    return PostgresConfigCopy.of(config);
  }

  private Postgres with(PostgresConfigCopy changed) {
    return new Postgres(name, changed.build(), hosts, scripts, lines);
  }
}
