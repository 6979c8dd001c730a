package dev.cascade.os.fs;

import static dev.cascade.os.fs.Volume.BLOCK_BYTES;

import dev.cascade.engine.host.FileTable.LostWrites;
import dev.cascade.os.Errno;
import dev.cascade.random.Hash64;
import dev.cascade.random.RandomStream;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.Deque;
import java.util.List;
import java.util.PriorityQueue;
import java.util.Queue;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** A file's bytes in the page cache and on the disk, and the writes between the two. */
final class RegularFile extends Inode {
  /** The unit that a disk writes whole. */
  private static final int SECTOR_BYTES = 512;

  /** The part of a write that lies in one block. */
  @SuppressWarnings("ReferenceEquality")
  private record Piece(
      long number,
      long at,
      @SuppressWarnings("ArrayRecordComponent") byte[] data) { // never compared
    long end() {
      return at + data.length;
    }

    long block() {
      return at / BLOCK_BYTES;
    }

    long memoryBytes() {
      return Volume.ENTRY_BYTES + (data == Blocks.ZEROS ? 0L : data.length);
    }

    Piece part(long from, long to) {
      return new Piece(number, from, Arrays.copyOfRange(data, (int) (from - at), (int) (to - at)));
    }
  }

  final Blocks cached = new Blocks();

  /** The memory of its shared mappings. */
  @Nullable Mirror mirror;

  /** Whether a mapping may outlast it unseen. The loader knows a library by its serial. */
  boolean keepsSerial;

  private final Volume volume;
  private final Blocks stored = new Blocks();

  /**
   * The unsynced pieces that precede a committed entry of the journal, the farthest first. So each
   * entry of a commit visits only the pieces that it changes.
   */
  private final Queue<Piece> older =
      new PriorityQueue<>(1, Comparator.comparingLong(Piece::end).reversed());

  /** The other unsynced pieces, in their order. */
  private Deque<Piece> newer = new ArrayDeque<>(1);

  /** The real file that has its content, until {@link #load}. */
  private @Nullable RealFile original;

  /** Whether a shared mapping shows that real file, and would miss a change. */
  private boolean isOriginalShared;

  private long lastResize;
  private long firstLostResize = Long.MAX_VALUE;
  private boolean wasEmptied;

  RegularFile(Volume volume, int mode) {
    super(Kind.FILE, volume, mode);
    this.volume = volume;
    this.lastResize = number;
    this.serial = volume.serialFor(this);
  }

  /** Creates a safe copy of a real file, which takes no memory until it is loaded. */
  RegularFile(Volume volume, RealFile original) {
    this(volume, original.attributes.mode());
    this.original = original;
    this.attributes = original.attributes;
  }

  @Override
  public @Nullable String realPath() {
    return original == null ? null : original.realPath();
  }

  @Override
  public void shareRealContent() {
    isOriginalShared = true;
  }

  /** The real file that still has its content. */
  @Nullable RealFile unloaded() {
    return original;
  }

  /** Must precede a change and a shared mapping. The content takes none of the program's space. */
  void load() {
    RealFile real = original;
    if (real == null) {
      return;
    } else if (isOriginalShared) {
      volume.refuse(
          "The program opens a given file (%s) for writing after a shared mapping of it, which is not emulated. Maybe let it copy the file first?"
              .formatted(path()));
      throw Errno.EIO.failure();
    } else if (real.size() > Volume.MEMORY_BYTES_MAX) {
      volume.refuse(
          "The program changes or maps a given file (%s) of more than %d MiB. Maybe give it a smaller one?"
              .formatted(path(), Volume.MEMORY_BYTES_MAX >> 20));
      throw Errno.EIO.failure();
    }
    for (long at = 0; at < real.size(); at += BLOCK_BYTES) {
      byte[] block = new byte[(int) Math.min(BLOCK_BYTES, real.size() - at)];
      var unused = real.read(at, block);
      cached.write(at, block, stored);
    }
    stored.resetTo(cached);
    real.closed();
    original = null;
    volume.withoutCharge(() -> volume.count(this));
  }

  @Override
  public long size() {
    return original == null ? cached.size() : original.size();
  }

  @Override
  long blocks() {
    return cached.allocated();
  }

  @Override
  void existenceChanged() {
    volume.settleSerial(this);
  }

  @Override
  long contentBytes() {
    return cached.memoryBytes();
  }

  @Override
  public int read(long at, byte[] into) {
    accessed(volume.wallNanos);
    if (original != null) {
      return original.read(at, into);
    } else if (at < size()) {
      collect(at, at + into.length);
    }
    return cached.read(at, into);
  }

  /** Gives a new file a content that is safe, and that nobody changes any more. */
  void share(Blocks frozen) {
    cached.share(frozen);
    stored.share(frozen);
  }

  /** The bytes of a write that fit, if the disk has this many free blocks. */
  int fitting(long at, int length, long freeBlocks) {
    long left = freeBlocks;
    for (long block = at / BLOCK_BYTES; block * BLOCK_BYTES < at + length; block++) {
      if (!cached.has(block) && left-- == 0) {
        return (int) Math.max(0, block * BLOCK_BYTES - at);
      }
    }
    return length;
  }

  /** The blocks of a range that take no space. */
  long holesIn(long from, long to) {
    collect(from, to);
    long first = from / BLOCK_BYTES;
    return Blocks.covering(to) - first - cached.between(first, Blocks.covering(to)).size();
  }

  /** Gives zeros to those, within the size of a file in memory. */
  void fillHoles(long from, long to) {
    for (long block = from / BLOCK_BYTES; block < Blocks.covering(to); block++) {
      if (!cached.has(block)) {
        cached.write(block * BLOCK_BYTES, new byte[0], stored);
      }
    }
    volume.count(this);
  }

  void write(long at, byte[] data, int length) {
    long from = Math.min(at, size()); // the gap must lose the stores beyond the old end
    collect(from, at + length);
    record(at, data, length);
    if (mirror != null) {
      mirror.refresh(from, at + length);
    }
  }

  /** Puts a write, or the stores of a mapping, into the page cache. */
  void record(long at, byte[] data, int length) {
    lastChange = volume.nextNumber();
    for (int done = 0; done < length; ) {
      int part = Math.min(length - done, BLOCK_BYTES - (int) ((at + done) % BLOCK_BYTES));
      byte[] bytes = Arrays.copyOfRange(data, done, done + part);
      Piece piece =
          new Piece(
              lastChange, at + done, Arrays.equals(bytes, Blocks.ZEROS) ? Blocks.ZEROS : bytes);
      cached.write(piece.at, bytes, stored);
      if (isOnDisk()) {
        keep(piece, newer);
      }
      done += part;
    }
    modified(volume.wallNanos);
    volume.dirtied(this);
    volume.count(this);
  }

  /** Looks for the stores of mappings in a range of bytes. */
  void collect(long from, long to) {
    if (mirror != null) {
      mirror.collect(from, to);
    }
  }

  void resize(long size) {
    long before = size();
    wasEmptied |= size == 0;
    modified(volume.wallNanos);
    if (size == before) {
      return;
    }
    collect(0, before);
    cached.resize(size, stored);
    volume.truncations += size < before ? 1 : 0;
    if (mirror != null) {
      mirror.refresh(Math.min(size, before), Math.max(size, before));
    }
    volume.count(this);
    if (isInMemory()) {
      return;
    }
    long change = volume.nextNumber();
    lastChange = change;
    lastResize = change;
    volume.log(
        path(),
        () -> storeSize(change, size),
        () -> {
          firstLostResize = change;
          volume.dirtied(this);
        });
  }

  private void storeSize(long change, long size) {
    stored.resize(size, cached);
    splitAt(change);
    while (!older.isEmpty() && older.element().end() > size) {
      Piece piece = older.remove();
      volume.unsyncedBytes -= piece.memoryBytes();
      if (piece.at < size) {
        keep(piece.part(piece.at, size), older);
      }
    }
    reportIfClean();
  }

  private void storeBefore(long change) {
    splitAt(change);
    for (Piece piece : olderInOrder()) {
      volume.unsyncedBytes -= piece.memoryBytes();
      stored.write(piece.at, piece.data, cached);
    }
    older.clear();
    reportIfClean();
  }

  private void splitAt(long change) {
    while (!newer.isEmpty() && newer.getFirst().number < change) {
      older.add(newer.removeFirst());
    }
  }

  private List<Piece> olderInOrder() {
    return older.stream()
        .sorted(Comparator.comparingLong(Piece::number).thenComparingLong(Piece::at))
        .toList();
  }

  private List<Piece> unsynced() {
    List<Piece> all = new ArrayList<>(olderInOrder());
    all.addAll(newer);
    return all;
  }

  /** ext4's auto_da_alloc for a file that was replaced by truncating it. */
  @Override
  protected void closed() {
    if (original != null) {
      original.closed();
    } else if (wasEmptied) {
      wasEmptied = false;
      storeWithJournal();
    }
  }

  /** Makes the present content safe before any later entry of the journal. */
  void storeWithJournal() {
    if (isInMemory()) {
      return;
    }
    collect(0, size());
    long change = volume.nextNumber();
    volume.log(null, () -> storeBefore(change), () -> {});
  }

  /** Acts as fdatasync on a range, which commits the journal only for new blocks or sizes. */
  void syncData(long lastNumber, long from, long to) {
    Predicate<Piece> isCovered =
        piece ->
            piece.number <= lastNumber
                && piece.block() >= from / BLOCK_BYTES
                && piece.block() < Blocks.covering(to);
    if (!volume.journal.isCommitted(lastResize)
        || unsynced().stream().anyMatch(isCovered.and(piece -> !isInPlace(piece)))) {
      volume.journal.commit(lastNumber);
    }
    store(isCovered);
    if (mirror != null) {
      mirror.clearTail(from, to);
    }
  }

  private boolean isInPlace(Piece piece) {
    return piece.end() <= stored.size() && stored.has(piece.block());
  }

  private void store(Predicate<Piece> isCovered) {
    sift(
        piece -> {
          if (isCovered.test(piece)) {
            stored.write(piece.at, piece.data, cached);
          } else {
            keep(piece, newer);
          }
        });
  }

  /** Takes out each unsynced piece; the action may {@link #keep} it. */
  private void sift(Consumer<Piece> action) {
    List<Piece> all = unsynced();
    older.clear();
    newer = new ArrayDeque<>(1);
    for (Piece piece : all) {
      volume.unsyncedBytes -= piece.memoryBytes();
      action.accept(piece);
    }
    reportIfClean();
  }

  private void reportIfClean() {
    if (older.isEmpty() && newer.isEmpty() && firstLostResize == Long.MAX_VALUE) {
      volume.cleaned(this);
    }
  }

  private void keep(Piece piece, Queue<Piece> pieces) {
    pieces.add(piece);
    volume.unsyncedBytes += piece.memoryBytes();
  }

  /**
   * Keeps no write with a chance of one half, and else the first few pieces. Half of the time some
   * sectors of these stay old, but only within the safe size: a size is journaled after its data.
   * The chances serve to find bugs, and describe no real disk.
   *
   * @param firstLost the journal's first lost change; no block or size is added after it
   */
  LostWrites crash(RandomStream random, long firstLost) {
    List<Piece> unsynced = unsynced();
    int reached = random.nextBoolean() ? 0 : random.nextInt(unsynced.size() + 1);
    long unorderedBytes = random.nextBoolean() ? 0 : stored.size();
    long salt = random.nextLong();
    Set<Long> lost = new TreeSet<>();
    List<Piece> kept = new ArrayList<>();
    for (int i = 0; i < unsynced.size(); i++) {
      Piece piece = unsynced.get(i);
      if (i >= reached
          || piece.number > firstLostResize
          || (piece.number > firstLost && !isInPlace(piece))) {
        lost.add(piece.number);
        continue;
      }
      int unit = stored.has(piece.block()) ? SECTOR_BYTES : BLOCK_BYTES;
      for (long at = piece.at / unit * unit; at < piece.end(); at += unit) {
        if (at + unit <= unorderedBytes && Hash64.mix(salt + at) < 0) {
          lost.add(piece.number);
        } else {
          kept.add(piece.part(Math.max(at, piece.at), Math.min(at + unit, piece.end())));
        }
      }
    }
    int writes = (int) unsynced.stream().mapToLong(Piece::number).distinct().count();
    kept.forEach(piece -> stored.write(piece.at, piece.data, cached));
    firstLostResize = Long.MAX_VALUE;
    sift(piece -> {});
    cached.resetTo(stored);
    volume.count(this);
    return new LostWrites(path(), lost.size(), writes - lost.size());
  }
}
