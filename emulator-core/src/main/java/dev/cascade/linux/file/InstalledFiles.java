package dev.cascade.linux.file;

import dev.cascade.linux.kernel.Command;
import dev.cascade.os.fs.FileTree;
import dev.cascade.os.fs.Inode;
import dev.cascade.os.fs.RealFile;
import dev.cascade.random.Hash64;
import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** The real files that a program sees, and can only read. */
public final class InstalledFiles {
  /** Bounds the heap; a guess. */
  private static final int KNOWN_MAX = 10_000;

  private final Command command;
  private final Predicate<String> isMounted;

  /** The results of real lookups, as each path needs one for each of its names. */
  private final Map<String, Optional<Inode>> known = new LinkedHashMap<>();

  InstalledFiles(Command command, Predicate<String> isMounted) {
    this.command = command;
    this.isMounted = isMounted;
  }

  @Nullable Inode find(String path) {
    if (known.size() == KNOWN_MAX && !known.containsKey(path)) {
      known.clear();
    }
    return known
        .computeIfAbsent(path, any -> linkAt(path).or(() -> Optional.ofNullable(fileAt(path))))
        .orElse(null);
  }

  private File realAt(String path) {
    return new File(command.realPathOf(path));
  }

  /** Returns a path without links, as the program sees it. */
  public String withoutLinks(String path) {
    try {
      String real = realAt(path).getCanonicalPath();
      String app = command.app();
      return app != null && command.isInApp(path) && (real + "/").startsWith(app + "/")
          ? Command.APP + real.substring(app.length())
          : real;
    } catch (IOException unreadable) {
      throw new UncheckedIOException(unreadable);
    }
  }

  /** A link that leads out of the software shows as its target, since it could not be followed. */
  private Optional<Inode> linkAt(String path) {
    File real = realAt(path);
    String target;
    try {
      target = Files.readSymbolicLink(real.toPath()).toString();
    } catch (IOException | InvalidPathException noLink) {
      return Optional.empty();
    }
    String next = FileTree.normal(target.startsWith("/") ? target : path + "/../" + target);
    return isMounted.test(next) && (!real.exists() || withoutLinks(next).equals(withoutLinks(path)))
        ? Optional.of(new MountedLink(path, target))
        : Optional.empty();
  }

  /** The loader knows a library by its number, so all names of a file have the same one. */
  private @Nullable Inode fileAt(String path) {
    File real = realAt(path);
    return real.isFile() || real.isDirectory()
        ? new RealFile(
            real, path, Hash64.of(withoutLinks(path)) >>> 2, real.canExecute() ? 0755 : 0644)
        : null;
  }
}
