package dev.cascade.linux.file;

import static dev.cascade.os.Errno.EINVAL;
import static dev.cascade.os.Errno.EISDIR;
import static dev.cascade.os.Errno.ELOOP;
import static dev.cascade.os.Errno.ENOENT;
import static dev.cascade.os.Errno.ENOTDIR;
import static dev.cascade.os.Errno.ENXIO;

import dev.cascade.linux.kernel.Description;
import dev.cascade.linux.kernel.GuestProcess;
import dev.cascade.linux.kernel.Machine;
import dev.cascade.linux.kernel.Signals;
import dev.cascade.linux.kernel.Task;
import dev.cascade.linux.kernel.UnsupportedCall;
import dev.cascade.linux.kernel.Wait;
import dev.cascade.linux.ptrace.RealMemory;
import dev.cascade.os.Errno;
import dev.cascade.os.fs.FileTree;
import dev.cascade.os.fs.Inode;
import dev.cascade.os.fs.OpenFile;
import dev.cascade.os.fs.OpenFile.Flag;
import dev.cascade.os.fs.Volume;
import dev.cascade.os.fs.Watcher;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The files that a program sees: those of its host, and the installed software. */
public final class Disk {
  /** AT_FDCWD. */
  public static final int CURRENT_FOLDER = -100;

  /** The right to write, for access(2). */
  public static final int WRITE = 2;

  // Flags of open(2)
  private static final int DATA_SYNC = 0x1000;
  public static final int DIRECT = 0x4000;
  private static final int FOLDER = 0x10000;
  private static final int NO_FOLLOW = 0x20000;
  private static final int NO_ACCESS_TIME = 0x40000;
  private static final int SYNC = 0x100000;
  private static final int O_TMPFILE = 0x400000;

  // These two mean nothing here. Linux forgets the first, and always reports the second.
  private static final int NO_TERMINAL = 0x100;
  private static final int LARGE_FILE = 0x8000;

  private static final int KNOWN =
      Description.ACCESS
          | Description.CREATE
          | Description.EXCLUSIVE
          | Description.TRUNCATE
          | Description.APPEND
          | Description.NON_BLOCKING
          | Description.CLOSE_ON_EXEC
          | DATA_SYNC
          | FOLDER
          | NO_FOLLOW
          | NO_ACCESS_TIME
          | SYNC
          | O_TMPFILE
          | NO_TERMINAL
          | LARGE_FILE;

  /** The time after which a watch sees what another container has changed; a guess. */
  private static final long WATCH_NANOS = 100_000_000;

  // Guesses
  private static final int TEXT_BYTES_MAX = 16 << 20;
  private static final int LINKS_TO_DESCRIPTOR_MAX = 4;

  static final List<String> STREAMS = List.of("/dev/stdin", "/dev/stdout", "/dev/stderr");
  private static final Pattern DESCRIPTOR =
      Pattern.compile("/(?:dev|proc/(?:self|thread-self|(\\d{1,9})))/fd/(\\d{1,9})");

  public final SystemMounts mounts;
  public final FileTree tree;
  public final FileCopies copies;

  /** The holders of flock(2), each with whether it excludes others. */
  final Map<DiskFile, Boolean> locks = new LinkedHashMap<>();

  public final RecordLocks recordLocks;

  /** The named pipes that are open. */
  final Map<Inode, Pipe> pipes = new LinkedHashMap<>();

  final List<Inotify> inotifies = new ArrayList<>();

  /** Closed files whose locks last until their last mapping is gone. */
  private final List<DiskFile> closedHolders = new ArrayList<>();

  public final Machine machine;
  public final SharedFiles sharedFiles;

  public Disk(Machine machine) {
    this.machine = machine;
    this.copies = new FileCopies(machine);
    this.recordLocks = new RecordLocks(this);
    this.sharedFiles = new SharedFiles(this);
    this.mounts = new SystemMounts(machine, sharedFiles);
    this.tree = new FileTree(machine.host.volume(), machine.host.disk(), mounts);
    tree.actAs(() -> machine.credentials().forFiles());
  }

  /** Ends the locks of a file that has lost its last descriptor, unless a mapping keeps them. */
  void closed(DiskFile file) {
    if (file.wasMapped
        && !machine.isEnding
        && (locks.containsKey(file) || recordLocks.hasOwner(file))) {
      closedHolders.add(file);
      unlockUnmapped(file.node());
    } else {
      unlock(file);
    }
  }

  /**
   * Precedes each look at a file's locks, as munmap does not stop. A thread that waits for a lock
   * looks again whenever another has run, so it misses no munmap.
   */
  void unlockUnmapped(Inode node) {
    var unused =
        machine.host.withDisk(
            () -> {
              machine.host.volume().claim(node);
              return 0;
            });
    if (closedHolders.stream().anyMatch(one -> one.node().number == node.number)) {
      List<DiskFile> unmapped = new ArrayList<>(closedHolders);
      for (GuestProcess process : machine.processes.all()) {
        if (!process.hasEnded()) {
          for (long start : RealMemory.startsOfFilesIn(process.threads.get(0).real)) {
            process.space.fileAt(start).ifPresent(unmapped::remove);
          }
        }
      }
      closedHolders.removeAll(unmapped);
      unmapped.forEach(this::unlock);
    }
  }

  private void unlock(DiskFile file) {
    locks.remove(file);
    recordLocks.release(file, file.node());
  }

  /** Joins a path to the folder with a descriptor, and prepares the tree for the caller. */
  public String absolute(Task task, int folder, String path) {
    ENOENT.failIf(path.isEmpty());
    tree.setUmask(task.process.umask);
    String whole = path;
    if (!path.startsWith("/")) {
      whole = pathTo(task, folder) + "/" + path;
    }
    if (path.endsWith("/")) {
      ENOTDIR.failIf(find(whole).filter(node -> node.kind != Inode.Kind.FOLDER).isPresent());
    }
    return whole;
  }

  /** Takes a descriptor, or CURRENT_FOLDER. */
  String pathTo(Task task, int folder) {
    if (folder == CURRENT_FOLDER) {
      return tree.pathTo(task.process.folder, task.process.folderPath);
    }
    DiskFile open = folderOf(task, folder);
    return tree.pathTo(open.node(), open.reachedAt);
  }

  static DiskFile folderOf(Task task, int descriptor) {
    if (task.process.descriptors.getAny(descriptor) instanceof DiskFile file
        && file.node().kind == Inode.Kind.FOLDER) {
      return file;
    }
    throw ENOTDIR.failure();
  }

  /** Follows all links, also one in /proc to an open file that has no name. */
  Inode target(Task task, String path) {
    return descriptorAt(task, path).orElse(null) instanceof DiskFile file
        ? file.node()
        : tree.find(path);
  }

  public Optional<Inode> find(String path) {
    return find(path, true);
  }

  public Optional<Inode> find(String path, boolean followsLink) {
    try {
      return Optional.of(tree.find(path, followsLink));
    } catch (Errno.Failure missing) {
      return Optional.empty();
    }
  }

  /** Returns what a path such as /dev/stdout or /dev/fd/3 names; empty for other paths. */
  Optional<Description> descriptorAt(Task task, String path) {
    Matcher descriptor = DESCRIPTOR.matcher(path);
    boolean matches = descriptor.matches();
    int number = matches ? Integer.parseInt(descriptor.group(2)) : STREAMS.indexOf(path);
    Optional<Task> owner =
        matches && descriptor.group(1) != null
            ? machine.processes.threadWith(Integer.parseInt(descriptor.group(1)))
            : Optional.of(task);
    Optional<Description> open = owner.map(one -> one.process.descriptors.find(number));
    ENOENT.failIf(number >= 0 && open.isEmpty());
    return open;
  }

  /** The same, also through links, as images have them from their log files to /dev/stdout. */
  Optional<Description> descriptorBehind(Task task, String path) {
    String next = path;
    for (int links = 0; links < LINKS_TO_DESCRIPTOR_MAX; links++) {
      Optional<Description> open = descriptorAt(task, next);
      Inode link = open.isPresent() ? null : find(next, false).orElse(null);
      if (link == null || link.kind != Inode.Kind.LINK) {
        return open;
      }
      next =
          link.target().startsWith("/")
              ? link.target()
              : FileTree.normal(link.path() + "/../" + link.target());
    }
    return Optional.empty();
  }

  /** Takes an absolute path. */
  public Description open(Task task, String path, int flags, int mode) {
    if ((flags & Description.O_PATH) != 0) {
      return openPath(task, path, flags & (Description.O_PATH | FOLDER | NO_FOLLOW));
    }
    EINVAL.failIf((flags & DIRECT) != 0); // as on a file system without it
    UnsupportedCall.requireFlags(flags, KNOWN);
    UnsupportedCall.refuseIf(FileTree.normal(path).equals("/dev/ptmx"), "a pseudoterminal");
    UnsupportedCall.refuseIf(
        (flags & Description.ACCESS) == Description.ACCESS, "the access mode 3");
    boolean creates = (flags & Description.CREATE) != 0;
    EINVAL.failIf(creates && (flags & FOLDER) != 0);
    if ((flags & O_TMPFILE) != 0) {
      EINVAL.failIf((flags & FOLDER) == 0 || (flags & Description.ACCESS) == Description.READ_ONLY);
      return openNameless(tree.find(path, (flags & NO_FOLLOW) == 0), flags, mode & 07777);
    }
    EISDIR.failIf(creates && path.endsWith("/"));
    boolean followsLink =
        (flags & NO_FOLLOW) == 0 && !(creates && flagsOf(flags).contains(Flag.EXCL));
    Optional<Description> behind =
        followsLink ? descriptorBehind(task, path) : descriptorAt(task, path);
    if (behind.isPresent()) {
      return reopen(task, behind.get(), flags);
    }
    ENOENT.failIf(creates && SystemFiles.contains(FileTree.normal(path)) && find(path).isEmpty());
    Set<Flag> named = flagsOf(path.endsWith("/") ? flags & ~NO_FOLLOW : flags);
    if (!creates || !named.contains(Flag.EXCL)) {
      find(path, !named.contains(Flag.NOFOLLOW)).ifPresent(node -> requireFit(path, node, flags));
    }
    return describe(tree.open(path, named, mode & 07777), named, flags);
  }

  private Description describe(OpenFile open, Set<Flag> named, int flags) {
    if (open.node.kind == Inode.Kind.PIPE) {
      open.close();
      return openPipe(open.node, (flags & ~NO_TERMINAL) | LARGE_FILE);
    } else if (named.contains(Flag.TRUNC)) {
      copies.changed(open.node);
    }
    open.node.notice(Watcher.IN_OPEN);
    return new DiskFile(this, open, named, (flags & ~NO_TERMINAL) | LARGE_FILE);
  }

  Description openNameless(Inode folder, int flags, int mode) {
    Set<Flag> named = flagsOf(flags);
    return describe(tree.openNameless(folder, named, mode), named, flags);
  }

  private Description openPath(Task task, String path, int flags) {
    boolean followsLink = (flags & NO_FOLLOW) == 0 || path.endsWith("/");
    UnsupportedCall.refuseIf(
        followsLink
            && descriptorAt(task, path).filter(one -> !(one instanceof DiskFile)).isPresent(),
        "O_PATH for a descriptor that is no file");
    Inode node = followsLink ? target(task, path) : tree.find(path, false);
    ENOTDIR.failIf((flags & FOLDER) != 0 && node.kind != Inode.Kind.FOLDER);
    return new DiskFile(this, tree.hold(node), Set.of(), flags);
  }

  private PipeEnd openPipe(Inode name, int flags) {
    ENXIO.failIf(
        (flags & (Description.ACCESS | Description.NON_BLOCKING))
                == (Description.WRITE_ONLY | Description.NON_BLOCKING)
            && !(pipes.containsKey(name) && pipes.get(name).hasReader()));
    return new PipeEnd(
        machine,
        pipes.computeIfAbsent(name, any -> new Pipe()),
        name,
        flags,
        () -> pipes.remove(name));
  }

  /** Makes the checks that the tree leaves out, as no JVM needs them. */
  private void requireFit(String path, Inode node, int flags) {
    ENOTDIR.failIf((flags & FOLDER) != 0 && node.kind != Inode.Kind.FOLDER);
    EISDIR.failIf(
        (flags & (Description.CREATE | Description.TRUNCATE)) != 0
            && node.kind == Inode.Kind.FOLDER);
    Errno.EPERM.failIf(
        (flags & NO_ACCESS_TIME) != 0 && !machine.credentials().forFiles().owns(node));
    ENXIO.failIf(node.kind == Inode.Kind.SOCKET || SystemMounts.isTerminal(node));

    if ((flags & Description.TRUNCATE) != 0 && node.kind == Inode.Kind.FILE) {
      tree.access(path, WRITE);
    }
  }

  /** Opens the file behind a descriptor. A pipe gets no new description, so its flags must fit. */
  private Description reopen(Task task, Description open, int flags) {
    if (open instanceof DiskFile file) {
      String path = file.node().path();
      if (find(path, false).filter(node -> node.number == file.node().number).isPresent()) {
        ELOOP.failIf(file.node().kind == Inode.Kind.LINK);
        return open(task, path, flags, 0);
      }
      UnsupportedCall.refuseIf(
          file.node().kind != Inode.Kind.FILE || (flags & (FOLDER | Description.EXCLUSIVE)) != 0,
          "the descriptor of something deleted as a path");
      Set<Flag> named = flagsOf(flags);
      return describe(tree.open(file.node(), named), named, flags);
    }
    ENXIO.failIf(open.isSocket());
    int mustFit = Description.ACCESS | Description.NON_BLOCKING;
    UnsupportedCall.refuseIf(
        !(open instanceof Output)
            && !(open instanceof PipeEnd && ((open.flags ^ flags) & mustFit) == 0),
        "a descriptor as a path, with other flags");
    return open;
  }

  private static Set<Flag> flagsOf(int flags) {
    Set<Flag> named = EnumSet.noneOf(Flag.class);
    for (Flag flag : Flag.values()) {
      int bit =
          switch (flag) {
            case WRONLY -> Description.WRITE_ONLY;
            case RDWR -> Description.READ_WRITE;
            case CREAT -> Description.CREATE;
            case EXCL -> Description.EXCLUSIVE;
            case TRUNC -> Description.TRUNCATE;
            case APPEND -> Description.APPEND;
            case NOFOLLOW -> NO_FOLLOW;
            case SYNC -> SYNC;
            case DSYNC -> DATA_SYNC;
            case NOATIME -> NO_ACCESS_TIME;
          };
      if ((flags & bit) != 0) {
        named.add(flag);
      }
    }
    return named;
  }

  void resize(Task task, OpenFile file, long size) {
    if (size > file.node.size() && size > task.process.limits.fileBytes()) {
      throw exceedFileLimit(task);
    }
    file.resize(size);
    copies.changed(file.node);
  }

  /** Sends the signal for a file that would exceed RLIMIT_FSIZE, and returns the error. */
  Errno.Failure exceedFileLimit(Task task) {
    machine.signals.send(task, Signals.info(Signals.SIGXFSZ, Signals.SI_USER, task.process, 0));
    return Errno.EFBIG.failure();
  }

  /** Lets a thread wait for a sync. As on Linux, no signal ends that wait. */
  public long await(Task task, Optional<Volume.Sync> sync, long result) {
    if (sync.isEmpty()) {
      return result;
    }
    AtomicBoolean isSafe = new AtomicBoolean();
    machine.host.sync(
        sync.get(),
        () -> {
          isSafe.set(true);
          machine.changed();
        });
    return machine.await(task, Wait.until(() -> isSafe.get() ? result : Wait.GOES_ON));
  }

  /** Follows the end of all processes. */
  public void close() {
    sharedFiles.close();
    copies.close();
  }

  /** Precedes each turn. */
  public void beginTurn() {
    copies.beginTurn();
    inotifies.forEach(Inotify::report);
  }

  /** The latest time for the next turn. */
  public long nextTurnNanos() {
    return inotifies.stream().anyMatch(Inotify::awaitsOthers)
        ? machine.nowNanos + WATCH_NANOS
        : Wait.NEVER;
  }

  /** Reads a small file of settings, whatever its rights; empty if there is none. */
  public Optional<String> textOf(String path) {
    return find(path)
        .filter(node -> node.kind == Inode.Kind.FILE && node.size() <= TEXT_BYTES_MAX)
        .map(
            node -> {
              OpenFile file = tree.hold(node);
              try {
                return new String(file.read(0, (int) node.size()), StandardCharsets.UTF_8);
              } finally {
                file.close();
              }
            });
  }
}
