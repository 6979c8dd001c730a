package dev.cascade.os.fs;

import static dev.cascade.os.fs.Volume.BLOCK_BYTES;

import java.util.Arrays;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;

/**
 * One version of a file's bytes. Holes and zeros take no array, and two versions share equal ones.
 */
final class Blocks {
  /** Never written to. */
  static final byte[] ZEROS = new byte[BLOCK_BYTES];

  private final NavigableMap<Long, byte[]> byIndex = new TreeMap<>();
  private long size;
  private long arrays;

  /** The blocks of its {@link Image}, which other hosts have too. */
  private Map<Long, byte[]> shared = Map.of();

  /** The number of blocks that hold this many bytes. */
  static long covering(long bytes) {
    return Math.floorDiv(bytes - 1, BLOCK_BYTES) + 1;
  }

  static boolean isZero(byte[] data) {
    return Arrays.equals(data, 0, data.length, ZEROS, 0, data.length);
  }

  long size() {
    return size;
  }

  long allocated() {
    return byIndex.size();
  }

  long memoryBytes() {
    return arrays * BLOCK_BYTES + allocated() * Volume.ENTRY_BYTES;
  }

  boolean has(long index) {
    return byIndex.containsKey(index);
  }

  /** The caller must not change the result. */
  byte[] get(long index) {
    return byIndex.getOrDefault(index, ZEROS);
  }

  Map<Long, byte[]> between(long first, long end) {
    return byIndex.subMap(first, end);
  }

  int read(long at, byte[] into) {
    int count = (int) Math.max(0, Math.min(into.length, size - at));
    for (int done = 0; done < count; ) {
      int offset = (int) ((at + done) % BLOCK_BYTES);
      int part = Math.min(count - done, BLOCK_BYTES - offset);
      System.arraycopy(get((at + done) / BLOCK_BYTES), offset, into, done, part);
      done += part;
    }
    return count;
  }

  /** Writes within one block, and leaves the other version as it is. */
  @SuppressWarnings("ReferenceEquality")
  void write(long at, byte[] data, Blocks other) {
    long index = at / BLOCK_BYTES;
    byte[] block = get(index);
    if (block != ZEROS || !isZero(data)) {
      byte[] twin = other.get(index);
      arrays += block == ZEROS ? 1 : 0;
      block = block == ZEROS || block == twin || block == shared.get(index) ? block.clone() : block;
      System.arraycopy(data, 0, block, (int) (at % BLOCK_BYTES), data.length);
      block = twin != ZEROS && Arrays.equals(block, twin) ? twin : block;
    }
    byIndex.put(index, block);
    size = Math.max(size, at + data.length);
  }

  @SuppressWarnings("ReferenceEquality")
  void resize(long newSize, Blocks other) {
    Map<Long, byte[]> cut = byIndex.tailMap(covering(newSize));
    arrays -= cut.values().stream().filter(block -> block != ZEROS).count();
    cut.clear();
    if (newSize < size && has(newSize / BLOCK_BYTES)) {
      write(newSize, new byte[BLOCK_BYTES - (int) (newSize % BLOCK_BYTES)], other);
    }
    size = newSize;
  }

  /** Takes a content that nobody changes any more. */
  void share(Blocks frozen) {
    resetTo(frozen);
    shared = frozen.byIndex;
  }

  void resetTo(Blocks other) {
    byIndex.clear();
    byIndex.putAll(other.byIndex);
    size = other.size;
    arrays = other.arrays;
  }
}
