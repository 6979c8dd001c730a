package dev.cascade.jvm.disk;

import static dev.cascade.jvm.disk.UnixCalls.UNIX;
import static dev.cascade.jvm.disk.UnixCalls.bytes;
import static dev.cascade.jvm.disk.UnixCalls.nodeOf;
import static dev.cascade.jvm.disk.UnixCalls.pathAt;
import static dev.cascade.jvm.disk.UnixCalls.setInt;
import static dev.cascade.jvm.disk.UnixCalls.setLong;
import static dev.cascade.jvm.disk.UnixCalls.text;
import static dev.cascade.jvm.hook.Hook.At.INSTEAD;
import static dev.cascade.jvm.hook.Internals.UNSAFE;
import static dev.cascade.os.Errno.ENODATA;
import static dev.cascade.os.Errno.ENOENT;
import static dev.cascade.os.fs.Volume.BLOCK_BYTES;

import dev.cascade.jvm.hook.Hook;
import dev.cascade.jvm.hook.Internals;
import dev.cascade.os.fs.Inode;
import java.io.IOException;
import java.lang.reflect.Field;
import java.util.List;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/**
 * The native methods of java.nio.file for the attributes of files and disks. The only user is root.
 */
@SuppressWarnings("DoNotCallSuggester") // rewritten code calls the hooks that always throw
public final class AttributeHooks {
  private static final String ROOT = "root";
  private static final long TMPFS_DEVICE = 4;
  private static final long SECOND_NANOS = 1_000_000_000;

  /** The fields for the time of birth differ between updates of a release. */
  private static final List<String> FIELDS =
      Stream.of(Internals.type("sun/nio/fs/UnixFileAttributes").getDeclaredFields())
          .map(Field::getName)
          .toList();

  private AttributeHooks() {}

  private static Inode find(long path, boolean followsLink) {
    return UnixCalls.call(files -> files.tree.find(text(path), followsLink));
  }

  private static Inode findAt(int folder, long name, int flags) throws IOException {
    String path = pathAt(folder, name);
    return UnixCalls.call(
        files -> files.tree.find(path, !UnixCalls.has(flags, "AT_SYMLINK_NOFOLLOW")));
  }

  private static void describe(Inode node, Object into) {
    Inode.Attributes attributes = node.attributes();
    setInt(into, "st_mode", node.kind.bits | attributes.mode());
    setInt(into, "st_nlink", node.linkCount());
    setInt(into, "st_uid", attributes.user());
    setInt(into, "st_gid", attributes.group());
    setLong(into, "st_dev", node.isMounted() ? 2 : node.isInMemory() ? TMPFS_DEVICE : 1);
    setLong(into, "st_ino", node.serial());
    setLong(into, "st_size", node.size());
    setTime(into, "st_atime", attributes.accessedNanos());
    setTime(into, "st_mtime", attributes.modifiedNanos());
    setTime(into, "st_ctime", node.changedNanos());
    setLong(into, "st_birthtime_sec", node.createdNanos / SECOND_NANOS);
    if (FIELDS.contains("st_birthtime_nsec")) {
      setTime(into, "st_birthtime", node.createdNanos);
    }
    if (FIELDS.contains("birthtime_available")) {
      UNSAFE.putBoolean(
          into, UNSAFE.objectFieldOffset(into.getClass(), "birthtime_available"), true);
    }
  }

  private static void setTime(Object into, String field, long nanos) {
    setLong(into, field + "_sec", Math.floorDiv(nanos, SECOND_NANOS));
    setLong(into, field + "_nsec", Math.floorMod(nanos, SECOND_NANOS));
  }

  private static void set(Inode node, UnaryOperator<Inode.Attributes> change) {
    UnixCalls.run(tree -> tree.setAttributes(node, change));
  }

  @Hook(at = INSTEAD, of = UNIX + "stat0(JLsun/nio/fs/UnixFileAttributes;)I")
  public static int statOrError(long path, Object into) {
    return UnixCalls.errorOf(tree -> describe(tree.find(text(path)), into));
  }

  @Hook(at = INSTEAD, of = UNIX + "lstat0")
  public static void statLink(long path, Object into) {
    describe(find(path, false), into);
  }

  @Hook(at = INSTEAD, of = UNIX + "fstat")
  public static void statOpen(int descriptor, Object into) throws IOException {
    describe(nodeOf(descriptor), into);
  }

  @Hook(at = INSTEAD, of = UNIX + "fstatat0")
  public static void statAt(int folder, long name, int flags, Object into) throws IOException {
    describe(findAt(folder, name, flags), into);
  }

  @Hook(at = INSTEAD, of = UNIX + "access0(JI)I")
  public static int accessOrError(long path, int bits) {
    return UnixCalls.errorOf(tree -> tree.access(text(path), bits));
  }

  @Hook(at = INSTEAD, of = UNIX + "chmod0")
  public static void setMode(long path, int mode) {
    set(find(path, true), old -> old.withMode(mode));
  }

  @Hook(at = INSTEAD, of = UNIX + "fchmod")
  public static void setModeOfOpen(int descriptor, int mode) throws IOException {
    set(nodeOf(descriptor), old -> old.withMode(mode));
  }

  @Hook(at = INSTEAD, of = UNIX + "fchmodat0")
  public static void setModeAt(int folder, long name, int mode, int flags) throws IOException {
    set(findAt(folder, name, flags), old -> old.withMode(mode));
  }

  @Hook(at = INSTEAD, of = UNIX + "chown0")
  public static void setOwner(long path, int user, int group) {
    set(find(path, true), old -> old.withOwner(user, group));
  }

  @Hook(at = INSTEAD, of = UNIX + "lchown0")
  public static void setOwnerOfLink(long path, int user, int group) {
    set(find(path, false), old -> old.withOwner(user, group));
  }

  @Hook(at = INSTEAD, of = UNIX + "fchown")
  public static void setOwnerOfOpen(int descriptor, int user, int group) throws IOException {
    set(nodeOf(descriptor), old -> old.withOwner(user, group));
  }

  @Hook(at = INSTEAD, of = UNIX + "futimens")
  public static void setNanosOfOpen(int descriptor, long accessed, long modified)
      throws IOException {
    set(nodeOf(descriptor), old -> old.withTimes(accessed, modified));
  }

  @Hook(at = INSTEAD, of = UNIX + "utimensat0")
  public static void setNanosAt(int folder, long name, long accessed, long modified, int flags)
      throws IOException {
    set(findAt(folder, name, flags), old -> old.withTimes(accessed, modified));
  }

  @Hook(
      at = INSTEAD,
      of = {UNIX + "getpwuid", UNIX + "getgrgid"})
  public static byte[] nameOf(int id) {
    if (id != 0) {
      throw UnixCalls.fail(ENOENT);
    }
    return bytes(ROOT);
  }

  @Hook(
      at = INSTEAD,
      of = {UNIX + "getpwnam0", UNIX + "getgrnam0"})
  public static int idOf(long name) {
    return text(name).equals(ROOT) ? 0 : -1;
  }

  /** No file has extended attributes, as setting one is refused. */
  @Hook(at = INSTEAD, of = UNIX + "flistxattr")
  public static int listExtended() {
    return 0;
  }

  @Hook(at = INSTEAD, of = UNIX + "fgetxattr0")
  public static int getExtended() {
    throw UnixCalls.fail(ENODATA);
  }

  @Hook(at = INSTEAD, of = UNIX + "statvfs0")
  public static void statDisk(long path, Object into) {
    Inode node = find(path, true);
    long freeBlocks = UnixCalls.call(files -> files.disk.freeBytesAt(node)) / BLOCK_BYTES;
    setLong(into, "f_frsize", BLOCK_BYTES);
    setLong(into, "f_blocks", UnixCalls.call(files -> files.disk.sizeBytesAt(node)) / BLOCK_BYTES);
    setLong(into, "f_bfree", freeBlocks);
    setLong(into, "f_bavail", freeBlocks);
  }

  @Hook(
      at = INSTEAD,
      of = {"sun/nio/fs/LinuxFileStore.findMountEntry", "sun/nio/fs/BsdFileStore.findMountEntry"})
  public static Object mount(Object store) {
    long device =
        UNSAFE.getLong(
            store, UNSAFE.objectFieldOffset(Internals.type("sun/nio/fs/UnixFileStore"), "dev"));
    return device == TMPFS_DEVICE ? entry("tmpfs", "tmpfs") : entry("/dev/vda", "ext4");
  }

  private static Object entry(String device, String type) {
    Object entry = UNSAFE.allocateInstance(Internals.type("sun/nio/fs/UnixMountEntry"));
    UnixCalls.setText(entry, "name", device);
    UnixCalls.setText(entry, "dir", "/");
    UnixCalls.setText(entry, "fstype", type);
    UnixCalls.setText(entry, "opts", "rw,relatime");
    return entry;
  }

  @Hook(
      at = INSTEAD,
      of = {
        "sun/nio/fs/LinuxFileSystem.getMountEntries",
        "sun/nio/fs/BsdFileSystem.getMountEntries"
      })
  public static Object mounts() {
    return List.of(entry("/dev/vda", "ext4"));
  }
}
