package dev.cascade.linux.file;

import static dev.cascade.os.Errno.EBADF;
import static dev.cascade.os.Errno.EFBIG;
import static dev.cascade.os.Errno.EINVAL;
import static dev.cascade.os.Errno.ENOENT;
import static dev.cascade.os.Errno.ENXIO;
import static dev.cascade.os.Errno.EOPNOTSUPP;
import static dev.cascade.os.Errno.ESPIPE;

import dev.cascade.linux.kernel.Buffers;
import dev.cascade.linux.kernel.Calls;
import dev.cascade.linux.kernel.Description;
import dev.cascade.linux.kernel.Machine;
import dev.cascade.linux.kernel.Status;
import dev.cascade.linux.kernel.Task;
import dev.cascade.linux.kernel.UnsupportedCall;
import dev.cascade.linux.kernel.Wait;
import dev.cascade.linux.ptrace.Call;
import dev.cascade.linux.ptrace.Struct;
import dev.cascade.os.Errno;
import dev.cascade.os.fs.Inode;
import dev.cascade.os.fs.Volume;
import dev.cascade.os.fs.Watcher;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.LongSupplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The calls that only an open file or folder has. */
public final class FileCalls {
  // Operations of flock(2)
  private static final int SHARED = 1;
  private static final int EXCLUSIVE = 2;
  private static final int NO_WAIT = 4;
  private static final int UNLOCK = 8;

  /** SYNC_FILE_RANGE_WRITE. */
  private static final int WRITE_OUT = 2;

  /** The bytes of a linux_dirent64 before its name. */
  private static final int ENTRY_BYTES = 19;

  /** One call lists no more, which bounds the heap. */
  private static final int LISTING_BYTES_MAX = 1 << 20;

  private final Machine machine;
  private final Disk disk;

  public FileCalls(Disk disk) {
    this.machine = disk.machine;
    this.disk = disk;
  }

  public void register(Calls calls) {
    calls.on(Call.PREAD64, task -> seekable(task).readAt(offsetOf(task), Buffers.single(task)));
    calls.on(Call.PREADV, task -> seekable(task).readAt(offsetOf(task), Buffers.vector(task)));
    calls.on(
        Call.PWRITE64, task -> seekable(task).writeAt(task, offsetOf(task), Buffers.single(task)));
    calls.on(
        Call.PWRITEV, task -> seekable(task).writeAt(task, offsetOf(task), Buffers.vector(task)));
    calls.on(Call.LSEEK, FileCalls::seek);
    calls.on(Call.FTRUNCATE, this::resize);
    calls.on(Call.FALLOCATE, this::allocate);
    calls.on(Call.FSYNC, task -> sync(task, true));
    calls.on(Call.FDATASYNC, task -> sync(task, false));
    calls.on(Call.SYNC, this::syncAll);
    calls.on(
        Call.SYNCFS,
        task -> first(task) instanceof DiskFile file && file.node().isOnDisk() ? syncAll(task) : 0);
    calls.on(FileCalls::hint, Call.FADVISE64, Call.READAHEAD);
    calls.on(Call.SYNC_FILE_RANGE, this::writeOut);
    calls.on(Call.GETDENTS64, this::list);
    calls.on(Call.FLOCK, this::lock);
  }

  private static Description first(Task task) {
    return task.process.descriptors.get(task.intArgument(0));
  }

  private static DiskFile file(Task task, Errno ofOtherKinds) {

    return task.process.descriptors.get(task.intArgument(0), DiskFile.class, ofOtherKinds);
  }

  private static DiskFile seekable(Task task) {
    return file(task, Errno.ESPIPE);
  }

  private static long offsetOf(Task task) {
    EINVAL.failIf(task.argument(3) < 0);
    return task.argument(3);
  }

  private static long seek(Task task) {
    DiskFile file = seekable(task);
    if (file.node().kind == Inode.Kind.DEVICE) {
      return 0;
    }
    long target = targetOfSeek(task, file.open.position(), file.node().size());
    file.open.seek(target);
    file.listing = target == 0 ? null : file.listing;
    return target;
  }

  /** A file system may show no holes. */
  private static long targetOfSeek(Task task, long position, long size) {
    long offset = task.argument(1);
    int whence = task.intArgument(2);
    ENXIO.failIf((whence == 3 || whence == 4) && (offset < 0 || offset >= size));
    long target =
        switch (whence) {
          case 0, 3 -> offset;
          case 1 -> position + offset;
          case 2 -> size + offset;
          case 4 -> size;
          default -> throw EINVAL.failure();
        };
    EINVAL.failIf(target < 0);
    return target;
  }

  private long resize(Task task) {
    DiskFile file = file(task, Errno.EINVAL);
    return machine.host.withDisk(
        () -> {
          disk.resize(task, file.open, task.argument(1));
          return 0;
        });
  }

  /** The disk answers as a file system without it, and libc then writes the blocks. */
  private long allocate(Task task) {
    DiskFile file = seekable(task);
    EINVAL.failIf(task.argument(2) < 0 || task.argument(3) <= 0);
    EBADF.failIf(!file.mayWrite());
    if (file.node().tmpfs() == null || task.intArgument(1) != 0) {
      throw EOPNOTSUPP.failure();
    }
    EFBIG.failIf(task.argument(2) > Long.MAX_VALUE - task.argument(3));
    long from = task.argument(2);
    long to = from + task.argument(3);
    return machine.host.withDisk(
        () -> {
          file.open.allocate(
              from, to, () -> disk.resize(task, file.open, Math.max(file.node().size(), to)));
          return 0;
        });
  }

  private static long hint(Task task) {
    return first(task) instanceof PipeEnd ? -ESPIPE.number : 0;
  }

  /** It makes nothing safe, as it flushes neither journal nor disk. */
  private long writeOut(Task task) {
    if (first(task) instanceof DiskFile file && (task.intArgument(3) & WRITE_OUT) != 0) {
      long from = task.argument(1);
      long to = task.argument(2) == 0 ? file.node().size() : from + task.argument(2);
      disk.copies.writtenOut(file.node(), from, to);
    }
    return hint(task);
  }

  private long syncAll(Task task) {
    return disk.await(task, Optional.of(new Volume.Sync("/", machine.host.volume()::syncAll)), 0);
  }

  private long sync(Task task, boolean withAttributes) {
    return machine.host.withDisk(
        () -> disk.await(task, file(task, Errno.EINVAL).open.sync(withAttributes), 0));
  }

  /** The position of a folder counts its names. */
  private long list(Task task) {
    DiskFile folder = file(task, Errno.ENOTDIR);
    ENOENT.failIf(folder.node().kind == Inode.Kind.FOLDER && folder.node().linkCount() == 0);
    List<String> names = folder.listing;
    if (names == null) {
      names =
          Stream.of(
                  List.of(".", ".."),
                  disk.tree.list(folder.node()),
                  disk.mounts.rootsIn(folder.node()))
              .flatMap(List::stream)
              .distinct()
              .toList();
      folder.listing = names;
    }
    folder.accessed();
    folder.node().notice(Watcher.IN_ACCESS);
    ByteBuffer entries =
        Struct.ofSize(
            (int) Math.min(Integer.toUnsignedLong(task.intArgument(2)), LISTING_BYTES_MAX));
    long next = folder.open.position();
    for (; next < names.size(); next++) {
      byte[] name = Struct.ofText(names.get((int) next));
      int bytes = (ENTRY_BYTES + name.length + 7) & -8;
      if (bytes > entries.remaining()) {
        EINVAL.failIf(entries.position() == 0);
        break;
      }
      Inode node = entryOf(folder.node(), names.get((int) next));
      if (node != null) {
        entries.putLong(Status.numberOf(node)).putLong(next + 1).putShort((short) bytes);
        entries.put((byte) (node.kind.bits >> 12)).put(Arrays.copyOf(name, bytes - ENTRY_BYTES));
      }
    }
    folder.open.seek(next);
    task.memory.put(task.argument(1), Arrays.copyOf(Struct.bytesOf(entries), entries.position()));
    return entries.position();
  }

  private @Nullable Inode entryOf(Inode folder, String name) {
    try {
      return disk.tree.findIn(folder, name);
    } catch (Errno.Failure gone) {
      UnsupportedCall.refuseIf(gone.errno == Errno.EACCES, "a folder that it may not search");
      return null;
    }
  }

  private long lock(Task task) {
    if (!(first(task) instanceof DiskFile file)) {
      throw new UnsupportedCall("a lock on something that is no file");
    }
    int operation = task.intArgument(1);
    EINVAL.failIf(!List.of(SHARED, EXCLUSIVE, UNLOCK).contains(operation & ~NO_WAIT));
    Map<DiskFile, Boolean> locks = disk.locks;
    locks.remove(file);
    if ((operation & UNLOCK) != 0) {
      return 0;
    }
    boolean excludes = (operation & EXCLUSIVE) != 0;
    LongSupplier attempt =
        () -> {
          disk.unlockUnmapped(file.node());
          if (locks.entrySet().stream()
              .anyMatch(
                  one ->
                      one.getKey().node().number == file.node().number
                          && (excludes || one.getValue()))) {
            return Wait.GOES_ON;
          }
          locks.put(file, excludes);
          return 0;
        };
    return machine.awaitDescriptor(
        task, attempt, (operation & NO_WAIT) != 0 ? 0 : Wait.NEVER, () -> 0);
  }
}
