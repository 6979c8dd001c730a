package dev.cascade.models.program;

import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import dev.cascade.node.Size;
import dev.cascade.os.fs.ContainerMounts;
import java.util.Collections;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** A volume in the container of a real program. No API. */
public record MountConfig(
    @JsonPropertyDescription("Absolute path of the folder or file in the container.") String path,
    @JsonPropertyDescription(
            "Name of an emptyDir, and any subPath after a slash. The pod's containers share it, and it outlasts their restarts. If absent, the mount has the program's files at this path.")
        @Nullable String emptyDir,
    @JsonProperty(defaultValue = "false")
        @JsonPropertyDescription(
            "Whether that emptyDir is a tmpfs, as with medium: Memory. It does not use the disk, and a reboot of the node empties it.")
        boolean inMemory,
    @JsonPropertyDescription(
            "Size of that emptyDir; none if absent. Beyond it, a write to a tmpfs fails with ENOSPC, and one to the disk refuses the run.")
        @Nullable Size sizeLimit,
    @JsonPropertyDescription(
            "Group of the volume, of new files in it, and a further one of the program; none if absent.")
        @Nullable Integer fsGroup,
    @JsonProperty(defaultValue = "false")
        @JsonPropertyDescription("Whether each change fails with EROFS, as in a ConfigMap.")
        boolean readOnly,
    @JsonPropertyDescription(
            "Rights of the program's files in octal, by their absolute paths, as {/bin/start: \"755\"}. Others have 644.")
        Map<String, String> modes,
    @JsonProperty(defaultValue = "owner")
        @JsonPropertyDescription(
            "Part of those modes, or of the emptyDir's, that applies to the program. With group or others, those files or the emptyDir belong to root.")
        ContainerMounts.Rights rights) {
  public MountConfig {
    modes = Collections.unmodifiableMap(new TreeMap<>(modes));
    if (!path.matches("/+[^/].*") || hasDots(path)) {
      throw new IllegalArgumentException(
          "The path of a mount (%s) must lead below /, without dots. Maybe /cache?"
              .formatted(path));
    }
    if (emptyDir != null && (!emptyDir.matches("[^/].*") || hasDots(emptyDir))) {
      throw new IllegalArgumentException(
          "The emptyDir (%s) must be a name, and any subPath without dots. Maybe cache, or cache/logs?"
              .formatted(emptyDir));
    }
    if (inMemory && emptyDir == null) {
      throw new IllegalArgumentException(
          "Only an emptyDir can be inMemory. Maybe give the mount (%s) one?".formatted(path));
    }
    if (sizeLimit != null && (emptyDir == null || sizeLimit.bytes() == 0)) {
      throw new IllegalArgumentException(
          "The sizeLimit of the mount (%s) needs an emptyDir, and must be above 0. Maybe leave it out?"
              .formatted(path));
    }
    if (fsGroup != null && fsGroup < 0) {
      throw new IllegalArgumentException("The fsGroup (%d) cannot be negative.".formatted(fsGroup));
    }
    for (String mode : modes.values()) {
      if (!mode.matches("0?[0-7]{1,3}")) {
        throw new IllegalArgumentException(
            "The mode (%s) must be an octal number up to 777. Maybe \"755\"?".formatted(mode));
      }
    }
  }

  private static boolean hasDots(String path) {
    return path.matches("(.*/)?\\.\\.?(/.*)?");
  }

  ContainerMounts.Mount forFiles(Placeholders ofPod) {
    Map<String, Integer> numbers = new TreeMap<>();
    modes.forEach((file, mode) -> numbers.put(file, Integer.parseInt(mode, 8)));
    Long bytes = sizeLimit == null ? null : sizeLimit.bytes();
    String name = emptyDir == null ? null : ofPod.fill(emptyDir);
    return new ContainerMounts.Mount(
        path, name, inMemory, bytes, fsGroup, readOnly, numbers, rights);
  }
}
