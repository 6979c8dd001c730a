package dev.cascade.models.linux;

import dev.cascade.models.program.ReadyWhen;
import dev.cascade.models.program.SqlScripts;
import dev.cascade.scenario.TopologyEntry;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The installed MySQL or MariaDB on the host {@code <name>-1}, with a database of that name. The
 * user {@code root} has no password. It needs Linux on x86-64. Immutable.
 *
 * <pre>{@code
 * MySql db = MySql.named("db").schema("schema.sql");
 * JvmProgram shop = JvmProgram.of("shop", 2).property("spring.datasource.url", db.mysqlUrl());
 * }</pre>
 */
public final class MySql {
  private static final ServerFinder FINDER =
      ServerFinder.of(
          "CASCADE_MYSQL",
          "sudo apt-get install mariadb-server\nFor MySQL: micromamba create -p ~/mysql -c conda-forge mysql-server mysql-client; export CASCADE_MYSQL=~/mysql",
          Product.MYSQL.server,
          Product.MARIADB.server);
  private static final int PORT = 3306;
  private static final String OPTIONS = "--defaults-file=/etc/my.cnf";

  /**
   * These save memory, threads and calls, and none decides what a crash loses. There is no Unix
   * socket, as MySQL does not start if a crash has left its lock file empty.
   */
  private static final String SETTINGS =
      """
      [mysqld]
      datadir=/data/mysql
      socket=
      skip_name_resolve=ON
      performance_schema=OFF
      innodb_buffer_pool_size=32M
      innodb_log_buffer_size=4M
      innodb_purge_threads=1
      innodb_use_native_aio=OFF
      innodb_flush_method=fsync
      """;

  /**
   * Only the set-up can reach its server. MariaDB prints a page of advice after an error. The time
   * zones are those that the official images load. The initialization takes them, so that the next
   * server can have one as its default. Their entry points also make a database and a user from
   * variables, and run the scripts of that folder. Errors of those could quote a Secret.
   */
  private static final String SET_UP =
      """
      { echo 'use mysql;'; %s /usr/share/zoneinfo; } >/tmp/set-up/zones 2>/tmp/set-up/log && grep -q UTC /tmp/set-up/zones ||
        { cat /tmp/set-up/log; echo 'The time zones cannot be read. Maybe run: sudo apt-get install tzdata'; exit 1; }
      { %s; } >/tmp/set-up/log 2>&1 || { grep -m 8 ERROR /tmp/set-up/log || cat /tmp/set-up/log; exit 1; }
      %s %s --skip-networking --socket=/tmp/set-up/socket &
      until [ -S /tmp/set-up/socket ]; do kill -0 $!; sleep 1; done
      sql() { %s --no-defaults -uroot -S /tmp/set-up/socket --default-character-set=utf8mb4 "$@"; }
      sql </tmp/set-up/database
      named=${MARIADB_DATABASE:-${MYSQL_DATABASE-}} user=${MARIADB_USER:-${MYSQL_USER-}} password=${MARIADB_PASSWORD:-${MYSQL_PASSWORD-}}
      quoted() { printf %%s "$2" | sed "s/$1/&&/g"; }
      { echo "set sql_mode=NO_BACKSLASH_ESCAPES;"
        database=\\`$(quoted \\` "$named")\\` account="'$(quoted "'" "$user")'@'%%'"
        [ -z "$named" ] || printf 'create database if not exists %%s;\\n' "$database"
        [ -z "$user" ] || [ -z "$password" ] || {
          printf "create user %%s identified by '%%s';\\n" "$account" "$(quoted "'" "$password")"
          [ -z "$named" ] || printf 'grant all on %%s.* to %%s;\\n' "$database" "$account"; }
      } | sql 2>/dev/null || { echo 'The database or the user that its variables name cannot be made. Maybe MYSQL_USER is root?'; exit 1; }
      script() { base64 -d /tmp/set-up/$1 | sql %s 2>/tmp/set-up/error || { cat /tmp/set-up/$1.name /tmp/set-up/error; exit 1; }; }
      for number in $(seq %d); do script $number; done
      [ -e /tmp/set-up/1 ] || for file in /docker-entrypoint-initdb.d/*; do case $file in
        *.sql) sql "${named:-%8$s}" <"$file" 2>/tmp/set-up/error || { echo "In $file:"; grep -o '^ERROR[^:]*' /tmp/set-up/error; exit 1; };;
        *.sh|*.sql.bz2|*.sql.gz|*.sql.xz|*.sql.zst) echo "Only .sql files run here, not $file. Maybe give MySql a schema, which replaces them?"; exit 1;;
      esac; done
      kill $!; wait $!; rm -r /tmp/set-up
      """;

  private enum Product {
    MARIADB(
        "mariadbd",
        "mariadb",
        "mariadb-tzinfo-to-sql",
        "mariadb-install-db %1$s --auth-root-authentication-method=normal --skip-test-db --skip-name-resolve"
            + " && mariadbd %1$s --bootstrap --skip-log-bin </tmp/set-up/zones",
        """
        innodb_log_file_size=32M
        aria_pagecache_buffer_size=4M
        key_buffer_size=1M
        character_set_server=utf8mb4
        """),
    MYSQL(
        "mysqld",
        "mysql",
        "mysql_tzinfo_to_sql",
        "mysqld %s --initialize-insecure --init-file=/tmp/set-up/zones",
        """
        innodb_redo_log_capacity=32M
        innodb_log_writer_threads=OFF
        innodb_read_io_threads=1
        innodb_write_io_threads=1
        mysqlx=OFF
        auto_generate_certs=OFF
        sha256_password_auto_generate_rsa_keys=OFF
        """);

    final String server;
    final String client;
    final String zoneReader;
    final String initialization;
    final String settings;

    Product(
        String server, String client, String zoneReader, String initialization, String settings) {
      this.server = server;
      this.client = client;
      this.zoneReader = zoneReader;
      this.initialization = initialization.formatted(OPTIONS + " --default-time-zone=SYSTEM");
      this.settings = settings;
    }

    /** MariaDB comes first, as it can have a link mysqld. */
    static Product in(Path folder) {
      return ServerFinder.has(folder, MARIADB.server) ? MARIADB : MYSQL;
    }
  }

  private final String name;
  private final List<String> schema;
  private final String settings;
  private final @Nullable String folder;

  private MySql(String name, List<String> schema, String settings, @Nullable String folder) {
    this.name = name;
    this.schema = schema;
    this.settings = settings;
    this.folder = folder;
  }

  /** An empty database. */
  public static MySql named(String name) {
    return new MySql(name, List.of(), "", null);
  }

  /**
   * Whether this machine has a MySQL or MariaDB and can run it, for JUnit's
   * {@code @EnabledIf("dev.cascade.models.linux.MySql#isAvailable")}.
   *
   * @throws IllegalArgumentException if {@code CASCADE_MYSQL} names a folder without one
   */
  public static boolean isAvailable() {
    return FINDER.isAvailable();
  }

  /**
   * Adds a script for the client mysql, a resource or else a file, that runs before the first
   * start. {@link #entry} reads it, so a story may keep this object in a static field.
   */
  public MySql schema(String script) {
    return new MySql(
        name, Stream.concat(schema.stream(), Stream.of(script)).toList(), settings, folder);
  }

  /** Adds a line to the server's my.cnf, which also holds while the scripts run. */
  public MySql setting(String key, String value) {
    if (!key.matches("[\\w.-]+")) {
      throw new IllegalArgumentException(
          "The setting (%s) must be a name alone. Maybe leave out a value or a space?"
              .formatted(key));
    }
    String escaped = value.replace("\\", "\\\\").replace("\"", "\\\"").replace("\n", "\\n");
    return new MySql(name, schema, settings + key + "=\"" + escaped + "\"\n", folder);
  }

  /** Uses the server in a folder whose bin or sbin has {@code mysqld} or {@code mariadbd}. */
  public MySql installedIn(String installation) {
    return new MySql(name, schema, settings, installation);
  }

  /** Returns the URL for Connector/J. Further settings follow after an {@code &}. */
  public String mysqlUrl() {
    return "jdbc:mysql://%s-1:%d/%s?sslMode=DISABLED&allowPublicKeyRetrieval=true"
        .formatted(name, PORT, name);
  }

  /**
   * Returns the server as a program, for further settings such as its disk.
   *
   * @throws IllegalArgumentException if none is installed, or a script cannot be read
   */
  public LinuxProgram program() {
    Path installation = FINDER.require(folder);
    Product product = Product.in(installation);
    LinuxProgram program =
        LinuxProgram.of(name, 1)
            .software(installation.toString())
            .file("/etc/my.cnf", SETTINGS + product.settings + settings)
            .file(
                "/tmp/set-up/database",
                "create database `%s`; create user root@'%%'; grant all on *.* to root@'%%' with grant option;"
                    .formatted(name))
            .setUp(
                SET_UP.formatted(
                    product.zoneReader,
                    product.initialization,
                    product.server,
                    OPTIONS,
                    product.client,
                    "'" + name + "'",
                    schema.size(),
                    name))
            .command(product.server, OPTIONS)
            .waitingFor(new ReadyWhen(PORT, null, true));
    for (int i = 0; i < schema.size(); i++) {
      program =
          program
              .encodedFile("/tmp/set-up/" + (i + 1), SqlScripts.read(schema.get(i)))
              .file("/tmp/set-up/" + (i + 1) + ".name", "In " + schema.get(i) + ":\n");
    }
    return program;
  }

  /**
   * Returns an entry for {@code ScenarioBuilder.entry}, in a zone if one is named.
   *
   * @throws IllegalArgumentException if a script is missing, or neither UTF-8 nor UTF-16
   */
  public TopologyEntry<LinuxConfig> entry(String... zones) {
    return program().entry(zones);
  }
}
