package dev.cascade.models.postgres;

import dev.cascade.linux.DiskImages;
import dev.cascade.models.linux.HostCommands;
import dev.cascade.models.linux.LinuxProgram;
import dev.cascade.models.linux.ServerFinder;
import dev.cascade.models.program.SqlScripts;
import dev.cascade.os.fs.Volume;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The programs that make and serve the files of one entry, which PostgreSQL calls a cluster. */
record Cluster(String database, PostgresConfig config) {
  static final String SERVER = "postgres";

  /** The packages of Debian and of Red Hat put each major version into a folder of its own. */
  static final ServerFinder FINDER =
      new ServerFinder(
          "CASCADE_POSTGRES",
          List.of(SERVER),
          List.of("initdb", "pg_ctl", "psql", "pg_basebackup"),
          List.of("/usr/lib/postgresql/", "/usr/pgsql-"),
          "sudo apt-get install postgresql");

  private static final String FIRST_ROLE = "postgres";

  /** The user of a JVM program, as which its driver logs in unless it is given another. */
  private static final String DEFAULT_ROLE = "root";

  /** What pg_dump writes with --create, after which all goes to that database. */
  private static final Pattern DUMP_WITH_DATABASE =
      Pattern.compile("(?ms)\\A--\\R-- PostgreSQL database dump$.*?^CREATE DATABASE ");

  /**
   * The default max_wal_size, in place of 1 GB. It is a soft limit, so the tables get most of what
   * a host can hold. A smaller one costs more checkpoints.
   */
  private static final long LOG_BYTES = Volume.MEMORY_BYTES_MAX / 8;

  /**
   * After a crash, one syncfs replaces a sync of each of a thousand files. Computing takes no time,
   * so only the syncs of a segment slow a large write down. With segments of 16 MB, the log would
   * outrun each checkpoint.
   */
  private static final String INITIALIZE =
      """
      initdb --username=postgres --auth=trust --no-sync --wal-segsize=1
      printf '%%s\\n' 'host all all all trust' 'host replication all all trust' >> $PGDATA/pg_hba.conf
      printf '%%s\\n' "listen_addresses = '0.0.0.0'" "unix_socket_directories = '$PGHOST'" \\
        'recovery_init_sync_method = syncfs' 'max_wal_size = %dMB' >> $PGDATA/postgresql.conf
      """
          .formatted(LOG_BYTES >> 20);

  /**
   * Each script has its own session, as the output of pg_dump changes the search path. A run begins
   * with a new segment of the log, so that a small test meets no switch.
   */
  private static final String FILL =
      """
      cp $PGDATA/postgresql.conf /data/plain.conf
      cat /data/settings.conf >> $PGDATA/postgresql.conf
      pg_ctl start --silent --timeout=600 -o "-h '' -c fsync=off -c synchronous_standby_names= -c log_min_messages=log"
      run() { psql --quiet --no-psqlrc --set=ON_ERROR_STOP=1 --output=/dev/null --file="$1"; }
      run /data/create.sql
      export PGDATABASE=%s PGUSER=%s
      cd /data/schema
      for script in %s; do base64 -d $script.base64 > $script; run $script; rm $script; done
      echo 'select pg_switch_wal()' | run -
      pg_ctl stop --silent --timeout=600
      mv /data/plain.conf $PGDATA/postgresql.conf
      """;

  /**
   * A kill can leave a lock file empty, and PostgreSQL then refuses to start. That is no bug of the
   * service under test, so this removes them, as an operator would.
   */
  private static final String SERVE =
      "rm -f $PGDATA/postmaster.pid $PGHOST/.s.PGSQL.%d.lock; exec postgres \"$@\""
          .formatted(Postgres.PORT);

  Cluster {
    database = Objects.requireNonNullElse(config.database(), database);
  }

  /**
   * The set-up has two steps, so that all entries of one installation share the first, which takes
   * longest. All hosts share both, as a standby needs the files of its primary.
   */
  DiskImages.Recipe image() {
    DiskImages.Recipe first = on("", shell(":").setUp(INITIALIZE)).image();
    DiskImages.Recipe second = on(database + "-1", filling()).image();
    return new DiskImages.Recipe(first, second.files(), second.command());
  }

  private LinuxProgram filling() {
    LinuxProgram program = shell(":");
    Map<String, String> scripts = scripts();
    for (Map.Entry<String, String> script : scripts.entrySet()) {
      program = program.encodedFile("schema/" + script.getKey() + ".base64", script.getValue());
    }
    return program
        .file("settings.conf", settings())
        .file("create.sql", creation())
        .setUp(
            FILL.formatted(
                quoted(database), quoted(config.owner()), String.join(" ", scripts.keySet())));
  }

  /**
   * The server has its settings as arguments, so that a {@code configure} step changes them.
   *
   * @param before commands that run first
   * @param defaults settings that those of the user override
   */
  LinuxProgram server(String before, Map<String, String> defaults) {
    List<String> arguments = new ArrayList<>(List.of("-c", before + SERVE, "sh"));
    Stream.of(defaults, config.settings())
        .flatMap(settings -> settings.entrySet().stream())
        .forEach(one -> arguments.addAll(List.of("-c", one.getKey() + "=" + one.getValue())));
    return installed().command("/bin/sh", arguments.toArray(String[]::new));
  }

  LinuxProgram shell(String commands) {
    return installed().script(commands);
  }

  /** SIGINT is the fast shutdown, and the STOPSIGNAL of PostgreSQL's Docker image. */
  private LinuxProgram installed() {
    return LinuxProgram.of(database, 1)
        .software(FINDER.require(config.installation()).toString())
        .environment("PGDATA", "/data/pg")
        .environment("PGHOST", "/tmp")
        .environment("PGUSER", FIRST_ROLE)
        .stopSignal("SIGINT");
  }

  /**
   * Returns the commands of one of its programs on a host.
   *
   * @throws IllegalArgumentException if this command may not start the installation
   */
  static HostCommands on(String host, LinuxProgram program) {
    return HostCommands.ofServer(program, SERVER, host);
  }

  /** Returns the real path of the server's binary, under the same condition. */
  String binary() {
    return on("", shell(":")).locate(SERVER);
  }

  private static String quoted(String word) {
    return "'" + word.replace("'", "'\\''") + "'";
  }

  private String settings() {
    return config.settings().entrySet().stream()
        .map(
            one ->
                "%s = '%s'\n"
                    .formatted(
                        one.getKey(),
                        one.getValue()
                            .replace("\\", "\\\\")
                            .replace("'", "''")
                            .replace("\n", "\\n")))
        .collect(Collectors.joining());
  }

  private String creation() {
    return forEach(
            Stream.concat(Stream.of(DEFAULT_ROLE, config.owner()), config.roles().stream())
                .filter(role -> !role.equals(FIRST_ROLE)),
            "create role %s superuser login")
        + forEach(
            Stream.of(database).filter(name -> !name.equals(FIRST_ROLE)), "create database %s")
        + (config.owner().equals(FIRST_ROLE)
            ? ""
            : "alter database %s owner to %s;\n"
                .formatted(identifier(database), identifier(config.owner())));
  }

  private static String identifier(String name) {
    return '"' + name.replace("\"", "\"\"") + '"';
  }

  private static String forEach(Stream<String> names, String statement) {
    return names
        .distinct()
        .map(name -> statement.replace("%s", identifier(name)) + ";\n")
        .collect(Collectors.joining());
  }

  /**
   * Returns the texts in their order, by the names that psql shows in errors.
   *
   * @throws IllegalArgumentException if a file cannot be read, or would fill another database
   */
  Map<String, String> scripts() {
    Map<String, String> all = new LinkedHashMap<>();
    all.put(
        "extensions",
        forEach(config.extensions().stream(), "create extension if not exists %s cascade"));
    for (PostgresConfig.Script script : config.schema()) {
      String file = Objects.requireNonNullElse(script.file(), "sql");
      String name = file.replaceFirst("(?s).*[/\\\\:]", "").replaceAll("[^\\w.-]", "_");
      String text = script.sql() == null ? SqlScripts.read(config.resolve(file)) : script.sql();
      if (DUMP_WITH_DATABASE.matcher(text).lookingAt()) {
        throw new IllegalArgumentException(
            "The schema (%s) creates a database of its own. Maybe run pg_dump without --create?"
                .formatted(file));
      }
      all.put(all.size() + "-" + name, text);
    }
    return all;
  }
}
