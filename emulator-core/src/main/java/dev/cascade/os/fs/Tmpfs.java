package dev.cascade.os.fs;

import java.util.List;
import java.util.function.IntFunction;

/**
 * A file system in memory. Its changes are no effects, take no space on the disk and are in no
 * journal. The host's volume only gives it numbers and times, and counts the heap for its names.
 */
public final class Tmpfs {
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

  private final Volume volume;
  private final Inode.Folder root;
  final IntFunction<File> files;

  /** Takes the path at which it is mounted, and what makes a file with a mode. */
  public Tmpfs(Volume volume, String path, IntFunction<File> files) {
    this.volume = volume;
    this.files = files;
    this.root = new Inode.Folder(volume, 01777);
    root.name = path;
    root.links = 1;
    root.tmpfs = this;
  }

  public Inode root() {
    return root;
  }

  /** Deletes all its files. */
  public void clear() {
    List.copyOf(root.entries.keySet()).forEach(root::removeAll);
  }
}
