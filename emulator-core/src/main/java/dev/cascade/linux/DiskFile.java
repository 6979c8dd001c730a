package dev.cascade.linux;

import dev.cascade.os.Errno;
import dev.cascade.os.fs.Inode;
import dev.cascade.os.fs.OpenFile;
import dev.cascade.os.fs.OpenFile.Flag;
import java.util.Arrays;
import java.util.List;
import java.util.Set;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** An open file, folder or device. */
final class DiskFile extends Description {
  final OpenFile open;

  /** The names of a folder when its listing began; null before that. */
  @Nullable List<String> listing;

  boolean wasMapped;

  /** The flags that {@link #open} reads. */
  private final Set<Flag> named;

  DiskFile(Machine machine, OpenFile open, Set<Flag> named, int flags) {
    super(machine, flags);
    this.open = open;
    this.named = named;
  }

  Inode node() {
    return open.node;
  }

  /** Notes a mapping or a listing. */
  void accessed() {
    if (!open.has(Flag.NOATIME)) {
      node().accessed(machine.host.wallNanos());
    }
  }

  long readAt(long at, Buffers buffers) {
    long before = open.position();
    try {
      return machine.host.withDisk(() -> buffers.fill(open.read(at, buffers.size())));
    } catch (Errno.Failure failure) {
      open.seek(before);
      throw failure;
    }
  }

  long writeAt(Task task, long at, Buffers buffers) {
    return writeAt(task, at, buffers::gather);
  }

  long writeAt(Task task, long at, Supplier<byte[]> bytes) {
    if (has(APPEND)) { // fcntl can change it
      named.add(Flag.APPEND);
    } else {
      named.remove(Flag.APPEND);
    }
    return machine.host.withDisk(
        () -> {
          int count = open.write(at, withinLimit(task, at, bytes.get()));
          machine.disk.copies.changed(node());
          return count > 0 && open.has(Flag.DSYNC)
              ? machine.disk.await(task, open.syncOfWrite(at, count), count)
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
      throw machine.disk.exceedFileLimit(task);
    }
    return Arrays.copyOf(bytes, (int) room);
  }

  @Override
  int available() {
    return (int) Math.min(Integer.MAX_VALUE, node().size() - open.position());
  }

  @Override
  String name() {
    return nameOf(node());
  }

  @Override
  byte[] status() {
    return Status.of(node());
  }

  @Override
  void close() {
    machine.disk.closed(this);
    var unused =
        machine.host.withDisk(
            () -> {
              open.close();
              return 0;
            });
  }
}
