package dev.cascade.linux;

import dev.cascade.os.fs.FileTree;
import dev.cascade.os.fs.HostDisk;
import dev.cascade.os.fs.Inode;
import dev.cascade.os.fs.RealFile;
import dev.cascade.random.Hash64;
import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The paths outside a host's disk: installed software, which is only read, and devices. A link
 * shows as its target.
 */
final class Software implements FileTree.Mounts {
  /** What programs of a distribution need. Of /etc they get only the loader's list of libraries. */
  static final List<String> OF_SYSTEM =
      List.of("/usr", "/bin", "/sbin", "/lib", "/lib64", "/etc/ld.so.cache");

  private static final List<String> DEVICES =
      List.of("/dev/null", "/dev/zero", "/dev/random", "/dev/urandom");

  /** Their numbers, from Linux's Documentation/admin-guide/devices.txt. */
  private static final List<Integer> DEVICE_NUMBERS = List.of(0x103, 0x105, 0x108, 0x109);

  private final Machine machine;
  private final List<String> roots = new ArrayList<>(OF_SYSTEM);

  Software(Machine machine) {
    this.machine = machine;
    roots.addAll(machine.command.software());
    roots.addAll(DEVICES);
    roots.add(SharedFiles.FOLDER);
  }

  /** Returns 0 for a file that is no device. */
  static int deviceNumberOf(Inode node) {
    return node instanceof Device ? DEVICE_NUMBERS.get(DEVICES.indexOf(node.path())) : 0;
  }

  static String realPathOf(String path) {
    try {
      return new File(path).getCanonicalPath();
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

  /** The loader knows a library by its number, so all names of a file have the same one. */
  @Override
  public @Nullable Inode find(String path) {
    if (DEVICES.contains(path)) {
      return new Device(path);
    } else if (SharedFiles.contains(path + "/")) {
      return machine.sharedFiles.find(path);
    }
    File real = new File(path);
    return real.isFile() || real.isDirectory()
        ? new RealFile(real, Hash64.of(realPathOf(path)) >>> 2, real.canExecute() ? 0755 : 0644)
        : null;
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
    protected void accept(byte[] data) {}
  }
}
