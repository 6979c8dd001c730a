package dev.cascade.os.fs;

import dev.cascade.os.Errno;
import dev.cascade.os.fs.Inode.Folder;
import dev.cascade.os.fs.OpenFile.Flag;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.EnumSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The files that Docker gives to a container: its image, its mounts, and a few in /etc.
 *
 * @param texts further files by their absolute paths, which replace those of the image
 * @param folder the working folder, which is made if it is missing
 * @param isReadOnly whether only its mounts can be changed
 */
public record ImageFiles(
    Supplier<LowerFile> root,
    List<Mount> mounts,
    Map<String, String> texts,
    String folder,
    boolean isReadOnly) {
  /** The folder of a disk that has its volumes. No path can name it. */
  static final String STORE = "\0volumes";

  /** Mounts cover these, so an image's own are dropped. */
  private static final List<String> EMPTIED = List.of("dev", "proc", "sys");

  /** The places of a mount's files. */
  public enum Place {
    OWN_DISK,
    /** A disk that all hosts reach. */
    SHARED_DISK,
    /** A tmpfs, which is new at each start. */
    MEMORY
  }

  /**
   * One mount.
   *
   * @param volume its name on its disk
   * @param source the real file with which that begins; null for an empty folder
   * @param part the names that lead from there to the mounted file
   * @param copies whether it gets the image's files at its path if it is empty
   */
  public record Mount(
      String path,
      Place place,
      String volume,
      @Nullable Path source,
      List<String> part,
      boolean copies,
      boolean isReadOnly) {}

  /** Makes some files the root of a new volume. They take none of its program's space. */
  public static void setRoot(Volume empty, LowerFile files) {
    empty.root.over(files).attributes = files.attributes;
  }

  /**
   * Precedes each start of a container.
   *
   * @param isNew whether its disk is empty
   * @param shared null unless a mount is on the shared disk
   * @throws IllegalArgumentException if a path does not fit the image
   */
  public void installOn(Volume own, boolean isNew, String container, @Nullable EmptyDirs shared) {
    if (isNew) {
      setRoot(own, root.get());
    } else if (mounts.isEmpty() && !isReadOnly) {
      return;
    }
    FileTree tree = new FileTree(own, FileTree.INSTALLER, FileTree.Mounts.NONE);
    own.withoutCharge(
        () -> {
          own.mountTable.reset(container, shared);
          if (isNew) {
            for (String name : EMPTIED) {
              own.root.put(name, LowerFile.folder().inodeOn(own), own);
            }
            own.root.put(STORE, LowerFile.folder().inodeOn(own), own);
            attempt("/etc", () -> tree.makeFolders("/etc"));
          }
          Map<Mount, Inode> nodes = new LinkedHashMap<>();
          for (Mount mount : mounts.stream().sorted(Comparator.comparing(Mount::path)).toList()) {
            Volume disk =
                mount.place == Place.SHARED_DISK ? Objects.requireNonNull(shared).volume : own;
            Inode covered = isNew ? find(tree, mount.path).orElse(null) : null;
            attempt(mount.path, () -> nodes.put(mount, nodeOf(mount, disk, covered)));
          }
          nodes.forEach((mount, node) -> attempt(mount.path, () -> cover(tree, mount.path, node)));
          texts.forEach(
              (path, text) -> {
                if (isNew || find(tree, parentOf(path)).filter(Inode::isOnDisk).isEmpty()) {
                  attempt(path, () -> write(tree, path, text));
                }
              });
          attempt(folder, () -> tree.makeFolders(folder));
          own.mountTable.protect(
              mounts.stream()
                  .filter(Mount::isReadOnly)
                  .map(one -> tree.realPath(one.path))
                  .toList(),
              isReadOnly);
        });
    if (isNew) {
      own.sync();
    }
  }

  private static void attempt(String path, Runnable work) {
    try {
      work.run();
    } catch (Errno.Failure failure) {
      throw new IllegalArgumentException(
          "The path (%s) does not fit the container's files: %s. Maybe it has a file in place of a folder, or the reverse?"
              .formatted(path, failure.errno.text),
          failure);
    }
  }

  private static Optional<Inode> find(FileTree tree, String path) {
    try {
      return Optional.of(tree.find(path));
    } catch (Errno.Failure missing) {
      return Optional.empty();
    }
  }

  /**
   * As in Docker, an empty volume gets the files and the owner of the image's folder.
   *
   * @param covered null if the image has none, and after the first start
   */
  private static Inode nodeOf(Mount mount, Volume disk, @Nullable Inode covered) {
    if (mount.place == Place.MEMORY) {
      return disk.mountTable.newTmpfs();
    }
    Folder store =
        mount.place == Place.SHARED_DISK
            ? disk.root
            : (Folder) Objects.requireNonNull(disk.root.entries().get(STORE));
    if (!store.entries().containsKey(mount.volume)) {
      LowerFile first =
          mount.source == null
              ? LowerFile.folder()
              : LowerFile.ofReal(mount.source).orElseThrow(Errno.ENXIO::failure);
      disk.withoutCharge(() -> store.put(mount.volume, first.inodeOn(disk), disk));
    }
    Inode node = store;
    for (String name : Stream.concat(Stream.of(mount.volume), mount.part.stream()).toList()) {
      if (!(node instanceof Folder parent)) {
        throw Errno.ENOTDIR.failure();
      } else if (!mount.copies && !parent.entries().containsKey(name)) { // as for a bind mount
        disk.withoutCharge(() -> parent.put(name, LowerFile.folder().inodeOn(disk), disk));
      }
      node = Optional.ofNullable(parent.entries().get(name)).orElseThrow(Errno.ENOENT::failure);
    }
    if (mount.copies
        && node instanceof Folder volume
        && volume.entries().isEmpty()
        && covered instanceof Folder ofImage
        && ofImage.origin != null) {
      volume.over(ofImage.origin).attributes = ofImage.attributes;
    }
    return node;
  }

  private static void cover(FileTree tree, String path, Inode node) {
    boolean isFolder = node.kind == Inode.Kind.FOLDER;
    tree.makeFolders(isFolder ? path : parentOf(path));
    if (!isFolder && find(tree, path).isEmpty()) {
      tree.open(path, EnumSet.of(Flag.WRONLY, Flag.CREAT), 0644).close();
    }
    Inode covered = tree.find(path);
    Errno.ENOTDIR.failIf(isFolder != (covered.kind == Inode.Kind.FOLDER));
    Errno.EBUSY.failIf(covered.parent == null);
    tree.volume.mountTable.add(covered, node);
  }

  private static String parentOf(String path) {
    return FileTree.normal(path + "/..");
  }

  /** A file that the user has mounted stays. */
  private static void write(FileTree tree, String path, String text) {
    if (tree.volume.mountTable.at(path) != null) {
      return;
    }
    tree.makeFolders(parentOf(path));
    if (tree.find(parentOf(path)) instanceof Folder parent
        && parent.entries().containsKey(FileTree.namesIn(path).getLast())) {
      tree.remove(path, false); // it may be a link
    }
    OpenFile file = tree.open(path, EnumSet.of(Flag.WRONLY, Flag.CREAT), 0644);
    var _ = file.write(0, text.getBytes(StandardCharsets.UTF_8));
    file.close();
  }
}
