package dev.cascade.linux.kernel;

import static dev.cascade.os.Errno.ENOMEM;

import dev.cascade.linux.ptrace.Exec;
import dev.cascade.linux.ptrace.Memory;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;

/** A process's memory as the emulation needs it: the end of its heap, shared parts and files. */
public final class AddressSpace {
  /** A byte of memory, which has the same place in all processes that share it. */
  public record Place(Object owner, long offset) {}

  /** Bounds the heap; a guess. */
  private static final int MAPPINGS_MAX = 1_000_000;

  private record Shared(long bytes, Place start) {}

  public long heapEnd = Exec.HEAP;

  /** No address is used twice, so an entry does no harm after its munmap. */
  private final NavigableMap<Long, Shared> shared = new TreeMap<>();

  /** The ids of its segments of System V, by their addresses. */
  public final Map<Long, Integer> segments = new TreeMap<>();

  /**
   * The open file that was last mapped from each address up to the next. As munmap does not stop,
   * an entry holds only while the real process maps some file there.
   */
  private final NavigableMap<Long, Optional<Description>> files =
      new TreeMap<>(Map.of(Long.MIN_VALUE, Optional.empty()));

  private long nextShared = Exec.SHARED;

  AddressSpace copy() {
    AddressSpace copy = new AddressSpace();
    copy.heapEnd = heapEnd;
    copy.shared.putAll(shared);
    copy.segments.putAll(segments);
    copy.files.putAll(files);
    copy.nextShared = nextShared;
    return copy;
  }

  /** Returns the address for a new shared mapping. */
  public long share(long bytes, Place start) {
    ENOMEM.failIf(bytes > Exec.SHARED_BYTES);
    UnsupportedCall.refuseIf(
        shared.size() == MAPPINGS_MAX || nextShared + bytes > Exec.SHARED + Exec.SHARED_BYTES,
        "over a million shared mappings, or 4 TiB of them, in one process");
    long address = nextShared;
    nextShared += Memory.wholePages(bytes) + Memory.PAGE_BYTES;
    shared.put(address, new Shared(Memory.wholePages(bytes), start));
    return address;
  }

  /** Notes the open file of a new or moved mapping. */
  public void noteFile(long at, long bytes, Optional<Description> file) {
    long end = at + Memory.wholePages(bytes);
    Optional<Description> behind = fileAt(end);
    files.subMap(at, true, end, true).clear();
    if (!file.equals(fileAt(at))) {
      files.put(at, file);
    }
    if (!behind.equals(file)) {
      files.put(end, behind);
    }
  }

  public Optional<Description> fileAt(long address) {
    return Objects.requireNonNull(files.floorEntry(address)).getValue();
  }

  public boolean isShared(long address) {
    return address >= Exec.SHARED && address < nextShared;
  }

  public Place placeOf(long address) {
    Map.Entry<Long, Shared> found = shared.floorEntry(address);
    if (found == null || address >= found.getKey() + found.getValue().bytes) {
      return new Place(this, address);
    }
    Place start = found.getValue().start;
    return new Place(start.owner, start.offset + address - found.getKey());
  }
}
