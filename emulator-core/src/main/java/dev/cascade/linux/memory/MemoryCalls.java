package dev.cascade.linux.memory;

import static dev.cascade.os.Errno.EACCES;
import static dev.cascade.os.Errno.EINVAL;
import static dev.cascade.os.Errno.ENOMEM;

import dev.cascade.linux.file.Disk;
import dev.cascade.linux.file.DiskFile;
import dev.cascade.linux.file.KernelFile;
import dev.cascade.linux.file.MapRequest;
import dev.cascade.linux.file.SharedFiles;
import dev.cascade.linux.kernel.AddressSpace;
import dev.cascade.linux.kernel.Calls;
import dev.cascade.linux.kernel.Description;
import dev.cascade.linux.kernel.GuestProcess;
import dev.cascade.linux.kernel.Machine;
import dev.cascade.linux.kernel.Task;
import dev.cascade.linux.kernel.UnsupportedCall;
import dev.cascade.linux.ptrace.Call;
import dev.cascade.linux.ptrace.Exec;
import dev.cascade.linux.ptrace.Memory;
import dev.cascade.os.Errno;
import dev.cascade.os.fs.Inode;
import dev.cascade.os.fs.RealFile;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;

/** The calls that map memory. Those on private memory without a file do not even stop. */
public final class MemoryCalls {
  private static final int KIND = 0xf;
  private static final int HUGE_PAGES = 0x40000;

  private static final int MAP_32BIT = 0x40;
  private static final int PROTECTION_EXECUTE = 4;

  /**
   * MAP_DENYWRITE, MAP_POPULATE and the others that change nothing for a program. Linux 4.4 ignores
   * MAP_FIXED_NOREPLACE, and takes the address as a hint.
   */
  private static final int HARMLESS =
      0x800 | 0x8000 | 0x100000 | Exec.MAP_NORESERVE | Exec.MAP_STACK;

  // Flags of mremap(2) and msync(2)
  private static final int MAY_MOVE = 1;
  private static final int MOVE_TO = 2;
  private static final int LATER = 1;
  private static final int INVALIDATE = 2;
  private static final int NOW = 4;

  // Advice of madvise(2)
  private static final int DONT_NEED = 4;
  private static final int FREE = 8;
  private static final int DONT_FORK = 10;
  private static final int DO_FORK = 11;
  private static final int REMOVE = 9;

  /** From MADV_HUGEPAGE to MADV_DODUMP; like those before MADV_DONTNEED, they change no content. */
  private static final List<Integer> HINTS = List.of(0, 1, 2, 3, 14, 15, 16, 17);

  /** The first advice after Linux 4.4. */
  private static final int WIPE_ON_FORK = 18;

  /** The pages in one answer of mincore(2), which bounds the heap. */
  private static final long PAGES_MAX = 256 << 20;

  private final Machine machine;
  private final Disk disk;

  public MemoryCalls(Disk disk) {
    this.machine = disk.machine;
    this.disk = disk;
  }

  public void register(Calls calls) {
    calls.on(Call.BRK, MemoryCalls::moveHeapEnd);
    calls.on(Call.MMAP, this::mapAndNote);
    calls.on(Call.MPROTECT, this::allowStores);
    calls.on(Call.MREMAP, MemoryCalls::remap);
    calls.on(Call.MADVISE, MemoryCalls::advise);
    calls.on(Call.MINCORE, MemoryCalls::putResidence);
    calls.on(Call.MSYNC, this::sync);
  }

  /** Handles the only mprotect that stops. One that fails may have changed a part of its range. */
  private long allowStores(Task task) {
    long from = task.argument(0);
    long bytes = task.argument(1);
    return machine.host.withDisk(
        () -> {
          disk.copies.expectStores(task.real, from, from + bytes);
          return task.real.inject(Call.MPROTECT, from, bytes, task.argument(2));
        });
  }

  /** A shared mapping of a file gets a new place in order to grow. */
  private static long remap(Task task) {
    long[] arguments = IntStream.range(0, 5).mapToLong(task::argument).toArray();
    AddressSpace space = task.process.space;
    if (space.isShared(task.argument(0))) {
      AddressSpace.Place start = space.placeOf(task.argument(0));
      UnsupportedCall.refuseIf(
          !(start.owner() instanceof Inode)
              || space.segments.containsKey(task.argument(0))
              || task.intArgument(3) != MAY_MOVE,
          "the move of a shared mapping");
      if (task.argument(2) > task.argument(1)) {
        arguments[3] |= MOVE_TO;
        arguments[4] = space.share(task.argument(2), start);
      }
    }
    long at = task.real.inject(Call.MREMAP, arguments);
    if (at >= 0) {
      space.noteFile(at, task.argument(2), space.fileAt(task.argument(0)));
    }
    return at;
  }

  /** Only MS_SYNC does something, as on Linux. */
  private long sync(Task task) {
    int flags = task.intArgument(2);
    EINVAL.failIf(
        (flags & ~(LATER | INVALIDATE | NOW)) != 0 || (flags & (LATER | NOW)) == (LATER | NOW));
    long result = checkRange(task);
    if ((flags & NOW) == 0 || result == -EINVAL.number) {
      return result;
    }
    long from = task.argument(0);
    long to = from + Memory.wholePages(task.argument(1));
    return machine.host.withDisk(
        () -> disk.await(task, disk.copies.sync(task.real, from, to), result));
  }

  /** Linux's own heap lies at a random address. */
  private static long moveHeapEnd(Task task) {
    AddressSpace space = task.process.space;
    long wanted = task.argument(0);
    if (wanted < Exec.HEAP || wanted >= Exec.SHARED) {
      return space.heapEnd;
    }
    long before = Memory.wholePages(space.heapEnd);
    long after = Memory.wholePages(wanted);
    int flags = Exec.MAP_PRIVATE | Exec.MAP_ANONYMOUS | Exec.MAP_FIXED;
    if (after < before) {
      task.real.require(Call.MUNMAP, after, before - after);
    } else if (after > before
        && task.real.inject(Call.MMAP, before, after - before, Exec.READ_WRITE, flags, -1) < 0) {
      return space.heapEnd;
    }
    space.heapEnd = wanted;
    return wanted;
  }

  /**
   * Returns 0 if the first two arguments name mapped pages. Above the stack, chance decides that.
   */
  private static long checkRange(Task task) {
    long at = task.argument(0);
    long bytes = task.argument(1);
    ENOMEM.failIf(at < 0 || bytes < 0 || bytes > Exec.TOP - at);
    return task.real.inject(Call.MSYNC, at, bytes, 0);
  }

  /**
   * All pages count as resident, as under mlockall. grep and diff find their stacks in this way.
   */
  private static long putResidence(Task task) {
    long result = checkRange(task);
    if (result == 0) {
      long pages = Memory.wholePages(task.argument(1)) / Memory.PAGE_BYTES;
      UnsupportedCall.refuseIf(pages > PAGES_MAX, "a range of over 1 TiB");
      byte[] resident = new byte[(int) pages];
      Arrays.fill(resident, (byte) 1);
      task.memory.put(task.argument(2), resident);
    }
    return result;
  }

  private static long advise(Task task) {
    int advice = task.intArgument(2);
    EINVAL.failIf(advice == FREE || advice >= WIPE_ON_FORK);
    if (advice == DONT_NEED
        || advice == DONT_FORK
        || advice == DO_FORK
        || (advice == REMOVE && !task.process.space.isShared(task.argument(0)))) {
      return task.real.inject(Call.MADVISE, task.argument(0), task.argument(1), advice);
    }
    UnsupportedCall.refuseIf(!HINTS.contains(advice), "the advice " + advice);
    return 0;
  }

  private long mapAndNote(Task task) {
    long at = map(task);
    if (at >= 0) {
      Optional<DiskFile> file =
          (task.intArgument(3) & Exec.MAP_ANONYMOUS) == 0
                  && task.process.descriptors.get(task.intArgument(4)) instanceof DiskFile open
              ? Optional.of(open)
              : Optional.empty();
      file.ifPresent(one -> one.wasMapped = true);
      task.process.space.noteFile(at, task.argument(1), file.map(Description.class::cast));
    }
    return at;
  }

  private long map(Task task) {
    EINVAL.failIf(
        (task.intArgument(3) & KIND) > Exec.MAP_PRIVATE); // MAP_SHARED_VALIDATE came later
    ENOMEM.failIf((task.intArgument(3) & HUGE_PAGES) != 0); // none are reserved
    int flags = task.intArgument(3) & ~HARMLESS;
    UnsupportedCall.requireFlags(flags, KIND | Exec.MAP_FIXED | Exec.MAP_ANONYMOUS | MAP_32BIT);
    // Shared mappings lie above the range that MAP_32BIT allows.
    ENOMEM.failIf((flags & MAP_32BIT) != 0 && (flags & Exec.MAP_SHARED) != 0);
    long bytes = task.argument(1);
    long offset = task.argument(5);
    EINVAL.failIf(bytes <= 0 || offset < 0 || offset % Memory.PAGE_BYTES != 0);
    boolean isShared = (flags & Exec.MAP_SHARED) != 0;
    if ((flags & Exec.MAP_ANONYMOUS) != 0) {
      long at = isShared ? placeShared(task, new Object()) : task.argument(0);
      return task.real.inject(
          Call.MMAP, at, bytes, task.argument(2), flags | (isShared ? Exec.MAP_FIXED : 0), -1);
    }
    Description open = task.process.descriptors.get(task.intArgument(4));
    boolean stores = isShared && (task.argument(2) & Exec.PROTECTION_WRITE) != 0;
    EACCES.failIf(!open.mayRead() || (stores && !open.mayWrite()));
    if (open instanceof DiskFile file && file.node() instanceof SharedFiles.Content shared) {
      long at = isShared ? placeShared(task, shared) : task.argument(0);
      MapRequest request =
          new MapRequest(
              at, bytes, task.argument(2), flags | (isShared ? Exec.MAP_FIXED : 0), offset);
      return request.mapReal(task, shared.memory.path(), open.mayWrite());
    }
    if (!(open instanceof DiskFile file) || file.node().kind != Inode.Kind.FILE) {
      throw new UnsupportedCall("the mapping of something that is no file");
    }
    Errno.ENODEV.failIf(file.node() instanceof KernelFile);
    file.accessed();
    MapRequest request = new MapRequest(task.argument(0), bytes, task.argument(2), flags, offset);
    Inode node = file.node();
    String real = node.realPath();
    if (real != null) {
      long at = request.map(task, descriptorOfSoftware(task, real));
      if (isShared) {
        node.shareRealContent();
      }
      if ((task.argument(2) & PROTECTION_EXECUTE) != 0) {
        if (node instanceof RealFile) {
          machine.host.uses(real);
        }
        if (at >= 0 && !isShared && offset < node.size() && CppLibrary.isAt(node.path())) {
          CppLibrary.hideVendors(task, at, (int) Math.min(bytes, node.size() - offset));
        }
      }
      return at;
    }
    return machine.host.withDisk(() -> mapOwnFile(task, file, request));
  }

  /**
   * A shared mapping from a descriptor that can write lies in the area where mprotect stops. So the
   * search for stores can wait until the mapping is writable.
   */
  private long mapOwnFile(Task task, DiskFile file, MapRequest request) {
    boolean isSynced = (request.flags() & Exec.MAP_SHARED) != 0 && file.mayWrite();
    boolean stores = isSynced && (request.protection() & Exec.PROTECTION_WRITE) != 0;
    String path = disk.copies.pathOf(file.node(), isSynced, stores);
    return isSynced
        ? new MapRequest(
                placeShared(task, file.node()),
                request.bytes(),
                request.protection(),
                request.flags() | Exec.MAP_FIXED,
                request.offset())
            .mapReal(task, path, true)
        : request.mapReal(task, path, false);
  }

  /** The loader maps a library some four times, so the real process keeps the latest one open. */
  private static long descriptorOfSoftware(Task task, String path) {
    GuestProcess.Library latest = task.process.latestLibrary;
    if (latest == null || !latest.path().equals(path)) {
      if (latest != null) {
        task.real.require(Call.CLOSE, latest.descriptor());
      }
      latest = new GuestProcess.Library(path, MapRequest.openReal(task, path, false));
      task.process.latestLibrary = latest;
    }
    return latest.descriptor();
  }

  private static long placeShared(Task task, Object owner) {
    UnsupportedCall.refuseIf(
        (task.intArgument(3) & Exec.MAP_FIXED) != 0, "a shared mapping at a fixed address");
    return task.process.space.share(
        task.argument(1), new AddressSpace.Place(owner, task.argument(5)));
  }
}
