package dev.cascade.importer.draft;

import dev.cascade.run.WriteException;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** A folder that only the user can read. It is removed when it is closed, or at Ctrl-C. */
public final class TemporaryFolder implements AutoCloseable {
  /** The folders that exist; also the lock that keeps a write from restoring a removed one. */
  private static final Set<Path> OPEN = new TreeSet<>();

  static {
    Runtime.getRuntime().addShutdownHook(new Thread(TemporaryFolder::removeAll, "cascade-cleanup"));
  }

  private final String prefix;
  private final String advice;
  private @Nullable Path path;

  /** Prepares a folder; the advice is that of a {@link WriteException}. */
  public TemporaryFolder(String prefix, String advice) {
    this.prefix = prefix;
    this.advice = advice;
  }

  /** Its real path. The first call creates it. */
  public Path path() {
    synchronized (OPEN) {
      if (path == null) {
        try {
          path = Files.createTempDirectory(prefix).toRealPath();
        } catch (IOException failed) {
          throw new WriteException(
              "folder", Path.of(System.getProperty("java.io.tmpdir")), failed, advice);
        }
        OPEN.add(path);
      }
      return path;
    }
  }

  public boolean contains(Path file) {
    return path != null && file.toAbsolutePath().normalize().startsWith(path);
  }

  /** Writes a file in it, with its folders; nothing once it has been removed. */
  public void write(Path file, byte[] content) {
    synchronized (OPEN) {
      try {
        if (OPEN.contains(path())) {
          Files.createDirectories(Objects.requireNonNull(file.getParent()));
          Files.write(file, content);
        }
      } catch (IOException failed) {
        throw new WriteException("file", file, failed, advice);
      }
    }
  }

  @Override
  public void close() {
    if (path != null) {
      remove(path);
    }
  }

  /** Removes all folders; a caller of {@link Runtime#halt} must, since that runs no hook. */
  public static void removeAll() {
    synchronized (OPEN) {
      List.copyOf(OPEN).forEach(TemporaryFolder::remove);
    }
  }

  private static void remove(Path folder) {
    synchronized (OPEN) {
      OPEN.remove(folder);
      try (Stream<Path> all = Files.walk(folder)) {
        all.sorted(Comparator.reverseOrder()).forEach(file -> file.toFile().delete());
      } catch (IOException | UncheckedIOException gone) {
        // the command's result matters more than a folder that is left
      }
    }
  }
}
