package dev.cascade.jvm.disk;

import static dev.cascade.jvm.disk.UnixCalls.UNIX;
import static dev.cascade.jvm.disk.UnixCalls.bytes;
import static dev.cascade.jvm.disk.UnixCalls.nodeOf;
import static dev.cascade.jvm.disk.UnixCalls.pathAt;
import static dev.cascade.jvm.disk.UnixCalls.text;
import static dev.cascade.jvm.hook.Hook.At.INSTEAD;
import static dev.cascade.jvm.hook.Internals.UNSAFE;
import static dev.cascade.os.Errno.ENOTDIR;

import dev.cascade.jvm.hook.Hook;
import dev.cascade.jvm.process.GuestJvm;
import dev.cascade.os.Errno;
import dev.cascade.os.fs.Inode;
import dev.cascade.os.fs.OpenFile;
import dev.cascade.os.fs.OpenFile.Flag;
import java.io.IOException;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The native methods of java.nio.file that open, name, list and copy files. */
public final class PathHooks {
  /**
   * IOStatus.UNSUPPORTED_CASE; the JDK would remember a plain "unsupported" for real threads too.
   */
  private static final int NO_DIRECT_COPY = -6;

  static {
    // These have initializers, which no emulated thread may be the first to run.
    List.of(UnixCalls.class, Errno.class, Flag.class, Inode.Kind.class)
        .forEach(UNSAFE::ensureClassInitialized);
  }

  private PathHooks() {}

  @Hook(at = INSTEAD, of = UNIX + "open0")
  public static int open(long path, int bits, int mode) throws IOException {
    return openAt(-1, path, bits, mode);
  }

  @Hook(at = INSTEAD, of = UNIX + "openat0")
  public static int openAt(int folder, long name, int bits, int mode) throws IOException {
    String path = pathAt(folder, name);
    return UnixCalls.call(
        files -> {
          Set<Flag> flags = EnumSet.allOf(Flag.class);
          flags.removeIf(flag -> !UnixCalls.has(bits, "O_" + flag));
          return files.add(files.tree.open(path, flags, mode));
        });
  }

  /** The JDK duplicates only folders, which have no position. */
  @Hook(at = INSTEAD, of = UNIX + "dup")
  public static int duplicate(int descriptor) throws IOException {
    OpenFile file = FileHandle.of(descriptor).file;
    return UnixCalls.call(files -> files.add(file.again()));
  }

  @Hook(
      at = INSTEAD,
      of = {UNIX + "close0", UNIX + "closedir"})
  public static void close(long descriptor) throws IOException {
    GuestJvm.current().descriptors().close((int) descriptor);
  }

  @Hook(at = INSTEAD, of = UNIX + "opendir0")
  public static long openFolder(long path) throws IOException {
    UnixCalls.run(tree -> ENOTDIR.failIf(tree.find(text(path)).kind != Inode.Kind.FOLDER));
    return open(path, 0, 0);
  }

  @Hook(at = INSTEAD, of = UNIX + "fdopendir")
  public static long asFolder(int descriptor) throws IOException {
    if (nodeOf(descriptor).kind != Inode.Kind.FOLDER) {
      throw UnixCalls.fail(ENOTDIR);
    }
    return descriptor;
  }

  @Hook(at = INSTEAD, of = UNIX + "readdir")
  public static byte @Nullable [] nextName(long folder) throws IOException {
    String name = FileHandle.of((int) folder).nextName();
    return name == null ? null : bytes(name);
  }

  @Hook(at = INSTEAD, of = UNIX + "mkdir0")
  public static void makeFolder(long path, int mode) {
    UnixCalls.run(tree -> tree.makeFolder(text(path), mode));
  }

  @Hook(at = INSTEAD, of = UNIX + "rmdir0")
  public static void removeFolder(long path) {
    UnixCalls.run(tree -> tree.remove(text(path), true));
  }

  @Hook(at = INSTEAD, of = UNIX + "unlink0")
  public static void remove(long path) {
    UnixCalls.run(tree -> tree.remove(text(path), false));
  }

  @Hook(at = INSTEAD, of = UNIX + "unlinkat0")
  public static void removeAt(int folder, long name, int flags) throws IOException {
    String path = pathAt(folder, name);
    UnixCalls.run(tree -> tree.remove(path, UnixCalls.has(flags, "AT_REMOVEDIR")));
  }

  @Hook(at = INSTEAD, of = UNIX + "rename0")
  public static void rename(long source, long target) throws IOException {
    renameAt(-1, source, -1, target);
  }

  @Hook(at = INSTEAD, of = UNIX + "renameat0")
  public static void renameAt(int folder, long name, int newFolder, long newName)
      throws IOException {
    String source = pathAt(folder, name);
    String target = pathAt(newFolder, newName);
    UnixCalls.run(tree -> tree.rename(source, target));
  }

  @Hook(at = INSTEAD, of = UNIX + "link0")
  public static void link(long existing, long path) {
    UnixCalls.run(tree -> tree.link(text(existing), text(path)));
  }

  @Hook(at = INSTEAD, of = UNIX + "symlink0")
  public static void symbolicLink(long target, long path) {
    UnixCalls.run(tree -> tree.symbolicLink(text(target), text(path)));
  }

  @Hook(at = INSTEAD, of = UNIX + "readlink0")
  public static byte[] readLink(long path) {
    return bytes(UnixCalls.call(files -> files.tree.readLink(text(path))));
  }

  @Hook(at = INSTEAD, of = UNIX + "realpath0")
  public static byte[] realPath(long path) {
    return bytes(UnixCalls.call(files -> files.tree.realPath(text(path))));
  }

  @Hook(
      at = INSTEAD,
      of = {"sun/nio/fs/LinuxFileSystem.directCopy", "sun/nio/fs/BsdFileSystem.directCopy"})
  public static int copyDirectly() {
    return NO_DIRECT_COPY;
  }

  @Hook(at = INSTEAD, of = "sun/nio/fs/UnixFileSystem.bufferedCopy0")
  public static void copy(int target, int source) throws IOException {
    OpenFile from = FileHandle.of(source).file;
    OpenFile to = FileHandle.of(target).file;
    while (to.position() < from.node.size()) {
      UnixCalls.run(
          tree -> to.write(OpenFile.HERE, from.read(to.position(), FileHandle.WRITE_BYTES_MAX)));
    }
  }

  /** Only Linux has the target. */
  @Hook(at = INSTEAD, of = "sun/nio/fs/LinuxNativeDispatcher.posix_fadvise", isOptional = true)
  public static int advise() {
    return 0;
  }

  /** The real texts depend on the machine's language. */
  @Hook(at = INSTEAD, of = UNIX + "strerror")
  public static byte[] errorText(int number) {
    return bytes(
        Stream.of(Errno.values())
            .filter(one -> UnixCalls.numberOf(one) == number)
            .map(one -> one.text)
            .findFirst()
            .orElse("Unknown error " + number));
  }
}
