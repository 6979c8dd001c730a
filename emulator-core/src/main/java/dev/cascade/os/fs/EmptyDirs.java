package dev.cascade.os.fs;

import dev.cascade.engine.host.FileTable.LostWrites;
import dev.cascade.engine.host.HostFiles;
import dev.cascade.os.Errno;
import dev.cascade.os.fs.ContainerMounts.Mount;
import dev.cascade.os.fs.Inode.Folder;
import dev.cascade.random.RandomStream;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The emptyDir volumes of a pod: a file system that its containers share, and that outlasts them
 * and a reboot of their node. Their kernels are apart, so only one of them can lock or map a file,
 * or use a socket or a pipe. The volumes that hosts share are one too.
 */
public final class EmptyDirs implements HostFiles.Shared {
  /** Keeps the numbers of its files apart from those of a container's own. */
  private static final long FIRST_NUMBER = 1L << 30;

  final Volume volume = new Volume(HostDisk.START_NANOS, 1, FIRST_NUMBER);

  /**
   * One volume.
   *
   * @param first the mount that has made it
   * @param fillers the containers that have put their files into it
   * @param made the folders that the kubelet has made
   */
  private record EmptyDir(Mount first, Folder root, Set<String> fillers, List<Folder> made) {}

  /** The growth that each container has caused, which counts as its use. */
  private static final class Charges {
    private final Map<String, Long> byContainer = new LinkedHashMap<>();
    private long allBytes;

    void charge(String container, long usedBytes) {
      byContainer.merge(container, usedBytes - allBytes, Long::sum);
      allBytes = usedBytes;
    }

    long of(String container) {
      return Math.clamp(byContainer.getOrDefault(container, 0L), 0, allBytes);
    }
  }

  private final Map<String, EmptyDir> all = new LinkedHashMap<>();
  private final Charges disk = new Charges();
  private final Charges memory = new Charges();
  private @Nullable MountTable caller;

  /** The growth on the disk after which a volume there may have passed its sizeLimit. */
  private long roomBytes;

  private long checkedBytes;

  /** Returns one that begins with some files. */
  public static EmptyDirs over(LowerFile files) {
    EmptyDirs made = new EmptyDirs();
    ImageFiles.setRoot(made.volume, files);
    return made;
  }

  /** Nobody may use it afterwards. */
  public Image image() {
    sync();
    return new Image(volume);
  }

  /**
   * Makes a container's missing volumes, and returns the mounts of those that it has yet to fill.
   */
  List<Mount> add(String container, List<Mount> mounts) {
    List<Mount> unfilled =
        mounts.stream()
            .filter(mount -> mount.emptyDir() != null && !of(mount).fillers.contains(container))
            .toList();
    unfilled.forEach(mount -> of(mount).fillers.add(container));
    return unfilled;
  }

  private EmptyDir of(Mount mount) {
    EmptyDir found = all.computeIfAbsent(nameOf(mount), _ -> make(mount));
    if (found.first.isInMemory() != mount.isInMemory()
        || !Objects.equals(found.first.limitBytes(), mount.limitBytes())
        || !Objects.equals(found.first.fsGroup(), mount.fsGroup())) {
      throw new IllegalArgumentException(
          "The mounts of the emptyDir (%s) differ in inMemory, sizeLimit or fsGroup. Maybe give them all the same?"
              .formatted(nameOf(mount)));
    }
    return found;
  }

  /** Follows pkg/volume/emptydir/empty_dir.go, and changeFilePermission in volume_linux.go. */
  private EmptyDir make(Mount mount) {
    long sizeBytes = Objects.requireNonNullElse(mount.limitBytes(), Tmpfs.BYTES_MAX);
    Folder root =
        mount.isInMemory()
            ? new Tmpfs(volume, sizeBytes, mode -> new RegularFile(volume, mode)).root
            : new Folder(volume, 0777);
    roomBytes = 0;
    if (mount.fsGroup() != null) {
      root.joinGroup(mount.fsGroup());
    }
    volume.withoutCharge(() -> volume.root.put(nameOf(mount), root, volume));
    return new EmptyDir(mount, root, new LinkedHashSet<>(), new ArrayList<>(List.of(root)));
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
  public boolean hasMappedForStores() {
    return volume.hasMappedForStores();
  }

  @Override
  public void reboot() {
    for (EmptyDir one : List.copyOf(all.values())) {
      if (one.root.isInMemory()) {
        all.remove(nameOf(one.first));
        volume.root.removeAll(nameOf(one.first));
      }
    }
    memory.byContainer.clear();
    memory.allBytes = 0;
  }

  /** Gives its folders the paths and the owner that a container knows them by. */
  void enter(MountTable table) {
    if (!table.equals(caller)) {
      if (caller != null) {
        charge();
        caller.detach();
      }
      caller = table;
      table.attach();
      table.showOwners();
    }
  }

  Stream<Folder> foldersOfKubelet() {
    return all.values().stream().flatMap(one -> one.made.stream());
  }

  /** Returns the space on the disk that a container's calls have taken so far. */
  long bytesOf(String container) {
    charge();
    return disk.of(container);
  }

  /** The same for the volumes in memory. */
  long memoryBytesOf(String container) {
    charge();
    return memory.of(container);
  }

  /** Follows the first name of a file, whose blocks have counted for no volume so far. */
  void measureAgain() {
    roomBytes = -1;
  }

  /** Names a volume on the disk that exceeds its sizeLimit. */
  Optional<String> oversized() {
    roomBytes -= Math.max(0, volume.usedBytes() - checkedBytes);
    checkedBytes = volume.usedBytes();
    if (roomBytes >= 0) {
      return Optional.empty();
    }
    roomBytes = Long.MAX_VALUE;
    for (EmptyDir one : all.values()) {
      Long limitBytes = one.first.limitBytes();
      if (limitBytes != null && !one.first.isInMemory()) {
        roomBytes = Math.min(roomBytes, limitBytes - bytesIn(one.root));
        if (roomBytes < 0) {
          return Optional.of(nameOf(one.first));
        }
      }
    }
    return Optional.empty();
  }

  /** A file with several names counts once. */
  private static long bytesIn(Folder root) {
    Set<Inode> seen = new LinkedHashSet<>();
    for (Deque<Inode> left = new ArrayDeque<>(List.of(root)); !left.isEmpty(); ) {
      Inode next = left.remove();
      if (seen.add(next) && next instanceof Folder folder) {
        left.addAll(folder.entries().values());
      }
    }
    return seen.stream().mapToLong(Inode::usedBytes).sum();
  }

  private void charge() {
    if (caller != null) {
      long inMemory = 0;
      for (EmptyDir one : all.values()) {
        inMemory += one.root.tmpfs == null ? 0 : one.root.tmpfs.usedBytes;
      }
      disk.charge(caller.container, volume.usedBytes());
      memory.charge(caller.container, inMemory);
    }
  }

  /**
   * Returns a volume or its subPath, whose missing folders a kubelet makes with the volume's mode.
   */
  Inode find(Mount mount) {
    EmptyDir whole = of(mount);
    Inode node = volume.root;
    for (String name : FileTree.namesIn(Objects.requireNonNull(mount.emptyDir()))) {
      if (!(node instanceof Folder folder)) {
        throw Errno.ENOTDIR.failure();
      } else if (!folder.entries().containsKey(name)) {
        Folder made = new Folder(volume, whole.root.attributes.mode());
        made.inherit(folder);
        whole.made.add(made);
        volume.withoutCharge(() -> folder.put(name, made, volume));
      }
      node = Objects.requireNonNull(folder.entries().get(name));
    }
    return node;
  }
}
