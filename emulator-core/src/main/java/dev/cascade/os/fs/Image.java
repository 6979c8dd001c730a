package dev.cascade.os.fs;

import java.util.LinkedHashMap;
import java.util.Map;

/** The files with which hosts begin. They all share its blocks, until they change one. */
public final class Image {
  private final Inode.Folder root;

  /** Takes the files of a volume, which nobody may use afterwards. */
  public Image(Volume finished) {
    this.root = finished.root;
  }

  /** Fills a new volume. The files are safe, and take none of the space of its program. */
  public void installOn(Volume empty) {
    empty.withoutCharge(() -> fill(empty, root, empty.root, new LinkedHashMap<>()));
    empty.root.attributes = root.attributes;
    empty.sync();
  }

  private static void fill(
      Volume volume, Inode.Folder source, Inode.Folder target, Map<Inode, Inode> copies) {
    source.entries.forEach(
        (name, original) -> {
          Inode copy = copies.computeIfAbsent(original, any -> twinOf(original, volume));
          copy.attributes = original.attributes;
          copy.changedNanos = original.changedNanos;
          target.put(name, copy, volume);
          if (original instanceof Inode.Folder folder) {
            fill(volume, folder, (Inode.Folder) copy, copies);
          }
        });
  }

  /** An unchanged copy of a real file stays on the real disk. */
  private static Inode twinOf(Inode original, Volume volume) {
    RealFile real = original instanceof RegularFile file ? file.unloaded() : null;
    return real == null ? copyOf(original, volume) : new RegularFile(volume, real.twin());
  }

  static Inode copyOf(Inode original, Volume volume) {
    if (original instanceof RegularFile file) {
      file.load();
      RegularFile copy = new RegularFile(volume, 0);
      copy.share(file.cached);
      return copy;
    } else if (original instanceof Inode.Link link) {
      return new Inode.Link(volume, link.target);
    }
    return original instanceof Inode.Folder
        ? new Inode.Folder(volume, 0)
        : new Inode.Endpoint(original.kind, volume, 0);
  }
}
