package dev.cascade.linux;

import dev.cascade.os.Errno;
import dev.cascade.os.fs.FileTree;
import dev.cascade.os.fs.HostDisk;
import dev.cascade.os.fs.Inode;
import dev.cascade.os.fs.RealFile;
import dev.cascade.random.Hash64;
import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** The paths outside a host's disk: installed software, which is only read, and devices. */
final class Software implements FileTree.Mounts {
  private static final List<String> DEVICES =
      List.of("/dev/null", "/dev/zero", "/dev/random", "/dev/urandom", "/dev/full", "/dev/tty");

  /** Their numbers, from Linux's Documentation/admin-guide/devices.txt. */
  private static final List<Integer> DEVICE_NUMBERS =
      List.of(0x103, 0x105, 0x108, 0x109, 0x107, 0x500);

  /** Like the three streams, it is a link into /proc/self. See {@link Disk#descriptorAt}. */
  private static final String DESCRIPTORS = "/dev/fd";

  /** df reads it. */
  private static final String MOUNTS = "/etc/mtab";

  /** Bounds the heap; a guess. */
  private static final int KNOWN_MAX = 10_000;

  private final Machine machine;
  private final SystemFiles system;
  private final List<String> roots = new ArrayList<>(Command.SYSTEM_SOFTWARE);

  /** The results of real lookups, as each path needs one for each of its names. */
  private final Map<String, Optional<Inode>> known = new LinkedHashMap<>();

  Software(Machine machine) {
    this.machine = machine;
    roots.addAll(machine.command.software());
    if (machine.command.app() != null) {
      roots.add(Command.APP);
    }
    this.system = new SystemFiles(machine, roots);
    roots.addAll(DEVICES);
    roots.addAll(Disk.STREAMS);
    roots.add(DESCRIPTORS);
    roots.add(MOUNTS);
    roots.addAll(SystemFiles.FOLDERS);
    roots.add(SharedFiles.FOLDER);
  }

  /** Returns 0 for a file that is no device. */
  static int deviceNumberOf(Inode node) {
    return node instanceof Device ? DEVICE_NUMBERS.get(DEVICES.indexOf(node.path())) : 0;
  }

  /** No process has a controlling terminal, so none can open it. */
  static boolean isTerminal(Inode node) {
    return node instanceof Device && node.path().equals("/dev/tty");
  }

  /** The names that it adds to the listing of a folder. Some may not exist. */
  List<String> rootsIn(Inode folder) {
    return roots.stream()
        .map(File::new)
        .filter(root -> folder.path().equals(root.getParent()))
        .map(File::getName)
        .toList();
  }

  @Override
  public boolean isWalked() {
    return true;
  }

  /** Returns the real file at a path that it covers. */
  private File realAt(String path) {
    return isInApp(path)
        ? new File(machine.command.app() + path.substring(Command.APP.length()))
        : new File(path);
  }

  private boolean isInApp(String path) {
    return machine.command.app() != null && (path + "/").startsWith(Command.APP + "/");
  }

  /** Returns a path that it covers without links, as the program sees it. */
  String withoutLinks(String path) {
    try {
      String real = realAt(path).getCanonicalPath();
      String app = machine.command.app();
      return app != null && isInApp(path) && (real + "/").startsWith(app + "/")
          ? Command.APP + real.substring(app.length())
          : real;
    } catch (IOException unreadable) {
      throw new UncheckedIOException(unreadable);
    }
  }

  @Override
  public boolean covers(String path) {
    for (String root : roots) {
      if (path.startsWith(root)
          && (path.length() == root.length() || path.charAt(root.length()) == '/')) {
        return true;
      }
    }
    return false;
  }

  @Override
  public @Nullable Inode find(String path) {
    Optional<Inode> seen = known.get(path);
    if (seen != null) {
      return seen.orElse(null);
    } else if (DEVICES.contains(path)) {
      return new Device(path);
    } else if (path.equals(SharedFiles.FOLDER)) {
      return machine.sharedFiles.root();
    } else if (SystemFiles.contains(path)) {
      return system.find(path);
    } else if (Disk.STREAMS.contains(path)) {
      return new Link(path, "/proc/self/fd/" + Disk.STREAMS.indexOf(path));
    } else if (path.equals(MOUNTS)) {
      return new Link(path, "/proc/mounts");
    } else if (path.equals(DESCRIPTORS)) {
      return new Link(path, "/proc/self/fd");
    }
    if (known.size() == KNOWN_MAX) {
      known.clear();
    }
    return known
        .computeIfAbsent(path, any -> linkAt(path).or(() -> Optional.ofNullable(fileAt(path))))
        .orElse(null);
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
    return covers(next) && (!real.exists() || withoutLinks(next).equals(withoutLinks(path)))
        ? Optional.of(new Link(path, target))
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

  private static final class Link extends Inode {
    private final String target;

    Link(String path, String target) {
      super(Kind.LINK, path, Hash64.of(path) >>> 2, 0777, HostDisk.START_NANOS);
      this.target = target;
    }

    @Override
    public String target() {
      return target;
    }

    @Override
    public long size() {
      return target.getBytes(StandardCharsets.UTF_8).length;
    }
  }

  private final class Device extends Inode {
    Device(String path) {
      super(Kind.DEVICE, path, -2L - DEVICES.indexOf(path), 0666, HostDisk.START_NANOS);
    }

    @Override
    public long size() {
      return 0;
    }

    @Override
    public int read(long at, byte[] into) {
      if (path().endsWith("random")) {
        machine.random.nextBytes(into);
      }
      return path().equals("/dev/null") ? 0 : into.length;
    }

    @Override
    protected void accept(byte[] data) {
      Errno.ENOSPC.failIf(path().equals("/dev/full"));
    }
  }
}
