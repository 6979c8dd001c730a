package dev.cascade.linux.file;

import static dev.cascade.os.Errno.EACCES;
import static dev.cascade.os.Errno.EEXIST;
import static dev.cascade.os.Errno.EINVAL;
import static dev.cascade.os.Errno.ENOENT;
import static dev.cascade.os.Errno.ENOTDIR;
import static dev.cascade.os.Errno.EOPNOTSUPP;
import static dev.cascade.os.Errno.EPERM;
import static dev.cascade.os.Errno.ERANGE;

import dev.cascade.linux.kernel.Calls;
import dev.cascade.linux.kernel.Capabilities;
import dev.cascade.linux.kernel.Credentials;
import dev.cascade.linux.kernel.Description;
import dev.cascade.linux.kernel.Machine;
import dev.cascade.linux.kernel.Status;
import dev.cascade.linux.kernel.Task;
import dev.cascade.linux.kernel.UnsupportedCall;
import dev.cascade.linux.kernel.Wait;
import dev.cascade.linux.ptrace.Call;
import dev.cascade.linux.ptrace.Struct;
import dev.cascade.os.fs.FileTree;
import dev.cascade.os.fs.Inode;
import dev.cascade.os.fs.OpenFile;
import dev.cascade.os.fs.OpenFile.Flag;
import dev.cascade.os.fs.Tmpfs;
import dev.cascade.os.fs.Volume;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.EnumSet;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/** The calls that take a path. */
public final class PathCalls {
  // Flags of the calls that end in "at"
  private static final int NO_FOLLOW = 0x100;
  private static final int REMOVE_FOLDER = 0x200;
  private static final int FOLLOW = 0x400;
  private static final int NO_AUTOMOUNT = 0x800;
  private static final int EMPTY_PATH = 0x1000;
  private static final int RENAME_NOREPLACE = 1;
  private static final int RENAME_EXCHANGE = 2;

  // S_IFMT and S_IFBLK
  private static final int KIND_BITS = 0170000;
  private static final int BLOCK_DEVICE = 0060000;

  // The fractions of utimensat(2) that are no times
  private static final long NOW = (1 << 30) - 1;
  private static final long OMIT = NOW - 1;

  /** A later time might not fit into a long, in nanoseconds. */
  private static final long SECONDS_MAX = 1L << 33;

  private final Machine machine;
  private final Disk disk;
  private final FileTree tree;

  public PathCalls(Disk disk) {
    this.machine = disk.machine;
    this.disk = disk;
    this.tree = disk.tree;
  }

  public void register(Calls calls) {
    int create = Description.CREATE | Description.TRUNCATE | Description.WRITE_ONLY;
    on(Call.OPEN, task -> open(task, path(task, 0), task.intArgument(1), task.intArgument(2)));
    on(Call.OPENAT, task -> open(task, pathAt(task, 0), task.intArgument(2), task.intArgument(3)));
    on(Call.CREAT, task -> open(task, path(task, 0), create, task.intArgument(1)));
    onDone(Call.ACCESS, task -> access(task, path(task, 0), task.intArgument(1)));
    onDone(Call.FACCESSAT, task -> access(task, pathAt(task, 0), task.intArgument(2)));
    onDone(Call.STAT, task -> task.memory.put(task.argument(1), statusOf(task, path(task, 0))));
    onDone(Call.LSTAT, task -> task.memory.put(task.argument(1), Status.of(itself(path(task, 0)))));
    onDone(Call.NEWFSTATAT, this::putStatus);
    onDone(Call.MKDIR, task -> tree.makeFolder(path(task, 0), task.intArgument(1) & 01777));
    onDone(Call.MKDIRAT, task -> tree.makeFolder(pathAt(task, 0), task.intArgument(2) & 01777));
    onDone(Call.MKNOD, task -> makeNode(task, path(task, 0), task.intArgument(1)));
    onDone(Call.MKNODAT, task -> makeNode(task, pathAt(task, 0), task.intArgument(2)));
    onDone(Call.RMDIR, task -> remove(path(task, 0), true));
    onDone(Call.UNLINK, task -> remove(path(task, 0), false));
    onDone(
        Call.UNLINKAT,
        task -> {
          EINVAL.failIf((task.intArgument(2) & ~REMOVE_FOLDER) != 0);
          remove(pathAt(task, 0), task.intArgument(2) == REMOVE_FOLDER);
        });
    onDone(Call.RENAME, task -> rename(path(task, 0), path(task, 1), 0));
    onDone(Call.RENAMEAT, task -> rename(pathAt(task, 0), pathAt(task, 2), 0));
    onDone(Call.RENAMEAT2, task -> rename(pathAt(task, 0), pathAt(task, 2), task.intArgument(4)));
    onDone(Call.LINK, task -> tree.link(path(task, 0), ofLink(path(task, 1))));
    onDone(
        Call.LINKAT,
        task -> {
          int flags = task.intArgument(4);
          EINVAL.failIf((flags & ~(FOLLOW | EMPTY_PATH)) != 0);
          ENOENT.failIf((flags & EMPTY_PATH) != 0); // it needs a capability
          tree.link(nodeAt(task, flags == 0 ? NO_FOLLOW : 0), ofLink(pathAt(task, 2)));
        });
    onDone(
        Call.SYMLINK,
        task -> tree.symbolicLink(task.textAt(task.argument(0)), ofLink(path(task, 1))));
    onDone(
        Call.SYMLINKAT,
        task -> tree.symbolicLink(task.textAt(task.argument(0)), ofLink(pathAt(task, 1))));
    on(Call.READLINK, task -> putLink(task, readLink(path(task, 0)), 1));
    on(
        Call.READLINKAT,
        task -> {
          if (!hasEmptyPath(task)) {
            return putLink(task, readLink(pathAt(task, 0)), 2);
          } else if (task.process.descriptors.find(task.intArgument(0)) instanceof DiskFile file
              && file.node().kind == Inode.Kind.LINK) {
            return putLink(task, file.node().target(), 2);
          }
          throw ENOENT.failure();
        });
    onDone(
        Call.CHROOT,
        task -> {
          EPERM.failIf(!task.credentials.can(Capabilities.CAP_SYS_CHROOT));
          UnsupportedCall.refuseIf(
              !tree.realPath(path(task, 0)).equals("/"), "another root than /");
        });
    onDone(
        Call.CHDIR,
        task -> {
          Inode folder = tree.find(path(task, 0));
          enter(task, folder, folder.path());
        });
    onDone(
        Call.FCHDIR,
        task -> {
          DiskFile open = Disk.folderOf(task, task.intArgument(0));
          enter(task, open.node(), open.reachedAt);
        });
    on(Call.GETCWD, this::putFolder);
    onDone(
        Call.TRUNCATE,
        task -> {
          OpenFile file = tree.open(path(task, 0), EnumSet.of(Flag.WRONLY), 0);
          try {
            disk.resize(task, file, task.argument(1));
          } finally {
            file.close();
          }
        });
    onDone(Call.STATFS, task -> putSpace(task, tree.find(path(task, 0))));
    onDone(
        Call.FSTATFS,
        task -> {
          Description open = task.process.descriptors.getAny(task.intArgument(0));
          putSpace(task, open instanceof DiskFile file ? file.node() : tree.find("/"));
        });
    registerAttributes(calls);
  }

  private void registerAttributes(Calls calls) {
    calls.on(
        Call.UMASK,
        task -> {
          int old = task.process.umask;
          task.process.umask = task.intArgument(0) & 0777;
          return old;
        });
    Owners owners = new Owners(tree);
    onDone(Call.CHMOD, task -> owners.setMode(task, subject(task, path(task, 0)), 1));
    onDone(Call.FCHMOD, task -> owners.setMode(task, Owners.subjectOf(first(task)), 1));
    onDone(Call.FCHMODAT, task -> owners.setMode(task, subjectAt(task, 0), 2));
    onDone(Call.CHOWN, task -> owners.setOwner(task, subject(task, path(task, 0)), 1));
    onDone(Call.LCHOWN, task -> owners.setOwner(task, new Owners.Named(itself(path(task, 0))), 1));
    onDone(Call.FCHOWN, task -> owners.setOwner(task, Owners.subjectOf(first(task)), 1));
    onDone(Call.FCHOWNAT, task -> owners.setOwner(task, subjectAt(task, task.intArgument(4)), 2));
    onDone(Call.UTIMENSAT, this::setTimes);
    calls.on(
        task -> -EOPNOTSUPP.number, // as on a file system without them
        Call.GETXATTR,
        Call.LGETXATTR,
        Call.FGETXATTR,
        Call.SETXATTR,
        Call.LSETXATTR,
        Call.FSETXATTR,
        Call.LISTXATTR,
        Call.LLISTXATTR,
        Call.FLISTXATTR,
        Call.REMOVEXATTR,
        Call.LREMOVEXATTR,
        Call.FREMOVEXATTR);
  }

  private void on(Call call, Calls.Handler handler) {
    machine.calls.on(call, task -> machine.host.withDisk(() -> handler.handle(task)));
  }

  private void onDone(Call call, Consumer<Task> action) {
    on(
        call,
        task -> {
          action.accept(task);
          return 0;
        });
  }

  private String path(Task task, int index) {
    return disk.absolute(task, Disk.CURRENT_FOLDER, task.textAt(task.argument(index)));
  }

  /** Takes the index of a folder's descriptor, which the path follows. */
  private String pathAt(Task task, int index) {
    return disk.absolute(task, task.intArgument(index), task.textAt(task.argument(index + 1)));
  }

  /** Checks the path for a new link. Only that of a new folder may end in a slash. */
  private String ofLink(String path) {
    ENOENT.failIf(path.endsWith("/") && disk.find(path, false).isEmpty());
    return path;
  }

  /** Follows a link at the end of a path only if a slash comes after it. */
  private Inode itself(String path) {
    return tree.find(path, path.endsWith("/"));
  }

  private void access(Task task, String path, int rights) {
    EINVAL.failIf((rights & ~7) != 0);
    Optional<Description> behind = disk.descriptorBehind(task, path);
    if (behind.isPresent()) {
      UnsupportedCall.refuseIf(
          rights != 0 && behind.get() instanceof DiskFile, "the rights of a descriptor as a path");
      EACCES.failIf((rights & 1) != 0);
    } else {
      Credentials own = task.credentials;
      task.credentials = own.forAccess();
      try {
        tree.access(path, rights);
      } finally {
        task.credentials = own;
      }
    }
  }

  private static Description first(Task task) {
    return task.process.descriptors.get(task.intArgument(0));
  }

  private Owners.Subject subject(Task task, String path) {
    return disk.descriptorBehind(task, path)
        .map(Owners::subjectOf)
        .orElseGet(() -> new Owners.Named(tree.find(path)));
  }

  private Owners.Subject subjectAt(Task task, int flags) {
    return flags == 0 ? subject(task, pathAt(task, 0)) : new Owners.Named(nodeAt(task, flags));
  }

  private static Inode nodeOf(Description open) {
    if (open instanceof DiskFile file) {
      return file.node();
    }
    throw new UnsupportedCall("a descriptor that is no file");
  }

  private static boolean hasEmptyPath(Task task) {
    return task.memory.get(task.argument(1), 1)[0] == 0;
  }

  private Inode nodeAt(Task task, int flags) {
    UnsupportedCall.requireFlags(flags, NO_FOLLOW | NO_AUTOMOUNT | EMPTY_PATH);
    if ((flags & EMPTY_PATH) != 0 && hasEmptyPath(task)) {
      return task.intArgument(0) == Disk.CURRENT_FOLDER
          ? task.process.folder
          : nodeOf(task.process.descriptors.getAny(task.intArgument(0)));
    }
    return (flags & NO_FOLLOW) == 0 ? disk.target(task, pathAt(task, 0)) : itself(pathAt(task, 0));
  }

  private long open(Task task, String path, int flags, int mode) {
    task.process.descriptors.requireRoom(1);
    Description opened = disk.open(task, path, flags, mode);
    if (!(opened instanceof PipeEnd end)
        || end.hasMetPartner()
        || end.has(Description.NON_BLOCKING)) {
      return task.process.descriptors.add(opened, flags);
    }
    task.holdDuringWait(end);
    return machine.await(
        task,
        Wait.until(
            () -> end.hasMetPartner() ? task.process.descriptors.add(end, flags) : Wait.GOES_ON,
            () -> machine.signals.interrupt(task)));
  }

  private void makeNode(Task task, String path, int mode) {
    int kind = mode & KIND_BITS;
    EPERM.failIf(
        (kind == Inode.Kind.DEVICE.bits || kind == BLOCK_DEVICE)
            && !task.credentials.can(Capabilities.CAP_MKNOD));
    UnsupportedCall.refuseIf(kind != Inode.Kind.PIPE.bits, "a node that is no pipe");
    tree.makePipe(ofLink(path), mode & 07777);
  }

  private byte[] statusOf(Task task, String path) {
    return disk.descriptorBehind(task, path)
        .map(Description::status)
        .orElseGet(() -> Status.of(tree.find(path)));
  }

  private void putStatus(Task task) {
    int flags = task.intArgument(3);
    boolean isOfDescriptor = (flags & EMPTY_PATH) != 0 && hasEmptyPath(task);
    byte[] status;
    if (!isOfDescriptor && (flags & ~(EMPTY_PATH | NO_AUTOMOUNT)) == 0) {
      status = statusOf(task, pathAt(task, 0));
    } else if (!isOfDescriptor || task.intArgument(0) == Disk.CURRENT_FOLDER) {
      status = Status.of(nodeAt(task, flags));
    } else {
      status = task.process.descriptors.getAny(task.intArgument(0)).status();
    }
    task.memory.put(task.argument(2), status);
  }

  private void remove(String path, boolean asFolder) {
    ENOTDIR.failIf(path.endsWith("/") && tree.find(path, false).kind != Inode.Kind.FOLDER);
    tree.remove(path, asFolder);
  }

  private void rename(String source, String target, int flags) {
    EINVAL.failIf(flags < 0 || flags > RENAME_EXCHANGE); // as on a file system without whiteouts
    if (flags == RENAME_EXCHANGE) {
      tree.exchange(source, target);
      return;
    }
    Optional<Inode> node = disk.find(source, false).filter(one -> !one.isMounted());
    if (node.isPresent()) {
      EEXIST.failIf(flags == RENAME_NOREPLACE && disk.find(target, false).isPresent());
      ENOTDIR.failIf(
          (source.endsWith("/") || target.endsWith("/")) && node.get().kind != Inode.Kind.FOLDER);
    }
    tree.rename(source, target);
  }

  private String readLink(String path) {
    EINVAL.failIf(path.endsWith("/") && disk.find(path).isPresent());
    return tree.readLink(path);
  }

  /** Takes the index of the buffer, which its length follows. */
  private static long putLink(Task task, String text, int index) {
    byte[] target = text.getBytes(StandardCharsets.UTF_8);
    EINVAL.failIf(task.intArgument(index + 1) <= 0);
    int count = Math.min(target.length, task.intArgument(index + 1));
    task.memory.put(task.argument(index), Arrays.copyOf(target, count));
    return count;
  }

  private void enter(Task task, Inode folder, String path) {
    ENOTDIR.failIf(folder.kind != Inode.Kind.FOLDER);
    tree.access(tree.pathTo(folder, path), 1);
    task.process.folder = folder;
    task.process.folderPath = path;
  }

  private long putFolder(Task task) {
    ENOENT.failIf(task.process.folder.linkCount() == 0);
    byte[] path = Struct.ofText(disk.pathTo(task, Disk.CURRENT_FOLDER));
    ERANGE.failIf(path.length > task.argument(1));
    task.memory.put(task.argument(0), path);
    return path.length;
  }

  private void putSpace(Task task, Inode node) {
    long ext4 = 0xef53;
    long proc = 0x9fa0;
    long tmpfs = 0x01021994;
    long inodes = 1 << 24;
    long block = Volume.BLOCK_BYTES;
    Tmpfs memory = node.tmpfs();
    long free =
        memory == null
            ? (node.isOnDisk() ? machine.host.disk().freeBytes(0) : 0)
            : memory.root().equals(disk.sharedFiles.root())
                ? disk.sharedFiles.freeBytes()
                : memory.freeBytes(0);
    long validFlags = 0x20 | (node.isMounted() ? 1 : 0);
    task.memory.put(
        task.argument(1),
        Struct.ofLongs(
            (node.path() + "/").startsWith(SystemFiles.PROC + "/")
                ? proc
                : node.isInMemory() ? tmpfs : ext4,
            block,
            (memory == null ? machine.host.diskBytes() : memory.sizeBytes) / block,
            free / block,
            free / block,
            inodes,
            inodes,
            0,
            FileTree.NAME_BYTES_MAX,
            block,
            validFlags,
            0,
            0,
            0,
            0));
  }

  private void setTimes(Task task) {
    Inode node = task.argument(1) == 0 ? nodeOf(first(task)) : nodeAt(task, task.intArgument(3));
    long at = task.argument(2);
    long first = at == 0 ? NOW : task.memory.getLong(at + Long.BYTES);
    long second = at == 0 ? NOW : task.memory.getLong(at + 3 * Long.BYTES);
    if (first == OMIT && second == OMIT) {
      return;
    } else if (first == NOW
        && second == NOW
        && !node.isMounted()
        && !task.credentials.forFiles().owns(node)) {
      tree.touch(node);
      return;
    }
    long accessed = timeAt(task, at, node.attributes().accessedNanos());
    long modified =
        timeAt(task, at == 0 ? 0 : at + 2 * Long.BYTES, node.attributes().modifiedNanos());
    EPERM.failIf(!task.credentials.forFiles().owns(node));
    tree.setAttributes(node, old -> old.withTimes(accessed, modified));
  }

  private long timeAt(Task task, long at, long oldNanos) {
    long fraction = at == 0 ? NOW : task.memory.getLong(at + Long.BYTES);
    if (fraction == NOW) {
      return machine.host.wallNanos();
    } else if (fraction == OMIT) {
      return oldNanos;
    }
    long seconds = task.memory.getLong(at);
    EINVAL.failIf(fraction < 0 || fraction >= TimeUnit.SECONDS.toNanos(1));
    UnsupportedCall.refuseIf(
        seconds < Integer.MIN_VALUE || seconds > SECONDS_MAX,
        "a file's time before 1902 or after 2241");
    return TimeUnit.SECONDS.toNanos(seconds) + fraction;
  }
}
