package dev.cascade.os.fs;

import static dev.cascade.os.Errno.EBADF;
import static dev.cascade.os.Errno.EFBIG;
import static dev.cascade.os.Errno.EINVAL;
import static dev.cascade.os.Errno.ENOSPC;
import static dev.cascade.os.fs.Volume.BLOCK_BYTES;

import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Optional;
import java.util.Set;

/** The calls of a process on a file that it has opened. */
public final class OpenFile {
  /** Stands for the file's own position, which then moves. */
  public static final long HERE = -1;

  /** ext4's limit with blocks of 4 KiB. */
  private static final long SIZE_MAX = (1L << 44) - BLOCK_BYTES;

  /** The flags of open(2), without their {@code O_}. */
  public enum Flag {
    WRONLY,
    RDWR,
    CREAT,
    EXCL,
    TRUNC,
    APPEND,
    NOFOLLOW,
    SYNC,
    DSYNC,
    NOATIME
  }

  public final Inode node;
  private final FileTree tree;
  private final Set<Flag> flags;
  private long position;

  OpenFile(FileTree tree, Inode node, Set<Flag> flags) {
    this.tree = tree;
    this.node = node;
    this.flags = flags;
    node.users++;
  }

  static boolean writes(Set<Flag> flags) {
    return flags.contains(Flag.WRONLY) || flags.contains(Flag.RDWR);
  }

  public boolean has(Flag flag) {
    return flags.contains(flag);
  }

  /** Opens the same file with a position of its own. */
  public OpenFile again() {
    return new OpenFile(tree, node, flags);
  }

  public long position() {
    return position;
  }

  public void seek(long to) {
    EINVAL.failIf(to < 0 || to > SIZE_MAX);
    position = to;
  }

  /** Returns up to this many bytes; none at the end. */
  public byte[] read(long at, int length) {
    EBADF.failIf(has(Flag.WRONLY));
    long start = at == HERE ? position : at;
    long left = node.kind == Inode.Kind.FILE ? node.bytesFrom(start) : length;
    byte[] data = new byte[(int) Math.min(length, left)];
    int count = has(Flag.NOATIME) ? node.peek(start, data) : node.read(start, data);
    position += at == HERE && node.kind == Inode.Kind.FILE ? count : 0;
    return count == data.length ? data : Arrays.copyOf(data, count);
  }

  /** Returns the number of bytes for which the disk had room. */
  public int write(long at, byte[] data) {
    EBADF.failIf(!writes(flags));
    if (data.length == 0) {
      return 0;
    }
    if (node.isMounted()) {
      node.accept(data);
      return data.length;
    }
    long start = has(Flag.APPEND) ? node.size() : at == HERE ? position : at;
    EFBIG.failIf(start > SIZE_MAX - data.length);
    int count = data.length;
    if (node instanceof Tmpfs.File file) {
      file.write(start, data);
    } else {
      count = store((RegularFile) node, start, data);
    }
    position = at == HERE ? start + count : position;
    node.notice(Watcher.IN_MODIFY);
    return count;
  }

  private int store(RegularFile file, long start, byte[] data) {
    FileTree.Host host = tree.hostOf(file);
    long freeBytes = host.freeBytes(file.cached.has(start / BLOCK_BYTES) ? 0 : BLOCK_BYTES);
    int count = file.fitting(start, data.length, freeBytes / BLOCK_BYTES);
    ENOSPC.failIf(count == 0);
    host.change(
        file.path(),
        () -> new String(data, 0, count, StandardCharsets.ISO_8859_1),
        () -> file.write(start, data, count));
    return count;
  }

  /** Returns the offset at which the latest write has stored its bytes. */
  public long startOfWrite(long at, int count) {
    return has(Flag.APPEND) ? node.size() - count : at == HERE ? position - count : at;
  }

  /** Begins the sync that O_SYNC or O_DSYNC adds to the latest write. */
  public Optional<Volume.Sync> syncOfWrite(long at, int count) {
    long start = startOfWrite(at, count);
    return !node.isOnDisk()
        ? Optional.empty()
        : Optional.of(tree.volume.of(node).beginSync(node, start, start + count, has(Flag.SYNC)));
  }

  /** Begins an fsync, or an fdatasync; empty outside the disk. */
  public Optional<Volume.Sync> sync(boolean withAttributes) {
    EINVAL.failIf(node.kind == Inode.Kind.DEVICE);
    return !node.isOnDisk()
        ? Optional.empty()
        : Optional.of(tree.volume.of(node).beginSync(node, 0, Long.MAX_VALUE, withAttributes));
  }

  public void resize(long size) {
    EINVAL.failIf(size < 0 || !writes(flags) || node.kind != Inode.Kind.FILE || node.isMounted());
    EFBIG.failIf(size > SIZE_MAX);
    tree.resize(node, node.path(), size);
  }

  /**
   * Takes the space for a range of a file in memory, or none of it.
   *
   * @param extension gives the file the size for that
   */
  public void allocate(long from, long to, Runnable extension) {
    long freeBytes = tree.hostOf(node).freeBytes(0);
    if (node instanceof RegularFile file) {
      ENOSPC.failIf(file.holesIn(from, to) > freeBytes / BLOCK_BYTES);
      extension.run();
      file.fillHoles(from, to);
    } else {
      ENOSPC.failIf(to - node.size() > freeBytes);
      extension.run();
    }
  }

  public void close() {
    node.closed();
    tree.volume.of(node).release(node);
  }
}
