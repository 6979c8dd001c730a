package dev.cascade.os.fs;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.Collection;
import java.util.List;
import java.util.Objects;

/** Copies a folder of the real machine to a host's disk. Its files stay real until they change. */
public final class RealFolder {
  /** Each host has an inode for each; these take about a tenth of its memory for files. */
  private static final int ENTRIES_MAX = 50_000;

  private final Volume volume;
  private final Inode.Folder root;

  private RealFolder(Volume volume, Inode.Folder root) {
    this.volume = volume;
    this.root = root;
  }

  /** Lists it; fails if it is too large. */
  public static FolderListing list(Path real) throws IOException {
    return new FolderListing(real, ENTRIES_MAX);
  }

  /**
   * Adds the folder at its real path, unless a mount shows that. It takes none of the program's
   * space, and is safe after the volume's next sync.
   *
   * @param leftOut absolute paths of files that the caller will write itself
   */
  public static void install(Path real, FileTree installer, Collection<String> leftOut) {
    String path = FileTree.normal(real.toString());
    Volume volume = installer.volume;
    volume.withoutCharge(
        () -> {
          installer.makeFolders(path);
          if (installer.find(path) instanceof Inode.Folder root) {
            new RealFolder(volume, root).fill(real, leftOut);
          }
        });
  }

  private void fill(Path real, Collection<String> leftOut) {
    FolderListing listing;
    try {
      listing = list(real);
    } catch (IOException unreadable) {
      throw new UncheckedIOException(unreadable);
    }
    listing.folders.forEach(name -> add(name, new Inode.Folder(volume, 0755)));
    listing.aliases.forEach((name, first) -> add(name, new Inode.Link(volume, root.pathOf(first))));
    listing.files.forEach(
        (name, file) -> {
          if (!leftOut.contains(root.pathOf(name))) {
            add(name, new RegularFile(volume, new RealFile(file.toFile(), 0, 0644)));
          }
        });
  }

  /** A folder that the host has already, such as /tmp, stays. */
  private void add(String path, Inode node) {
    List<String> names = List.of(path.split("/", -1));
    Inode.Folder parent = root;
    for (String name : names.subList(0, names.size() - 1)) {
      parent = (Inode.Folder) Objects.requireNonNull(parent.entries().get(name));
    }
    if (!parent.entries().containsKey(names.get(names.size() - 1))) {
      parent.put(names.get(names.size() - 1), node, volume);
    }
  }
}
