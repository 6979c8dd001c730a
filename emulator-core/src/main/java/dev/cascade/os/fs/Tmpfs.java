package dev.cascade.os.fs;

import java.util.List;
import java.util.function.IntFunction;
import java.util.function.Supplier;

/**
 * A file system in memory. Its changes are no effects, take no space on the disk and are in no
 * journal. The host's volume only gives it numbers and times, and counts the heap for its names.
 */
public final class Tmpfs implements FileTree.Host {
  /**
   * The size of one without a limit: all memory of a machine, which is a guess at a small server.
   */
  public static final long BYTES_MAX = 4L << 30;

  /** A regular file, whose bytes lie where its processes can map them. */
  public abstract class File extends Inode {
    protected File(int mode) {
      super(Kind.FILE, volume, mode);
      tmpfs = Tmpfs.this;
    }

    /** Reads a range that lies within its size. */
    protected abstract byte[] get(long at, int length);

    /** Writes a range that lies within its size. */
    protected abstract void put(long at, byte[] data);

    protected abstract void setSize(long bytes);

    /** Follows the loss of its last name and its last descriptor. */
    protected abstract void free();

    @Override
    public final int read(long at, byte[] into) {
      accessed(volume.wallNanos);
      int count = (int) Math.min(into.length, bytesFrom(at));
      System.arraycopy(get(at, count), 0, into, 0, count);
      return count;
    }

    /** Gives a file without a name the path that /proc shows for it. */
    public final void showAs(String path) {
      parent = null;
      name = path;
    }

    final void write(long at, byte[] data) {
      resize(Math.max(size(), at + data.length));
      put(at, data);
    }

    final void resize(long bytes) {
      setSize(bytes);
      modified(volume.wallNanos);
    }

    @Override
    final void existenceChanged() {
      if (!exists()) {
        free();
      }
    }
  }

  public final long sizeBytes;
  final IntFunction<? extends Inode> files;
  final Inode.Folder root;

  /** The space of its {@link RegularFile}s. */
  long usedBytes;

  private final Volume volume;

  /** Takes the path at which it is mounted, and what makes a file with a mode. */
  public Tmpfs(Volume volume, String path, IntFunction<File> files) {
    this(volume, BYTES_MAX, files);
    root.name = path;
    root.links = 1;
  }

  /** Creates one whose root has yet to get a name. */
  Tmpfs(Volume volume, long sizeBytes, IntFunction<? extends Inode> files) {
    this.volume = volume;
    this.sizeBytes = Region.wholeBlocks(sizeBytes);
    this.files = files;
    this.root = new Inode.Folder(volume, 01777);
    root.tmpfs = this;
  }

  @Override
  public void change(String path, Supplier<String> bytes, Runnable change) {
    change.run();
  }

  @Override
  public long freeBytes(long neededBytes) {
    return Math.max(0, sizeBytes - usedBytes);
  }

  /** Follows a change of a file's blocks. A write cannot exceed the size, but a mapping can. */
  void grow(Inode file, long bytes) {
    usedBytes += bytes;
    if (usedBytes > sizeBytes) {
      volume.refuse(
          "A given or mapped file (%s) exceeds the sizeLimit of its emptyDir. For a mapping, Linux sends SIGBUS, which is not emulated. Maybe raise the limit?"
              .formatted(file.path()));
    }
  }

  public Inode root() {
    return root;
  }

  /** Deletes all its files. */
  public void clear() {
    List.copyOf(root.entries().keySet()).forEach(root::removeAll);
  }
}
