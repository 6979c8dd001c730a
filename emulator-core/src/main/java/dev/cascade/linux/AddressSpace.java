package dev.cascade.linux;

import dev.cascade.linux.ptrace.Exec;
import dev.cascade.linux.ptrace.Memory;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;

/**
 * What the emulation must know of a process's memory: the end of its heap, and the shared parts.
 */
final class AddressSpace {
  /** A byte of memory, which has the same place in all processes that share it. */
  record Place(Object owner, long offset) {}

  private record Shared(long bytes, Place start) {}

  long heapEnd = Exec.HEAP;

  /** No address is used twice, so an entry does no harm after its munmap. */
  private final NavigableMap<Long, Shared> shared = new TreeMap<>();

  /** The ids of its segments of System V, by their addresses. */
  final Map<Long, Integer> segments = new TreeMap<>();

  private long nextShared = Exec.SHARED;

  AddressSpace copy() {
    AddressSpace copy = new AddressSpace();
    copy.heapEnd = heapEnd;
    copy.shared.putAll(shared);
    copy.segments.putAll(segments);
    copy.nextShared = nextShared;
    return copy;
  }

  /** Returns the address for a new shared mapping. */
  long share(long bytes, Place start) {
    long address = nextShared;
    nextShared += Memory.wholePages(bytes) + Memory.PAGE_BYTES;
    shared.put(address, new Shared(Memory.wholePages(bytes), start));
    return address;
  }

  boolean isShared(long address) {
    return address >= Exec.SHARED && address < nextShared;
  }

  Place placeOf(long address) {
    Map.Entry<Long, Shared> found = shared.floorEntry(address);
    if (found == null || address >= found.getKey() + found.getValue().bytes) {
      return new Place(this, address);
    }
    Place start = found.getValue().start;
    return new Place(start.owner, start.offset + address - found.getKey());
  }
}
