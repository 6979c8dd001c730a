package dev.cascade.oci;

import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.channels.FileLock;
import java.nio.channels.OverlappingFileLockException;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.FileTime;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.apache.commons.io.file.PathUtils;

/**
 * Folders by their digests, which only their user can read. One gets its name when it is complete.
 * A JVM locks each that it uses until its end, and the oldest others go when the limit is passed.
 */
public final class LayerCache {
  public static final String FOLDER_PROPERTY = "cascade.imageCache";
  public static final String LIMIT_PROPERTY = "cascade.imageCacheGiB";

  /** Some twenty images of applications; a guess. */
  private static final long LIMIT_GIB = 20;

  /** It holds a folder's size, and has the time of its last use. */
  private static final String USED = "used";

  /** A process loses its locks when it closes any descriptor of their file. */
  private static final Map<Path, LayerCache> OPEN = new TreeMap<>();

  /** Writes the content of a new folder. */
  public interface Filler {
    void fill(Path empty) throws IOException;
  }

  private record Kept(Path folder, long bytes, FileTime used) {}

  private final Path root;
  private final FileChannel locks;
  private final Map<String, FileLock> held = new TreeMap<>();

  private LayerCache(Path root) throws IOException {
    this.root = root;
    Files.createDirectories(root);
    Files.setPosixFilePermissions(root, PosixFilePermissions.fromString("rwx------"));
    this.locks =
        FileChannel.open(
            root.resolve("locks"),
            StandardOpenOption.CREATE,
            StandardOpenOption.READ,
            StandardOpenOption.WRITE);
  }

  /** Its name has the version of its format. */
  public static Path folder() {
    String home = System.getenv().getOrDefault("HOME", System.getProperty("user.home"));
    String caches = System.getenv().getOrDefault("XDG_CACHE_HOME", "");
    Path usual = Path.of(caches.isEmpty() ? home + "/.cache" : caches, "cascade");
    return Path.of(System.getProperty(FOLDER_PROPERTY, usual.toString()), "images-1")
        .toAbsolutePath();
  }

  public static synchronized LayerCache open() throws IOException {
    LayerCache cache = OPEN.get(folder());
    if (cache == null || !cache.locks.isOpen()) { // an interrupt closes it
      cache = new LayerCache(folder());
      OPEN.put(folder(), cache);
    }
    return cache;
  }

  static long limitBytes() {
    return Long.getLong(LIMIT_PROPERTY, LIMIT_GIB) << 30;
  }

  private static long placeOf(String digest) {
    return Long.parseLong(digest.substring(0, 15), 16);
  }

  /** Returns a folder if it is complete. It then stays while this JVM runs. */
  public synchronized Optional<Path> find(String digest) throws IOException {
    if (!held.containsKey(digest)) {
      held.put(digest, locks.lock(placeOf(digest), 1, true));
    }
    Path used = root.resolve(digest).resolve(USED);
    if (!Files.exists(used)) {
      return Optional.empty();
    }
    Files.write(used, Files.readAllBytes(used), StandardOpenOption.WRITE);
    return Optional.of(root.resolve(digest));
  }

  /** The same, but it makes a missing one. Of two JVMs that do so at once, the first wins. */
  public Path obtain(String digest, Filler filler) throws IOException {
    Optional<Path> found = find(digest);
    if (found.isPresent()) {
      return found.orElseThrow();
    }
    Path folder = root.resolve(digest);
    Path draft = scratch(digest);
    try {
      filler.fill(draft);
      Files.writeString(draft.resolve(USED), Long.toString(PathUtils.sizeOfDirectory(draft)));
      try {
        Files.move(draft, folder, StandardCopyOption.ATOMIC_MOVE);
      } catch (FileSystemException taken) {
        if (!Files.exists(folder.resolve(USED))) {
          throw taken;
        }
      }
    } finally {
      delete(draft);
    }
    trim();
    return folder;
  }

  /** Returns a new folder, which another JVM deletes if this one is killed. */
  Path scratch(String digest) throws IOException {
    var _ = find(digest);
    return Files.createTempDirectory(root, digest + ".");
  }

  static void delete(Path folder) throws IOException {
    if (Files.exists(folder)) {
      PathUtils.deleteDirectory(folder);
    }
  }

  private synchronized void trim() throws IOException {
    List<Kept> kept = new ArrayList<>();
    try (Stream<Path> all = Files.list(root)) {
      for (Path folder : all.toList()) {
        String name = String.valueOf(folder.getFileName());
        if (name.matches("[0-9a-f]{64}\\..+")) {
          var _ = deleteIfUnused(folder);
        } else if (name.matches("[0-9a-f]{64}")) {
          sizeOf(folder).ifPresent(kept::add);
        }
      }
    }
    long bytes = kept.stream().mapToLong(Kept::bytes).sum();
    kept.sort(Comparator.comparing(Kept::used));
    for (Kept one : kept) {
      bytes -= bytes > limitBytes() && deleteIfUnused(one.folder) ? one.bytes : 0;
    }
  }

  private static Optional<Kept> sizeOf(Path folder) {
    try {
      Path used = folder.resolve(USED);
      return Optional.of(
          new Kept(
              folder, Long.parseLong(Files.readString(used)), Files.getLastModifiedTime(used)));
    } catch (IOException | NumberFormatException gone) {
      return Optional.empty();
    }
  }

  /** It loses its name first, so that a kill leaves no half of it. */
  private boolean deleteIfUnused(Path folder) throws IOException {
    String digest = String.valueOf(folder.getFileName()).substring(0, 64);
    try (FileLock lock = locks.tryLock(placeOf(digest), 1, false)) {
      if (lock != null && Files.exists(folder)) {
        Path trash = Files.createTempDirectory(root, digest + ".");
        Files.move(folder, trash.resolve("old"), StandardCopyOption.ATOMIC_MOVE);
        delete(trash);
      }
      return lock != null;
    } catch (OverlappingFileLockException ours) {
      return false;
    }
  }
}
