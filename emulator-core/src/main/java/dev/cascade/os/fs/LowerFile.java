package dev.cascade.os.fs;

import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A file of a container's image, or of a bind mount. A volume makes an inode for it only when a
 * program looks into its folder, and copies its content only when a program opens it for writing.
 * All hosts and runs share it, so only its maker may change it.
 */
public final class LowerFile {
  private static final int KIND_BITS = 0170000;

  public final Inode.Kind kind;
  public final long size;

  /** The real path of a file's content, or the target of a link. */
  public final String text;

  public Inode.Attributes attributes;

  /** Above 1 for a file with hard links. */
  public int names = 1;

  private final SortedMap<String, LowerFile> children;

  /** The real folder that has its children. */
  public @Nullable Path real;

  public LowerFile(Inode.Kind kind, Inode.Attributes attributes, long size, String text) {
    this.kind = kind;
    this.attributes = attributes;
    this.size = size;
    this.text = text;
    this.children = kind == Inode.Kind.FOLDER ? new TreeMap<>() : Collections.emptySortedMap();
  }

  /** Returns an empty folder of root. */
  public static LowerFile folder() {
    return new LowerFile(Inode.Kind.FOLDER, new Inode.Attributes(0755, 0, 0, 0, 0), 0, "");
  }

  /**
   * Returns a real file, with its mode and owner but without its time. A link stays a link, so it
   * leads to no other real file. Empty for a device, a socket or a pipe.
   */
  public static Optional<LowerFile> ofReal(Path path) {
    try {
      Map<String, Object> status =
          Files.readAttributes(path, "unix:mode,size,uid,gid", LinkOption.NOFOLLOW_LINKS);
      int mode = (Integer) Objects.requireNonNull(status.get("mode"));
      long time = HostDisk.START_NANOS;
      var attributes =
          new Inode.Attributes(
              mode & 07777,
              (Integer) Objects.requireNonNull(status.get("uid")),
              (Integer) Objects.requireNonNull(status.get("gid")),
              time,
              time);
      if ((mode & KIND_BITS) == Inode.Kind.FILE.bits) {
        long size = (Long) Objects.requireNonNull(status.get("size"));
        return Optional.of(new LowerFile(Inode.Kind.FILE, attributes, size, path.toString()));
      } else if ((mode & KIND_BITS) == Inode.Kind.LINK.bits) {
        String target = Files.readSymbolicLink(path).toString();
        return Optional.of(new LowerFile(Inode.Kind.LINK, attributes, 0, target));
      } else if ((mode & KIND_BITS) != Inode.Kind.FOLDER.bits) {
        return Optional.empty();
      }
      LowerFile folder = new LowerFile(Inode.Kind.FOLDER, attributes, 0, "");
      folder.real = path;
      return Optional.of(folder);
    } catch (IOException unreadable) {
      throw new UncheckedIOException(unreadable);
    }
  }

  /** The files of a folder by their names. A real one is listed at each call. */
  public SortedMap<String, LowerFile> children() {
    if (real == null) {
      return children;
    }
    SortedMap<String, LowerFile> listed = new TreeMap<>();
    try (Stream<Path> all = Files.list(real)) {
      all.forEach(
          path ->
              ofReal(path)
                  .filter(one -> one.real == null || !ResultFolders.isOne(path))
                  .ifPresent(one -> listed.put(String.valueOf(path.getFileName()), one)));
    } catch (IOException unreadable) {
      throw new UncheckedIOException(unreadable);
    }
    return listed;
  }

  /** Returns the file at some names below it, and follows no link. */
  public Optional<LowerFile> at(List<String> path) {
    LowerFile found = this;
    for (String name : path) {
      found = found == null ? null : found.children().get(name);
    }
    return Optional.ofNullable(found);
  }

  /** Returns the inode for one more of its names. */
  Inode inodeOn(Volume volume) {
    if (names == 1) {
      return newInodeOn(volume);
    }
    Inode node = volume.hardLinks.get(this);
    if (node == null) {
      node = newInodeOn(volume);
      node.unseenNames = names;
      volume.hardLinks.put(this, node);
    }
    node.unseenNames = Math.max(0, node.unseenNames - 1);
    return node;
  }

  private Inode newInodeOn(Volume volume) {
    Inode made =
        switch (kind) {
          case FOLDER -> new Inode.Folder(volume, 0).over(this);
          case FILE -> {
            RegularFile file = new RegularFile(volume, new RealFile(new File(text), size));
            file.keepsSerial = true; // its mappings are unseen
            yield file;
          }
          case LINK -> new Inode.Link(volume, text);
          default -> new Inode.Endpoint(kind, volume, 0);
        };
    made.attributes = attributes;
    made.changedNanos = attributes.modifiedNanos();
    return made;
  }
}
