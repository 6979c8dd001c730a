package dev.cascade.os.fs;

import dev.cascade.os.Errno;
import dev.cascade.os.fs.Inode.Folder;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The emptyDir volumes of a pod: a file system that its containers share, and that outlasts them.
 * Their kernels are apart, so only one of them can lock or map a file, or use a socket or a pipe.
 */
public final class EmptyDirs {
  /** Keeps the numbers of its files apart from those of a container's own. */
  private static final long FIRST_NUMBER = 1L << 30;

  final Volume volume = new Volume(HostDisk.START_NANOS, 1, FIRST_NUMBER);

  /** The containers that have put their files into it. */
  final Set<String> started = new LinkedHashSet<>();

  /** The growth that each container has caused, which counts as its use of the disk. */
  private final Map<String, Long> charges = new LinkedHashMap<>();

  private long chargedBytes;
  private @Nullable MountTable caller;

  /** Gives its folders the paths that a container knows them by. */
  void enter(MountTable table) {
    if (!table.equals(caller)) {
      if (caller != null) {
        charge(caller.container);
        caller.detach();
      }
      caller = table;
      table.attach();
    }
  }

  /** Returns the space that a container's calls have taken so far. */
  long bytesOf(String container) {
    if (caller != null) {
      charge(caller.container);
    }
    return Math.clamp(charges.getOrDefault(container, 0L), 0, chargedBytes);
  }

  private void charge(String container) {
    charges.merge(container, volume.usedBytes() - chargedBytes, Long::sum);
    chargedBytes = volume.usedBytes();
  }

  /** Returns a volume or its subPath, and makes the missing folders as a kubelet does. */
  Inode find(String path, int user) {
    Inode node = volume.root;
    for (String name : FileTree.namesIn(path)) {
      if (!(node instanceof Folder folder)) {
        throw Errno.ENOTDIR.failure();
      } else if (!folder.entries.containsKey(name)) {
        Folder made = new Folder(volume, 0777); // pkg/volume/emptydir/empty_dir.go
        made.giveTo(user);
        volume.withoutCharge(() -> folder.put(name, made, volume));
      }
      node = Objects.requireNonNull(folder.entries.get(name));
    }
    return node;
  }
}
