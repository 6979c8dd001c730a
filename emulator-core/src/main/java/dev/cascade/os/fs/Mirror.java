package dev.cascade.os.fs;

import static dev.cascade.os.fs.Volume.BLOCK_BYTES;

import java.util.Arrays;
import java.util.BitSet;

/**
 * A file's content in the memory that all its shared mappings use. Stores are found by comparing.
 */
final class Mirror {
  final RegularFile file;
  final Region region;
  int mappings;
  private final Volume volume;
  private final BitSet loaded = new BitSet();
  private boolean isWritable;

  Mirror(Volume volume, RegularFile file, Region region) {
    this.volume = volume;
    this.file = file;
    this.region = region;
  }

  /** Adds a mapping of a range of bytes. */
  void add(long from, long to, boolean mayStore) {
    collect(from, to);
    mappings++;
    isWritable |= mayStore;
    noteStores();
    loaded.set((int) (from / BLOCK_BYTES), (int) Blocks.covering(to));
    refresh(from, to);
  }

  /** Follows a mapping and a new name: stores outlast their program only in a file with a name. */
  void noteStores() {
    volume.hasMappedForStores |= isWritable && file.links > 0;
  }

  /** Copies a range of bytes from the page cache. */
  @SuppressWarnings("ReferenceEquality")
  void refresh(long from, long to) {
    BitSet stale = touched(from, to);
    file.cached
        .between(from / BLOCK_BYTES, Blocks.covering(to))
        .forEach(
            (block, data) -> {
              if (data != Blocks.ZEROS && block < loaded.length() && loaded.get(block.intValue())) {
                stale.set(block.intValue());
              }
            });
    byte[] buffer = new byte[BLOCK_BYTES];
    stale.stream().forEach(block -> refresh(block, buffer));
  }

  /** Without a page map each hole counts as stale, and to write its zeros would cost a page. */
  private void refresh(int block, byte[] buffer) {
    byte[] data = file.cached.get(block);
    region.get(block, buffer);
    if (!Arrays.equals(buffer, data)) {
      region.set(block, data);
    }
  }

  /** Copies the stores in a range of bytes to the page cache. */
  void collect(long from, long to) {
    if (isWritable) {
      boolean isLast = from == 0 && to >= file.size() && !region.isMapped();
      byte[] buffer = new byte[BLOCK_BYTES];
      touched(from, to).stream().forEach(block -> collect(block, buffer));
      isWritable = !isLast;
    }
  }

  private void collect(int block, byte[] buffer) {
    long at = (long) block * BLOCK_BYTES;
    long length = Math.min(BLOCK_BYTES, file.size() - at);
    region.get(block, buffer);
    int changed = Arrays.mismatch(buffer, file.cached.get(block));
    if (changed >= 0 && length <= 0) {
      volume.refuse(
          "The program has stored into a mapping beyond the end of its file (%s). Linux sends SIGBUS for that, which is not emulated. Maybe the file was truncated too early?"
              .formatted(file.path()));
    } else if (changed >= 0 && changed < length && volume.refusal() == null) {
      file.record(at, buffer, (int) length);
    } else if (changed >= 0) {
      volume.dirtied(file); // so that a writeback clears it
    }
  }

  /**
   * Clears the stores beyond the file's end, if a range of bytes reaches into its last block. ext4
   * does so whenever it writes that block out.
   */
  void clearTail(long from, long to) {
    int block = (int) (file.size() / BLOCK_BYTES);
    int length = (int) (file.size() % BLOCK_BYTES);
    if (length > 0
        && from / BLOCK_BYTES <= block
        && block < Blocks.covering(to)
        && !touched(file.size() - 1, file.size()).isEmpty()) {
      byte[] buffer = new byte[BLOCK_BYTES];
      region.get(block, buffer);
      if (!Arrays.equals(buffer, length, BLOCK_BYTES, Blocks.ZEROS, length, BLOCK_BYTES)) {
        Arrays.fill(buffer, length, BLOCK_BYTES, (byte) 0);
        region.set(block, buffer);
      }
    }
  }

  private BitSet touched(long from, long to) {
    int end = (int) Math.min(loaded.length(), Blocks.covering(to));
    BitSet touched = region.touched((int) Math.min(end, from / BLOCK_BYTES), end);
    touched.and(loaded);
    return touched;
  }
}
