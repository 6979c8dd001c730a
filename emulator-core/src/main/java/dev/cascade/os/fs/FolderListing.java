package dev.cascade.os.fs;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.NavigableMap;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;

/**
 * The files that a program can reach from a folder, also through links. Each folder is listed once,
 * so loops end.
 */
public final class FolderListing {
  /** The files by their paths in the folder. A file in place of the folder has the empty path. */
  public final SortedMap<String, Path> files = new TreeMap<>();

  /** Further paths of listed folders, each with the path under which its files stand. */
  public final SortedMap<String, String> aliases = new TreeMap<>();

  /** The paths of the folders in it, each after that of its parent. */
  public final SortedSet<String> folders = new TreeSet<>();

  private final SortedMap<Path, String> listed = new TreeMap<>();
  private final NavigableMap<String, Path> unfollowed = new TreeMap<>();

  private final int entriesMax;

  public FolderListing(Path root) throws IOException {
    this(root, Integer.MAX_VALUE);
  }

  /** Fails if there are more entries. */
  FolderListing(Path root, int entriesMax) throws IOException {
    this.entriesMax = entriesMax;
    add("", root.toRealPath());
    while (!unfollowed.isEmpty()) { // links come last, so that a folder keeps its own path
      Map.Entry<String, Path> link = unfollowed.pollFirstEntry();
      add(link.getKey(), link.getValue().toRealPath());
    }
  }

  private void add(String name, Path path) throws IOException {
    if (files.size() + aliases.size() + folders.size() == entriesMax) {
      throw new IOException("it has more than %d files and folders".formatted(entriesMax));
    }
    if (Files.isRegularFile(path)) {
      files.put(name, path);
    } else if (Files.isDirectory(path)) {
      addFolder(name, path);
    }
  }

  private void addFolder(String name, Path folder) throws IOException {
    if (Files.isSymbolicLink(folder)) {
      unfollowed.put(name, folder);
      return;
    }
    String first = listed.putIfAbsent(folder.toRealPath(), name);
    if (first != null) {
      aliases.put(name, first);
      return;
    }
    if (!name.isEmpty()) {
      folders.add(name);
    }
    try (Stream<Path> children = Files.list(folder)) {
      for (Path child : children.sorted().toList()) {
        add((name.isEmpty() ? "" : name + "/") + child.getFileName(), child);
      }
    }
  }
}
