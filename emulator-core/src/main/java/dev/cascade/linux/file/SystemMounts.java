package dev.cascade.linux.file;

import dev.cascade.linux.kernel.Machine;
import dev.cascade.os.Errno;
import dev.cascade.os.fs.FileTree;
import dev.cascade.os.fs.HostDisk;
import dev.cascade.os.fs.Inode;
import java.io.File;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The table of the mounts over a host's disk: installed software, devices, /proc and /sys. */
public final class SystemMounts implements FileTree.Mounts {
  private static final List<String> DEVICES =
      List.of("/dev/null", "/dev/zero", "/dev/random", "/dev/urandom", "/dev/full", "/dev/tty");

  /** Their numbers, from Linux's Documentation/admin-guide/devices.txt. */
  private static final List<Integer> DEVICE_NUMBERS =
      List.of(0x103, 0x105, 0x108, 0x109, 0x107, 0x500);

  /**
   * One mount.
   *
   * @param line that of /proc/mounts, with %s for the path; empty if it is not listed
   * @param files finds a file at or below the path
   */
  private record Mount(String path, String line, Function<String, @Nullable Inode> files) {
    boolean covers(String other) {
      return other.startsWith(path)
          && (other.length() == path.length() || other.charAt(path.length()) == '/');
    }
  }

  public final InstalledFiles installed;
  private final Machine machine;
  private final List<Mount> table = new ArrayList<>();

  SystemMounts(Machine machine, SharedFiles sharedFiles) {
    this.machine = machine;
    this.installed = new InstalledFiles(machine.command, this::covers);
    for (String root : machine.command.realRoots()) {
      table.add(new Mount(root, "/dev/vdb %s ext4 ro,relatime 0 0\n", installed::find));
    }
    DEVICES.forEach(device -> addFile(device, "", () -> new Device(device)));
    Disk.STREAMS.forEach(path -> addLink(path, "/proc/self/fd/" + Disk.STREAMS.indexOf(path)));
    addLink("/dev/fd", "/proc/self/fd"); // see Disk.descriptorAt
    addLink("/etc/mtab", "/proc/mounts"); // df reads it
    SystemFiles system = new SystemFiles(machine, this::text);
    SystemFiles.FOLDERS.forEach(folder -> table.add(new Mount(folder, "", system::find)));
    addFile(SharedFiles.FOLDER, "shm %s tmpfs rw,relatime 0 0\n", sharedFiles::root);
  }

  private void addFile(String path, String line, Supplier<Inode> file) {
    table.add(new Mount(path, line, named -> named.equals(path) ? file.get() : null));
  }

  private void addLink(String path, String target) {
    addFile(path, "", () -> new MountedLink(path, target));
  }

  /** The text of /proc/mounts. A container gets its volumes after this table is made. */
  private String text() {
    Stream<Mount> volumes =
        machine.host.volume().pathsInMemory().stream()
            .map(path -> new Mount(path, "tmpfs %s tmpfs rw,relatime 0 0\n", _ -> null));
    return Stream.concat(table.stream(), volumes)
        .map(one -> one.line.replace("%s", one.path.replace(" ", "\\040")))
        .collect(Collectors.joining("", "/dev/vda / ext4 rw,relatime 0 0\n", ""));
  }

  /** No process has a controlling terminal, so none can open it. */
  static boolean isTerminal(Inode node) {
    return node instanceof Device && node.path().equals("/dev/tty");
  }

  /** The names that it adds to the listing of a folder. Some may not exist. */
  List<String> rootsIn(Inode folder) {
    return table.stream()
        .map(one -> new File(one.path))
        .filter(root -> folder.path().equals(root.getParent()))
        .map(File::getName)
        .toList();
  }

  @Override
  public boolean isWalked() {
    return true;
  }

  private @Nullable Mount covering(String path) {
    for (Mount mount : table) {
      if (mount.covers(path)) {
        return mount;
      }
    }
    return null;
  }

  @Override
  public boolean covers(String path) {
    return covering(path) != null;
  }

  @Override
  public @Nullable Inode find(String path) {
    Mount mount = covering(path);
    return mount == null ? null : mount.files.apply(path);
  }

  private final class Device extends Inode {
    Device(String path) {
      super(Kind.DEVICE, path, -2L - DEVICES.indexOf(path), 0666, HostDisk.START_NANOS);
    }

    @Override
    public int deviceNumber() {
      return DEVICE_NUMBERS.get(DEVICES.indexOf(path()));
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
