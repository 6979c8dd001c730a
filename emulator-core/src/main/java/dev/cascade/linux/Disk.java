package dev.cascade.linux;

import static dev.cascade.os.Errno.EINVAL;
import static dev.cascade.os.Errno.ENOENT;
import static dev.cascade.os.Errno.ENOTDIR;
import static dev.cascade.os.Errno.EOPNOTSUPP;

import dev.cascade.os.Errno;
import dev.cascade.os.fs.FileTree;
import dev.cascade.os.fs.Inode;
import dev.cascade.os.fs.OpenFile;
import dev.cascade.os.fs.OpenFile.Flag;
import dev.cascade.os.fs.Volume;
import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.StandardCharsets;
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
final class Disk {
  /** The folder in which a program starts. */
  static final String HOME = "/data";

  /** AT_FDCWD. */
  static final int CURRENT_FOLDER = -100;

  // Flags of open(2)
  private static final int DATA_SYNC = 0x1000;
  private static final int DIRECT = 0x4000;
  private static final int FOLDER = 0x10000;
  private static final int NO_FOLLOW = 0x20000;
  private static final int SYNC = 0x100000;
  private static final int PATH_ONLY = 0x200000;
  private static final int NAMELESS = 0x400000;

  /** O_NOCTTY and O_LARGEFILE, which mean nothing here. */
  private static final int HARMLESS = 0x100 | 0x8000;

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
          | SYNC
          | HARMLESS;

  private static final int PATH_BYTES_MAX = 4096;
  private static final List<String> STREAMS = List.of("/dev/stdin", "/dev/stdout", "/dev/stderr");
  private static final Pattern DESCRIPTOR = Pattern.compile("/(?:dev|proc/self)/fd/(\\d{1,9})");

  final FileTree tree;

  /** The holders of flock(2), each with whether it excludes others. */
  final Map<DiskFile, Boolean> locks = new LinkedHashMap<>();

  private final Machine machine;

  Disk(Machine machine) {
    this.machine = machine;
    this.tree =
        new FileTree(
            machine.host.volume(), machine.host.disk(), new Software(machine), Machine.USER);
  }

  static String textAt(Task task, long at) {
    try {
      return StandardCharsets.UTF_8
          .newDecoder()
          .decode(ByteBuffer.wrap(task.memory.getText(at, PATH_BYTES_MAX)))
          .toString();
    } catch (CharacterCodingException other) {
      throw new UnsupportedCall("a name that is not UTF-8");
    }
  }

  /** Joins a path to the folder with a descriptor, and prepares the tree for the caller. */
  String absolute(Task task, int folder, String path) {
    ENOENT.failIf(path.isEmpty());
    tree.setUmask(task.process.umask);
    String whole = path;
    if (!path.startsWith("/")) {
      Inode start =
          folder == CURRENT_FOLDER
              ? task.process.folder
              : task.process.descriptors.get(folder, DiskFile.class, Errno.ENOTDIR).node();
      ENOTDIR.failIf(start.kind != Inode.Kind.FOLDER);
      ENOENT.failIf(start.linkCount() == 0);
      whole = start.path() + "/" + path;
    }
    if (path.endsWith("/")) {
      ENOTDIR.failIf(find(whole).filter(node -> node.kind != Inode.Kind.FOLDER).isPresent());
    }
    return whole;
  }

  Optional<Inode> find(String path) {
    try {
      return Optional.of(tree.find(path));
    } catch (Errno.Failure missing) {
      return Optional.empty();
    }
  }

  /** Takes an absolute path. */
  Description open(Task task, String path, int flags, int mode) {
    EINVAL.failIf((flags & DIRECT) != 0); // as on a file system without these two
    EOPNOTSUPP.failIf((flags & NAMELESS) != 0);
    UnsupportedCall.requireFlags(flags, KNOWN | ((flags & FOLDER) != 0 ? PATH_ONLY : 0));
    Matcher descriptor = DESCRIPTOR.matcher(path);
    if (descriptor.matches() || STREAMS.contains(path)) {
      Description open =
          task.process.descriptors.find(
              descriptor.matches() ? Integer.parseInt(descriptor.group(1)) : STREAMS.indexOf(path));
      if (open == null) {
        throw ENOENT.failure();
      }
      return open instanceof DiskFile file ? open(task, file.node().path(), flags, mode) : open;
    } else if (SharedFiles.contains(FileTree.normal(path))) {
      return machine.sharedFiles.open(FileTree.normal(path), flags, mode & ~task.process.umask);
    }
    Set<Flag> named = flagsOf(flags);
    OpenFile open = tree.open(path, named, mode & 07777);
    boolean isWrongKind = (flags & FOLDER) != 0 && open.node.kind != Inode.Kind.FOLDER;
    if (isWrongKind || open.node.kind == Inode.Kind.SOCKET) {
      open.close();
      throw (isWrongKind ? Errno.ENOTDIR : Errno.ENXIO).failure();
    }
    return new DiskFile(machine, open, named, flags);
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
          };
      if ((flags & bit) != 0) {
        named.add(flag);
      }
    }
    return named;
  }

  /** Lets a thread wait for a sync. As on Linux, no signal ends that wait. */
  long await(Task task, Optional<Volume.Sync> sync, long result) {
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
}
