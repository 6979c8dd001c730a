package dev.cascade.os.fs;

import dev.cascade.engine.host.FileTable.LostWrites;
import dev.cascade.engine.host.HostFiles;
import dev.cascade.os.Errno;
import dev.cascade.os.fs.ContainerMounts.Mount;
import dev.cascade.os.fs.Inode.Folder;
import dev.cascade.random.RandomStream;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The emptyDir volumes of a pod: a file system that its containers share, and that outlasts them
 * and a reboot of their node. Their kernels are apart, so only one of them can lock or map a file,
 * or use a socket or a pipe.
 */
public final class EmptyDirs implements HostFiles.Shared {
  /** Keeps the numbers of its files apart from those of a container's own. */
  private static final long FIRST_NUMBER = 1L << 30;

  final Volume volume = new Volume(HostDisk.START_NANOS, 1, FIRST_NUMBER);

  /** The containers that have put their files into each volume. */
  private final Map<String, Set<String>> fillers = new LinkedHashMap<>();

  /** The volumes with the medium Memory. */
  private final Set<String> inMemory = new LinkedHashSet<>();

  /** The growth that each container has caused, which counts as its use of the disk. */
  private final Map<String, Long> charges = new LinkedHashMap<>();

  private long chargedBytes;
  private @Nullable MountTable caller;

  /** Notes a container's mounts, and returns those of the volumes that it has yet to fill. */
  List<Mount> add(String container, List<Mount> mounts) {
    List<Mount> unfilled =
        mounts.stream()
            .filter(mount -> mount.emptyDir() != null && !fillersOf(mount).contains(container))
            .toList();
    unfilled.forEach(mount -> fillersOf(mount).add(container));
    unfilled.stream().filter(Mount::isInMemory).map(EmptyDirs::nameOf).forEach(inMemory::add);
    return unfilled;
  }

  private Set<String> fillersOf(Mount mount) {
    return fillers.computeIfAbsent(nameOf(mount), any -> new LinkedHashSet<>());
  }

  private static String nameOf(Mount mount) {
    return FileTree.namesIn(Objects.requireNonNull(mount.emptyDir())).getFirst();
  }

  @Override
  public void sync() {
    volume.sync();
  }

  @Override
  public void slow(long latencyNanos, long nowNanos) {
    volume.slow(latencyNanos, nowNanos);
  }

  @Override
  public List<LostWrites> crash(RandomStream random, long nowNanos) {
    return volume.crash(random, nowNanos);
  }

  @Override
  public void reboot() {
    for (String name : inMemory) {
      fillers.remove(name);
      volume.root.removeAll(name);
    }
  }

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
