package dev.cascade.models.linux;

import dev.cascade.os.fs.ResultFolders;
import dev.cascade.random.Hash64;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.FileVisitResult;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.SimpleFileVisitor;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.TreeMap;

/** Tells whether a mounted folder has changed, without reading its files. */
final class RealTree extends SimpleFileVisitor<Path> {
  /** Each run looks at them all; a guess. */
  private static final int ENTRIES_MAX = 500_000;

  private final Path root;
  private final String furtherAttributes;
  private long sum;
  private int entries;

  private RealTree(Path root, String furtherAttributes) {
    this.furtherAttributes = furtherAttributes;
    this.root = root;
  }

  /**
   * Returns a number that follows the names, modes, owners, sizes and times in it.
   *
   * @param furtherAttributes of files, in the view "unix", each after a comma
   * @throws IllegalArgumentException if it is too large
   */
  static long stampOf(Path root, String furtherAttributes) {
    RealTree tree = new RealTree(root, furtherAttributes);
    try {
      Files.walkFileTree(root, tree);
    } catch (IOException unreadable) {
      throw new UncheckedIOException(unreadable);
    }
    return tree.sum;
  }

  @Override
  public FileVisitResult preVisitDirectory(Path folder, BasicFileAttributes attributes)
      throws IOException {
    if (!folder.equals(root) && ResultFolders.isOne(folder)) {
      return FileVisitResult.SKIP_SUBTREE;
    }
    add(folder, "");
    return FileVisitResult.CONTINUE;
  }

  @Override
  public FileVisitResult visitFile(Path file, BasicFileAttributes attributes) throws IOException {
    add(file, ",size,lastModifiedTime" + furtherAttributes);
    return FileVisitResult.CONTINUE;
  }

  /** An unreadable file matters only if a program opens it, which ends its run. */
  @Override
  public FileVisitResult visitFileFailed(Path file, IOException unreadable) {
    return FileVisitResult.CONTINUE;
  }

  private void add(Path path, String further) throws IOException {
    if (++entries > ENTRIES_MAX) {
      throw new IllegalArgumentException(
          "The source of a mount (%s) has over %d files. Maybe mount a folder within it?"
              .formatted(root, ENTRIES_MAX));
    }
    Object state =
        new TreeMap<>(
            Files.readAttributes(path, "unix:mode,uid,gid" + further, LinkOption.NOFOLLOW_LINKS));
    sum += Hash64.of(root.relativize(path) + " " + state);
  }
}
