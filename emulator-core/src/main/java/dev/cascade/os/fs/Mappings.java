package dev.cascade.os.fs;

import static dev.cascade.os.fs.Volume.BLOCK_BYTES;

import dev.cascade.os.Errno;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.function.LongFunction;
import org.jspecify.annotations.Nullable;

/** The mapped files of one process. */
public final class Mappings {
  /** The addresses that a mapped file can grow into, as its memory cannot move. */
  private static final long RESERVED_BYTES = 1L << 30;

  /** Linux grants no single reservation beyond its memory and swap; a guess at a small machine. */
  private static final long END_MAX = 4L << 30;

  /** A quarter of Linux's vm.max_map_count, which all processes of the real JVM share. */
  private static final int MAPPINGS_MAX = 1 << 14;

  /** Unmapped regions that stay valid, so that a late access does not crash the real JVM. */
  private static final int RETIRED_MAX = 16;

  /** Without a mirror it is a private copy. */
  private record Mapping(
      Inode node, long at, long address, long length, Region region, @Nullable Mirror mirror) {
    /** Whether some of these addresses lie in a page of it that the file no longer has. */
    boolean lacks(long from, long bytes) {
      long fileEnd = address + Math.max(0, Blocks.covering(node.size()) * BLOCK_BYTES - at);
      return Math.max(from, fileEnd)
          < Math.min(from + bytes, address + Blocks.covering(length) * BLOCK_BYTES);
    }
  }

  private final Volume volume;
  private final LongFunction<Region> regions;
  private final List<Mapping> all = new ArrayList<>();
  private final Deque<Region> retired = new ArrayDeque<>();
  private long copiedBytes;

  /** The mappings that reached beyond their files after the last seen truncation. */
  private final List<Mapping> truncated = new ArrayList<>();

  private long seenTruncations;

  /** Takes the source of memory, which may throw an OutOfMemoryError. */
  public Mappings(Volume volume, LongFunction<Region> regions) {
    this.regions = regions;
    this.volume = volume;
  }

  public boolean isEmpty() {
    return all.isEmpty();
  }

  /** Returns the address of a new mapping. */
  public long map(Inode node, long at, long length, boolean isShared, boolean mayStore) {
    Errno.ENODEV.failIf(node.kind != Inode.Kind.FILE);
    require(
        all.size() < MAPPINGS_MAX,
        node,
        "the process has %d mappings, and no collector ends them".formatted(MAPPINGS_MAX));
    Mapping added =
        isShared && node instanceof RegularFile file
            ? share(file, at, length, mayStore)
            : copy(node, at, length);
    all.add(added);
    noteIfTruncated(added);
    return added.address;
  }

  private Mapping share(RegularFile file, long at, long length, boolean mayStore) {
    require(at + length <= END_MAX, file, "the mapping ends beyond 4 GiB");
    volume.claim(file);
    Mirror mirror = file.mirror;
    if (mirror == null) {
      file.load();
      mirror =
          new Mirror(
              volume.of(file),
              file,
              reserve(file, Math.min(END_MAX, file.size() + RESERVED_BYTES)));
      file.mirror = mirror;
      file.users++;
      volume.of(file).mapped.add(file);
    }
    require(
        at + length <= mirror.region.bytes, file, "it has grown by over 1 GiB while it was mapped");
    mirror.add(at, at + length, mayStore);
    return new Mapping(file, at, mirror.region.address + at, length, mirror.region, mirror);
  }

  private Mapping copy(Inode node, long at, long length) {
    require(
        copiedBytes + length <= Volume.MEMORY_BYTES_MAX,
        node,
        "private mappings would take over %d MiB".formatted(Volume.MEMORY_BYTES_MAX >> 20));
    copiedBytes += length;
    Region region = reserve(node, length);
    for (int block = 0; block < Blocks.covering(length); block++) {
      byte[] data = new byte[BLOCK_BYTES];
      node.read(at + (long) block * BLOCK_BYTES, data);
      region.set(block, data);
    }
    return new Mapping(node, at, region.address, length, region, null);
  }

  private Region reserve(Inode node, long bytes) {
    try {
      return regions.apply(bytes);
    } catch (OutOfMemoryError denied) {
      throw refusal(node, "this machine grants no %d MiB of addresses".formatted(bytes >> 20));
    }
  }

  private void require(boolean holds, Inode node, String otherwise) {
    if (!holds) {
      throw refusal(node, otherwise);
    }
  }

  private Errno.Failure refusal(Inode node, String reason) {
    volume.refuse(
        "The mapping of a file (%s) cannot be emulated: %s. Maybe a setting maps less?"
            .formatted(node.path(), reason));
    return Errno.EIO.failure();
  }

  /** Returns the file beyond whose last page an access would reach; null if there is none. */
  public @Nullable String fileEndingBefore(long address, long bytes) {
    if (seenTruncations != volume.allTruncations()) {
      seenTruncations = volume.allTruncations();
      truncated.clear();
      for (Mapping one : all) {
        noteIfTruncated(one);
      }
    }
    for (int i = 0; i < truncated.size(); i++) {
      if (truncated.get(i).lacks(address, bytes)) {
        return truncated.get(i).node.path();
      }
    }
    return null;
  }

  private void noteIfTruncated(Mapping one) {
    if (one.node instanceof RegularFile && one.lacks(one.address, one.length)) {
      truncated.add(one);
    }
  }

  /** Begins an msync; empty for a private copy, and outside the disk. */
  public Optional<Volume.Sync> sync(long address, long length) {
    for (Mapping one : all) {
      long at = address - one.region.address;
      if (one.mirror != null && one.node.isOnDisk() && at >= 0 && at < one.region.bytes) {
        return Optional.of(
            volume.of(one.mirror.file).beginSync(one.mirror.file, at, at + length, false));
      }
    }
    return Optional.empty();
  }

  public void unmap(long address, long length) {
    all.stream()
        .filter(one -> one.address == address && one.length == length)
        .findFirst()
        .ifPresent(this::unmap);
  }

  private void unmap(Mapping mapping) {
    all.remove(mapping);
    truncated.remove(mapping);
    Mirror mirror = mapping.mirror;
    if (mirror == null) {
      copiedBytes -= mapping.length;
    } else if (--mirror.mappings > 0) {
      return;
    } else {
      if (mirror.equals(mirror.file.mirror)) { // else the host has crashed
        volume.of(mirror.file).detachMirror(mirror.file);
      }
      volume.of(mirror.file).release(mirror.file);
    }
    retired.addLast(mapping.region);
    if (retired.size() > RETIRED_MAX) {
      retired.removeFirst().free();
    }
  }

  /** Frees all memory at the end of the process. Its stores stay in the page cache. */
  public void close() {
    List.copyOf(all).forEach(this::unmap);
    retired.forEach(Region::free);
    retired.clear();
  }
}
