package dev.cascade.os.fs;

import dev.cascade.os.Errno;
import dev.cascade.os.fs.ContainerMounts.Mount;
import dev.cascade.os.fs.ContainerMounts.Rights;
import dev.cascade.os.fs.Inode.Folder;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The mount points of a container; a host has none. A file knows only one folder as its parent, so
 * each call first attaches the mounted ones where its own container has them.
 */
final class MountTable {
  /** A folder or file that covers a path. */
  static final class Point {
    final Inode node;
    final String name;
    boolean isReadOnly;
    Folder parent;
    private final @Nullable Folder home;
    private final String homeName;

    private Point(Inode covered, Inode node, boolean isReadOnly) {
      this.node = node;
      this.name = covered.name;
      this.isReadOnly = isReadOnly;
      this.parent = Objects.requireNonNull(covered.parent);
      this.home = node.parent;
      this.homeName = node.name;
    }

    void attach() {
      node.parent = parent;
      node.name = name;
    }
  }

  String container = "";
  List<Integer> groups = List.of();

  /** Whether no file outside its points can be changed. */
  boolean isRootReadOnly;

  private final Volume own;
  private final List<Tmpfs> inMemory = new ArrayList<>();
  private final Map<String, Point> points = new TreeMap<>();

  /** The folders above the points, for paths at which installed software has none. */
  private final Map<String, Folder> above = new TreeMap<>();

  private @Nullable EmptyDirs shared;
  private boolean isOfHost;
  private long memoryBytes = Long.MAX_VALUE;

  /** The part of the mode of an emptyDir that applies; null in a container of root. */
  private @Nullable Rights toEmptyDirs;

  MountTable(Volume own) {
    this.own = own;
  }

  void install(ContainerMounts given) {
    int user = own.root.attributes.user(); // that of the program
    EmptyDirs pod = given.shared();
    shared = pod;
    isOfHost = false;
    container = given.container();
    memoryBytes = given.memoryBytes();
    groups =
        given.mounts().stream()
            .flatMap(one -> Stream.ofNullable(one.fsGroup()))
            .distinct()
            .toList();
    own.advanceShared();
    FileTree tree = new FileTree(own, FileTree.INSTALLER, FileTree.Mounts.NONE, user);
    boolean wasReadOnly = isRootReadOnly;
    isRootReadOnly = false;
    Map<String, Point> found = new TreeMap<>();
    Map<Inode, Inode> covers = new LinkedHashMap<>();
    List<Mount> unfilled = pod.add(container, given.mounts());
    List<Runnable> fills = new ArrayList<>();
    for (Mount mount : given.mounts()) {
      try {
        tree.makeFolders(mount.path());
        mount.modes().forEach((path, mode) -> protect(tree.find(path), mode, mount.rights(), user));
        Inode covered = tree.find(mount.path());
        Inode node = mount.emptyDir() == null ? covered : pod.find(mount);
        if (mount.emptyDir() == null && mount.fsGroup() != null) {
          covered.joinGroupWithContent(mount.fsGroup());
        } else if (mount.emptyDir() != null && !mount.rights().owns()) {
          toEmptyDirs = mount.rights();
        }
        covers.put(covered, node);
        if (unfilled.contains(mount) && own.root.origin == null) { // it hides those of an image
          fills.add(() -> fill(pod.volume, covered, node, covers));
        }
        found.put(covered.path(), new Point(covered, node, mount.isReadOnly()));
        for (Folder up = covered.parent; up != null; up = up.parent) {
          above.put(up.path(), up);
        }
      } catch (Errno.Failure failure) {
        throw new IllegalArgumentException(
            "The volume at (%s) cannot be mounted: %s. Maybe its path or one of its modes names no file of the container?"
                .formatted(mount.path(), failure.errno.text),
            failure);
      }
    }
    fills.forEach(pod.volume::withoutCharge);
    isRootReadOnly = wasReadOnly;
    points.putAll(found);
    attach();
    showOwners();
  }

  /** Removes the mounts of an image's earlier start. */
  void reset(String name, @Nullable EmptyDirs volumes) {
    shared = volumes;
    isOfHost = true;
    container = name;
    own.advanceShared();
    detach();
    points.clear();
    inMemory.forEach(Tmpfs::clear);
    inMemory.clear();
    isRootReadOnly = false;
  }

  /** Returns the root of one that lasts until the next reset. */
  Inode newTmpfs() {
    Tmpfs made = new Tmpfs(own, Tmpfs.BYTES_MAX, mode -> new RegularFile(own, mode));
    made.root.links = 1;
    inMemory.add(made);
    return made.root;
  }

  void add(Inode covered, Inode node) {
    Point point = new Point(covered, node, false);
    points.put(covered.path(), point);
    point.attach();
  }

  /** Makes some points read-only, and perhaps all outside any point. */
  void protect(List<String> paths, boolean isWholeRoot) {
    paths.forEach(path -> Objects.requireNonNull(points.get(path)).isReadOnly = true);
    isRootReadOnly = isWholeRoot;
  }

  /**
   * The folders of a kubelet belong to root. In a container of root, its program's user is that.
   */
  void showOwners() {
    int owner = toEmptyDirs == null ? own.root.attributes.user() : 0;
    for (Folder folder : Objects.requireNonNull(shared).foldersOfKubelet().toList()) {
      folder.attributes = folder.attributes.withOwner(owner, -1);
      folder.rights = toEmptyDirs;
    }
  }

  /**
   * A kubelet's files belong to root. Without an fsGroup, the user's group stands for the group 0.
   */
  private static void protect(Inode file, int mode, Rights rights, int user) {
    file.attributes = file.attributes.withMode(mode);
    if (rights != Rights.OWNER) {
      file.attributes = file.attributes.withOwner(0, rights == Rights.GROUP ? user : 0);
      file.rights = rights;
    }
  }

  /**
   * Copies the files that the user gave the container into an emptyDir, as an init container would.
   * A further mount leaves only its empty mount point there.
   */
  private static void fill(Volume pod, Inode source, Inode target, Map<Inode, Inode> covers) {
    if (source instanceof Folder from && target instanceof Folder to) {
      from.entries()
          .forEach(
              (name, original) -> {
                boolean isPoint = covers.containsKey(original);
                if (!to.entries().containsKey(name)) {
                  Inode copy =
                      isPoint && original instanceof RegularFile
                          ? new RegularFile(pod, 0)
                          : Image.copyOf(original, pod);
                  copy.attributes = original.attributes;
                  copy.inherit(to);
                  to.put(name, copy, pod);
                }
                if (!isPoint) {
                  fill(pod, original, Objects.requireNonNull(to.entries().get(name)), covers);
                }
              });
    }
  }

  /** Precedes each use of a path. */
  void enter() {
    if (shared != null) {
      shared.enter(this);
    }
  }

  void attach() {
    points.values().forEach(Point::attach);
  }

  void detach() {
    for (Point point : points.values()) {
      point.node.parent = point.home;
      point.node.name = point.homeName;
    }
  }

  /** Whether its shared file system lies on no disk of its host. */
  boolean sharesWithHosts() {
    return isOfHost;
  }

  boolean isEmpty() {
    return points.isEmpty();
  }

  boolean hasPointOf(Inode node) {
    return points.values().stream().anyMatch(one -> one.node.equals(node));
  }

  @Nullable Point at(String path) {
    return points.get(path);
  }

  @Nullable Folder folderAbove(String path) {
    return above.get(path);
  }

  /** Returns the names in a folder that lead to points. */
  Stream<String> namesIn(String folder) {
    return points.keySet().stream()
        .filter(path -> path.startsWith(folder + "/"))
        .map(path -> FileTree.namesIn(path.substring(folder.length())).getFirst());
  }

  /** Returns the innermost point at or above a path. */
  @Nullable Point covering(String path) {
    for (int end = path.length(); end > 0 && !isEmpty(); end = path.lastIndexOf('/', end - 1)) {
      Point point = points.get(path.substring(0, end));
      if (point != null) {
        return point;
      }
    }
    return null;
  }

  /** The pod's file system; null on a host, and in a container without mounts. */
  @Nullable Volume sharedVolume() {
    return shared == null ? null : shared.volume;
  }

  List<String> pathsInMemory() {
    return points.keySet().stream()
        .filter(path -> Objects.requireNonNull(at(path)).node.isInMemory())
        .toList();
  }

  /** Linux charges the files of a tmpfs to the container that writes them. */
  void checkLimits() {
    if (shared == null) {
      return;
    }
    shared
        .oversized()
        .map(
            "The emptyDir (%s) exceeds its sizeLimit. A kubelet would evict the pod, which is not emulated. Maybe raise the limit?"
                ::formatted)
        .ifPresent(own::refuse);
    if (shared.memoryBytesOf(container) > memoryBytes) {
      own.refuse(
          "The container (%s) has written more than its memory limit to an emptyDir in memory. Linux would kill it, which is not emulated. Maybe raise the limit, or keep the files on the disk?"
              .formatted(container));
    }
  }

  void named(Inode nameless) {
    if (shared != null && shared.volume.equals(own.of(nameless))) {
      shared.measureAgain();
    }
  }

  long sharedBytes() {
    return shared == null ? 0 : shared.bytesOf(container);
  }
}
