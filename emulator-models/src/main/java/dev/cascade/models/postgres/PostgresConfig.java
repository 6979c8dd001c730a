package dev.cascade.models.postgres;

import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import dev.cascade.models.program.Lifecycle;
import dev.cascade.models.program.ProgramConfig;
import dev.cascade.models.program.ReadyWhen;
import dev.cascade.node.DiskSpace;
import dev.cascade.node.Guess;
import io.soabase.recordbuilder.core.RecordBuilder;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** The settings of a real PostgreSQL. */
@RecordBuilder
public record PostgresConfig(
    @JsonPropertyDescription(
            "Scripts for psql, such as the output of pg_dump, that run before the first start.")
        List<Script> schema,
    @JsonPropertyDescription(
            "Name of the database. If absent, that of the entry, deployment or sidecar.")
        @Nullable String database,
    @JsonPropertyDescription("Superuser that owns the database and runs the scripts.")
        @JsonProperty(defaultValue = "postgres")
        String owner,
    @JsonPropertyDescription("Superusers beside postgres. They exist before the scripts run.")
        List<String> roles,
    @JsonPropertyDescription("Installed extensions that the database has before the scripts run.")
        List<String> extensions,
    @JsonPropertyDescription("Settings of PostgreSQL, which the server gets as arguments.")
        Map<String, String> settings,
    @JsonPropertyDescription(
            "Whether a commit waits for the standby that a failover would promote. It needs two replicas or more.")
        @JsonProperty(defaultValue = "false")
        boolean synchronous,
    @JsonPropertyDescription(
            "Folder that has bin/postgres. If absent, the one in the variable CASCADE_POSTGRES, on the PATH, or the newest of the system.")
        @Nullable String installedIn,
    @JsonPropertyDescription(
            "Absolute folder from which relative paths start. If absent, that of the scenario's file.")
        @Nullable String relativeTo,
    @JsonPropertyDescription(DiskSpace.DESCRIPTION) @Nullable DiskSpace diskSpace,
    @JsonPropertyDescription(
            "Time from an exit with an error, or in a rolling restart, until the next start.")
        @Guess("the start of a container")
        @JsonProperty(defaultValue = "5s")
        Duration restartAfter)
    implements ProgramConfig {
  private static final ReadyWhen READY =
      new ReadyWhen(null, "database system is ready to accept", true);

  /** The default of Kubernetes. */
  private static final Duration GRACE = Duration.ofSeconds(30);

  /** A script of SQL. */
  public record Script(
      @JsonPropertyDescription("File of the script. With sql, only its name in errors.")
          @Nullable String file,
      @JsonPropertyDescription("Text of the script. If absent, that of the file.")
          @Nullable String sql) {
    public Script {
      if (file == null && sql == null) {
        throw new IllegalArgumentException("A script needs a file or its sql.");
      }
    }
  }

  public PostgresConfig {
    schema = List.copyOf(schema);
    roles = List.copyOf(roles);
    extensions = List.copyOf(extensions);
    settings = Collections.unmodifiableMap(new TreeMap<>(settings));
    if ((database != null && database.isBlank()) || owner.isBlank()) {
      throw new IllegalArgumentException(
          "The database or its owner has an empty name. Maybe leave it out?");
    }
    if (restartAfter.toNanos() <= 0) {
      throw new IllegalArgumentException("The restartAfter must be longer than zero.");
    }
  }

  @Override
  public Lifecycle lifecycle() {
    return new Lifecycle(READY, null, restartAfter, GRACE, List.of(), false);
  }

  @Nullable String installation() {
    return installedIn == null ? null : resolve(installedIn).toString();
  }

  Path resolve(String path) {
    return Path.of(Objects.requireNonNullElse(relativeTo, "")).resolve(path);
  }
}
