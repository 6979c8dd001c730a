package dev.cascade.os.fs;

import dev.cascade.engine.host.FileTable.LostWrites;
import dev.cascade.engine.host.HostFiles;
import dev.cascade.os.Errno;
import dev.cascade.random.Hash64;
import dev.cascade.random.RandomStream;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The files of one host, with the guarantees of ext4's defaults: data=ordered, delalloc and
 * auto_da_alloc (Linux, Documentation/admin-guide/ext4.rst). Each change has a number, and a sync
 * covers the changes up to its start. Time acts when the next call comes.
 */
public final class Volume implements HostFiles.Own {
  public static final int BLOCK_BYTES = 4096;

  /** Linux's vm.dirty_writeback_centisecs: how often it looks for old changes. */
  public static final long WRITEBACK_NANOS = 5_000_000_000L;

  /** The heap that a host's files may take; a few such hosts fit into a default heap. */
  public static final long MEMORY_BYTES_MAX = 256L << 20;

  /** The heap for the record of a block or a write, and for an inode; estimates. */
  static final int ENTRY_BYTES = 64;

  private static final int INODE_BYTES = 512;

  /** Beyond it all is written back, as by vm.dirty_background_bytes; chosen to bound the heap. */
  private static final long UNSYNCED_BYTES_MAX = 64L << 20;

  /** A sync under way, and the action at its end. */
  public record Sync(String path, Runnable finish) {}

  final Journal journal = new Journal();
  final MountTable mountTable = new MountTable(this);
  final Inode.Folder root;
  final Set<RegularFile> mapped = new LinkedHashSet<>();

  /** The files of an image that have several names. */
  final Map<LowerFile, Inode> hardLinks = new LinkedHashMap<>();

  long wallNanos;
  long unsyncedBytes;
  long truncations;
  int moves;
  boolean hasMappedForStores;

  /** Stands for the seed of the hash by which ext4 orders a folder's names. */
  private final long hashSeed;

  /** The regular files by their serials, and the serials that deleted ones have left. */
  private final Map<Long, RegularFile> bySerial = new TreeMap<>();

  private final NavigableSet<Long> freeSerials = new TreeSet<>();

  /** The files with unsynced writes. */
  private final Set<RegularFile> dirty = new LinkedHashSet<>();

  private final Aging aging = new Aging(journal);

  private long nowNanos;
  private long numbers;
  private long blocks;
  private long memoryBytes;

  /** The content of deleted and truncated files, which the journal may still hold. */
  private long freedBytes;

  private @Nullable String refusal;

  /** Creates one with only the root folder. */
  public Volume(long wallNanos, long hashSeed) {
    this(wallNanos, hashSeed, 0);
  }

  Volume(long wallNanos, long hashSeed, long firstNumber) {
    this.numbers = firstNumber;
    this.hashSeed = hashSeed;
    this.wallNanos = wallNanos;
    this.root = new Inode.Folder(this, 0755);
    root.links = 1;
  }

  /** Sets the monotonic clock and the wall clock, before each call. */
  public void advance(long newNanos, long newWallNanos) {
    wallNanos = newWallNanos;
    long lastRound = newNanos - newNanos % WRITEBACK_NANOS;
    if (lastRound > nowNanos) {
      // A running process with mappings calls in each round, so these stores precede the first.
      nowNanos += WRITEBACK_NANOS - nowNanos % WRITEBACK_NANOS;
      mapped.forEach(file -> file.collect(0, Long.MAX_VALUE));
    }
    nowNanos = newNanos;
    boolean hasCommitted = aging.advance(nowNanos, numbers);
    if (unsyncedBytes > UNSYNCED_BYTES_MAX) {
      aging.skipWait(nowNanos);
      List.copyOf(dirty).forEach(this::writeBack);
    }
    if (journal.isFull() || freedBytes > UNSYNCED_BYTES_MAX) {
      aging.skipWait(nowNanos);
      journal.commit(numbers);
      hasCommitted = true;
    }
    if (hasCommitted) {
      dirty.stream()
          .filter(file -> !file.exists() && journal.isCommitted(numbers))
          .toList()
          .forEach(this::writeBack);
      freedBytes = 0;
    }
    advanceShared();
  }

  @Override
  public boolean hasMappedForStores() {
    Volume shared = mountTable.sharedVolume();
    return hasMappedForStores || (shared != null && shared.hasMappedForStores);
  }

  void advanceShared() {
    Volume shared = mountTable.sharedVolume();
    if (shared != null) {
      mountTable.enter();
      shared.advance(nowNanos, wallNanos);
    }
  }

  /** Returns the file system of a file that a process of this one can reach. */
  Volume of(Inode node) {
    return node.home == null ? this : node.home;
  }

  /** Grows with each truncation of a file that its processes can reach. */
  long allTruncations() {
    Volume shared = mountTable.sharedVolume();
    return truncations + (shared == null ? 0 : shared.truncations);
  }

  /**
   * Reserves a file of an emptyDir for this container, before a lock, a mapping, or a use as socket
   * or pipe. If another has reserved it, this refuses the run, and fails.
   */
  public void claim(Inode node) {
    if (node.claimant == null && !equals(of(node))) {
      node.claimant = mountTable.container;
    } else if (node.claimant != null && !node.claimant.equals(mountTable.container)) {
      refuse(
          "Two containers (%s and %s) share a lock, mapping, socket or pipe (%s), which is not emulated. Maybe let them talk over the network, or run both in one container?"
              .formatted(node.claimant, mountTable.container, node.path()));
      throw Errno.EIO.failure();
    }
  }

  private void advance(long newNanos) {
    advance(newNanos, wallNanos + newNanos - nowNanos);
  }

  @Override
  public void slow(long latencyNanos, long atNanos) {
    advance(atNanos);
    aging.slow(latencyNanos, atNanos);
  }

  private boolean isSafe() {
    return dirty.isEmpty() && mapped.isEmpty() && journal.isCommitted(numbers);
  }

  private void writeBack(RegularFile file) {
    file.syncData(numbers, 0, Long.MAX_VALUE);
  }

  public long usedBytes() {
    return Math.max(0, blocks) * BLOCK_BYTES + mountTable.sharedBytes();
  }

  /** The further groups of its container's processes: the fsGroup of their pod, if any. */
  public List<Integer> groups() {
    return mountTable.groups;
  }

  /** The paths at which its container has an emptyDir in memory. */
  public List<String> pathsInMemory() {
    return mountTable.pathsInMemory();
  }

  /** Adds files that take none of the space which the scenario gives to the program. */
  public void withoutCharge(Runnable installation) {
    long before = blocks;
    installation.run();
    blocks = before;
  }

  /** The reason why the emulation cannot go on; null if it can. */
  public @Nullable String refusal() {
    Volume shared = mountTable.sharedVolume();
    return refusal == null && shared != null ? shared.refusal : refusal;
  }

  public void refuse(String reason) {
    refusal = refusal == null ? reason : refusal;
  }

  long nextNumber() {
    return ++numbers;
  }

  /** Sorts the names of a folder as ext4 lists them. */
  List<String> inListingOrder(Collection<String> names) {
    return names.stream()
        .sorted(Comparator.comparingLong(name -> Hash64.mix(hashSeed ^ Hash64.of(name))))
        .toList();
  }

  /** As in ext4, a new file gets the lowest free inode. */
  long serialFor(RegularFile made) {
    return freeSerials.isEmpty() ? made.number : freeSerials.first();
  }

  /** A crash can bring a file back while the next holder of its serial is still open. */
  void settleSerial(RegularFile file) {
    if (file.exists()) {
      bySerial.put(file.serial, file);
      freeSerials.remove(file.serial);
    } else if (bySerial.remove(file.serial, file) && !file.keepsSerial) {
      freeSerials.add(file.serial);
    }
  }

  /** Puts the change with the latest number into the journal. */
  void log(@Nullable String path, Runnable onCommit, Runnable onLoss) {
    journal.add(numbers, nowNanos, path, onCommit, onLoss);
  }

  void dirtied(RegularFile file) {
    if (file.isOnDisk()) {
      dirty.add(file);
      aging.dirtied(file, nowNanos);
    }
  }

  void cleaned(RegularFile file) {
    dirty.remove(file);
    aging.cleaned(file);
  }

  /** Updates the sums after a change of a file's content, names or users. */
  void count(Inode node) {
    boolean exists = node.exists() && !node.isMounted();
    if (exists != (node.countedMemoryBytes > 0)) {
      node.existenceChanged();
    }
    long newBlocks = exists ? node.blocks() : 0;
    long newBytes =
        exists ? INODE_BYTES + (long) node.links * ENTRY_BYTES + node.contentBytes() : 0;
    if (node.tmpfs == null) {
      blocks += newBlocks - node.countedBlocks;
    } else if (node instanceof RegularFile) {
      node.tmpfs.grow(node, (newBlocks - node.countedBlocks) * BLOCK_BYTES);
    }
    memoryBytes += newBytes - node.countedMemoryBytes;
    freedBytes += Math.max(0, node.countedMemoryBytes - newBytes);
    node.countedBlocks = newBlocks;
    node.countedMemoryBytes = newBytes;
    if (memoryBytes > MEMORY_BYTES_MAX) {
      refuse(
          "The host's files take more than %d MiB of memory, after a write to %s. Maybe write less, or set a smaller diskSpace?"
              .formatted(MEMORY_BYTES_MAX >> 20, node.path()));
    }
  }

  void release(Inode node) {
    node.users--;
    count(node);
    noticeIfGone(node);
  }

  static void noticeIfGone(Inode node) {
    if (!node.exists() && !node.isMounted()) {
      node.tell(Watcher.IN_DELETE_SELF, node, "", 0);
    }
  }

  void detachMirror(RegularFile file) {
    file.collect(0, Long.MAX_VALUE);
    file.mirror = null;
    mapped.remove(file);
  }

  /**
   * A folder's sync always commits the journal, and a file's only if that holds a change of it
   * (ext4_fsync_journal in fs/ext4/fsync.c).
   */
  Sync beginSync(Inode node, long from, long to, boolean withAttributes) {
    if (node instanceof RegularFile file) {
      file.collect(from, to);
    }
    long last = numbers;
    boolean commits =
        node instanceof Inode.Folder || (withAttributes && !journal.isCommitted(node.lastChange));
    return new Sync(
        node.path(),
        () -> {
          if (commits) {
            journal.commit(last);
          }
          if (node instanceof RegularFile file) {
            file.syncData(last, from, to);
          }
        });
  }

  @Override
  public void sync() {
    mapped.forEach(file -> file.collect(0, Long.MAX_VALUE));
    journal.commit(numbers);
    List.copyOf(dirty).forEach(this::writeBack);
  }

  /** Also syncs the emptyDirs of its container, as sync(2) does. */
  public void syncAll() {
    sync();
    Volume shared = mountTable.sharedVolume();
    if (shared != null) {
      shared.sync();
    }
  }

  @Override
  public Supplier<Own> frozen() {
    sync();
    Image image = new Image(this);
    return () -> {
      Volume copy = new Volume(wallNanos, hashSeed);
      image.installOn(copy);
      copy.blocks = blocks;
      return copy;
    };
  }

  @Override
  public List<LostWrites> crash(RandomStream random, long atNanos) {
    advance(atNanos);
    if (aging.isAhead()) {
      refuse(
          "The host has crashed while its slow disk had more unsynced changes than the emulation can undo. Maybe write less during the disk fault?");
    }
    Volume shared = mountTable.sharedVolume();
    if (mountTable.sharesWithHosts() && shared != null && !shared.isSafe()) {
      refuse(
          "The host has crashed while a volume that it shares had unsynced changes. Their loss is not emulated, as the other hosts go on. Maybe kill its program instead, or share less?");
    }
    aging.stop();
    List.copyOf(mapped).forEach(this::detachMirror);
    List<LostWrites> report = new ArrayList<>();
    long firstLost = journal.crash(random.fork("journal"), report);
    for (RegularFile file : List.copyOf(dirty)) {
      LostWrites loss = file.crash(random.fork(file.path()), firstLost);
      if (file.links > 0 || file.lastChange >= firstLost) { // else the program had deleted it
        report.add(loss);
      }
    }
    journal.commit(numbers);
    Map<String, LostWrites> sums = new TreeMap<>();
    for (LostWrites one : report) {
      sums.merge(
          one.file(),
          one,
          (a, b) -> new LostWrites(a.file(), a.lost() + b.lost(), a.kept() + b.kept()));
    }
    return sums.values().stream().filter(one -> one.lost() > 0).toList();
  }
}
