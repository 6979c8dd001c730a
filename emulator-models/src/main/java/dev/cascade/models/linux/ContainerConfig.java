package dev.cascade.models.linux;

import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import dev.cascade.models.program.Lifecycle;
import dev.cascade.scenario.Settings;
import io.soabase.recordbuilder.core.RecordBuilder;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The settings that only a program from an image has. */
@RecordBuilder
public record ContainerConfig(
    @JsonPropertyDescription("Replaces the image's entrypoint, and drops its command.")
        @Nullable List<String> entrypoint,
    @JsonPropertyDescription(
            "Name or number, and any group after a colon. If absent, that of the image.")
        @Nullable String user,
    @JsonPropertyDescription("Further groups, by name or number.") List<String> groups,
    @JsonPropertyDescription("Absolute working folder. If absent, that of the image.")
        @Nullable String folder,
    @JsonPropertyDescription(
            "Name that the program is told as its own. If absent, that of its host.")
        @Nullable String hostname,
    @JsonPropertyDescription("Further names that stand for the entry's hosts.")
        List<String> aliases,
    @JsonPropertyDescription("Volumes, real folders and folders in memory.") List<Mount> mounts,
    @JsonPropertyDescription("Whether each change outside the mounts fails with EROFS.")
        @JsonProperty(defaultValue = "false")
        boolean readOnly,
    @JsonPropertyDescription(
            "Whether an init stands above the program. Otherwise that is PID 1, and a signal without a handler does nothing.")
        @JsonProperty(defaultValue = "false")
        boolean init,
    @JsonPropertyDescription(
            "Replaces parts of the image's health check, which is the sign of readiness.")
        @Nullable HealthCheck healthCheck,
    @JsonPropertyDescription(
            "Docker's policy after an exit. If absent, an exit with an error is followed by a start after restartAfter.")
        Lifecycle.@Nullable Restart restart,
    @JsonPropertyDescription(
            "Whether it is ready only when it has exited with status 0, as a migration.")
        @JsonProperty(defaultValue = "false")
        boolean job,
    @JsonPropertyDescription("Entries of programs that must have started before its first start.")
        List<String> startsAfter,
    @JsonPropertyDescription(
            "Whether a run begins with the disk of an earlier start and stop, which is kept between commands.")
        @JsonProperty(defaultValue = "false")
        boolean keepsFirstStart,
    @JsonPropertyDescription("Whether {host}, {number} and {ip} stay as they are.")
        @JsonProperty(defaultValue = "false")
        boolean literal,
    @JsonPropertyDescription(
            "Command that builds the image, for a message. With it, the image is never pulled.")
        @Nullable String builtBy) {
  static final ContainerConfig DEFAULT = Settings.defaults(ContainerConfig.class);

  /** One mount. Without a volume or a source, it is a volume of its own. */
  public record Mount(
      @JsonPropertyDescription("Absolute path in the container.") String path,
      @JsonPropertyDescription(
              "Name of a volume. An empty one gets the image's files at this path.")
          @Nullable String volume,
      @JsonPropertyDescription("Real file or folder. Writes go to a copy on the emulated disk.")
          @Nullable String source,
      @JsonPropertyDescription("File or folder within the volume or source.")
          @Nullable String subPath,
      @JsonPropertyDescription("Whether it is a tmpfs, which is empty at each start.")
          @JsonProperty(defaultValue = "false")
          boolean inMemory,
      @JsonPropertyDescription(
              "Whether all hosts with this volume or source see one copy, on a disk of its own.")
          @JsonProperty(defaultValue = "false")
          boolean shared,
      @JsonPropertyDescription("Whether an empty volume stays empty.")
          @JsonProperty(defaultValue = "false")
          boolean noCopy,
      @JsonPropertyDescription("Whether each change fails with EROFS.")
          @JsonProperty(defaultValue = "false")
          boolean readOnly) {
    public Mount {
      if (!path.matches("/+[^/\0][^\0]*") || path.matches(".*/\\.\\.?(/.*)?")) {
        throw new IllegalArgumentException(
            "The path of a mount (%s) must lead below /, without dots. Maybe /data?"
                .formatted(path));
      } else if (path.matches("/+(dev|proc|sys)(/.*)?")) {
        throw new IllegalArgumentException(
            "Nothing can be mounted in /dev, /proc or /sys (%s). Maybe leave it out?"
                .formatted(path));
      } else if (Stream.of(volume != null, source != null, inMemory).filter(is -> is).count() > 1
          || ((shared || subPath != null) && volume == null && source == null)) {
        throw new IllegalArgumentException(
            "The mount (%s) can have one of volume, source and inMemory. Only the first two go with shared or subPath."
                .formatted(path));
      } else if (subPath != null && subPath.matches("(.*/)?\\.\\.?(/.*)?")) {
        throw new IllegalArgumentException("The subPath (%s) cannot have dots.".formatted(subPath));
      }
    }
  }

  /** A command that runs in the container until it succeeds once. */
  public record HealthCheck(
      @JsonPropertyDescription(
              "Program and arguments. If absent, those of the image; if empty, it has no check.")
          @Nullable List<String> command,
      @JsonPropertyDescription("Time before each check. If absent, that of the image, or 30 s.")
          @Nullable Duration interval,
      @JsonPropertyDescription(
              "Time after which a check fails. If absent, that of the image, or 30 s.")
          @Nullable Duration timeout,
      @JsonPropertyDescription(
              "Time from a start in which startInterval counts. If absent, that of the image.")
          @Nullable Duration startPeriod,
      @JsonPropertyDescription(
              "Time before each check in that period. If absent, that of the image, or 5 s.")
          @Nullable Duration startInterval,
      @JsonPropertyDescription(
              "Whether a missing command is an error, as when another program waits for the check.")
          @JsonProperty(defaultValue = "false")
          boolean required) {}

  public ContainerConfig {
    entrypoint = entrypoint == null ? null : List.copyOf(entrypoint);
    groups = List.copyOf(groups);
    aliases = List.copyOf(aliases);
    mounts = List.copyOf(mounts);
    startsAfter = List.copyOf(startsAfter);
    if (folder != null && !folder.startsWith("/")) {
      throw new IllegalArgumentException(
          "The folder (%s) must be an absolute path.".formatted(folder));
    } else if (mounts.stream().map(Mount::path).distinct().count() < mounts.size()) {
      throw new IllegalArgumentException("Two mounts have the same path. Maybe leave one out?");
    }
  }
}
