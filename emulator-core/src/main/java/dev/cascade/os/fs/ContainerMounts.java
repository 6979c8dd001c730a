package dev.cascade.os.fs;

import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The volumes that one container of a pod mounts.
 *
 * @param container its name, which its restarts keep
 * @param memoryBytes the limit of its memory
 */
public record ContainerMounts(
    EmptyDirs shared, String container, long memoryBytes, List<Mount> mounts) {
  /**
   * One mount.
   *
   * @param emptyDir a volume's name, and any subPath after a slash; null for the container's own
   *     files at this path
   * @param limitBytes the sizeLimit of an emptyDir; null for none
   * @param modes the rights of the container's own files, by their paths
   * @param rights the part of those modes, or of an emptyDir's, that applies to the program
   */
  public record Mount(
      String path,
      @Nullable String emptyDir,
      boolean isInMemory,
      @Nullable Long limitBytes,
      @Nullable Integer fsGroup,
      boolean isReadOnly,
      Map<String, Integer> modes,
      Rights rights) {}

  /** The three parts of a file's mode, and root, who overrides them (CAP_DAC_OVERRIDE). */
  public enum Rights {
    ROOT(6),
    OWNER(6),
    GROUP(3),
    OTHERS(0);

    private final int shift;

    Rights(int shift) {
      this.shift = shift;
    }

    /** Whether the program may change the mode, the owner and the times. */
    boolean owns() {
      return this == ROOT || this == OWNER;
    }

    /** Returns its bits to read (4), write (2) and execute (1). */
    public int in(int mode) {
      if (this == ROOT) {
        return (mode & 0111) == 0 ? 6 : 7;
      }
      return (mode >> shift) & 7;
    }
  }

  /**
   * Mounts them over the files of a new container.
   *
   * @throws IllegalArgumentException if a path leads through a file, or mounts disagree
   */
  public void installOn(Volume own) {
    if (own.mountTable.isEmpty()) { // else a set-up has had them
      own.withoutCharge(() -> own.mountTable.install(this));
      own.sync();
    }
  }
}
