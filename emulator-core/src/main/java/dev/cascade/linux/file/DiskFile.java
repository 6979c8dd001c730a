package dev.cascade.linux.file;

import dev.cascade.linux.kernel.Buffers;
import dev.cascade.linux.kernel.Description;
import dev.cascade.linux.kernel.Descriptors;
import dev.cascade.linux.kernel.Status;
import dev.cascade.linux.kernel.Task;
import dev.cascade.os.Errno;
import dev.cascade.os.fs.Inode;
import dev.cascade.os.fs.OpenFile;
import dev.cascade.os.fs.OpenFile.Flag;
import dev.cascade.os.fs.Watcher;
import java.util.Arrays;
import java.util.List;
import java.util.Set;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** An open file, folder or device. */
public final class DiskFile extends Description {
  public final OpenFile open;

  /** The names of a folder when its listing began; null before that. */
  @Nullable List<String> listing;

  public boolean wasMapped;

  /** The flags that {@link #open} reads. */
  private final Set<Flag> named;

  private final Disk disk;

  /** The path by which a folder was opened. */
  final String reachedAt;

  DiskFile(Disk disk, OpenFile open, Set<Flag> named, int flags) {
    super(disk.machine, flags);
    this.disk = disk;
    this.open = open;
    this.named = named;
    this.reachedAt = open.node.kind == Inode.Kind.FOLDER ? open.node.path() : "";
  }

  public Inode node() {
    return open.node;
  }

  /** Notes a mapping or a listing. */
  public void accessed() {
    if (!open.has(Flag.NOATIME)) {
      node().accessed(machine.host.wallNanos());
    }
  }

  public long readAt(long at, Buffers buffers) {
    long before = open.position();
    try {
      long count = machine.host.withDisk(() -> buffers.fill(open.read(at, buffers.size())));
      if (count > 0) {
        node().notice(Watcher.IN_ACCESS);
      }
      return count;
    } catch (Errno.Failure failure) {
      open.seek(before);
      throw failure;
    }
  }

  public long writeAt(Task task, long at, Buffers buffers) {
    return writeAt(task, at, buffers::gather);
  }

  public long writeAt(Task task, long at, Supplier<byte[]> bytes) {
    if (has(APPEND)) { // fcntl can change it
      named.add(Flag.APPEND);
    } else {
      named.remove(Flag.APPEND);
    }
    return machine.host.withDisk(
        () -> {
          int count = open.write(at, withinLimit(task, at, bytes.get()));
          disk.copies.changed(node());
          return count > 0 && open.has(Flag.DSYNC)
              ? disk.await(task, open.syncOfWrite(at, count), count)
              : count;
        });
  }

  /** Cuts a write at RLIMIT_FSIZE. */
  private byte[] withinLimit(Task task, long at, byte[] bytes) {
    long start = has(APPEND) ? node().size() : at == OpenFile.HERE ? open.position() : at;
    long room = task.process.limits.fileBytes() - start;
    if (bytes.length <= Math.max(0, room) || node().isMounted() || !mayWrite()) {
      return bytes;
    } else if (room <= 0) {
      throw disk.exceedFileLimit(task);
    }
    return Arrays.copyOf(bytes, (int) room);
  }

  @Override
  public int available() {
    return (int) Math.min(Integer.MAX_VALUE, node().size() - open.position());
  }

  @Override
  public String name() {
    return nameOf(node());
  }

  @Override
  public byte[] status() {
    return Status.of(node());
  }

  @Override
  public void close() {
    disk.closed(this);
    var unused =
        machine.host.withDisk(
            () -> {
              if (!has(O_PATH)) {
                node().notice(mayWrite() ? Watcher.IN_CLOSE_WRITE : Watcher.IN_CLOSE_NOWRITE);
              }
              open.close();
              return 0;
            });
  }

  @Override
  public void removedFrom(Descriptors descriptors) {
    if (!has(O_PATH)) {
      disk.recordLocks.release(descriptors, node());
    }
  }

  @Override
  public boolean canBeWatched() {
    return false;
  }
}
