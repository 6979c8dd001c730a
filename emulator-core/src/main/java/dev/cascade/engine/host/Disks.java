package dev.cascade.engine.host;

import dev.cascade.node.Disk;
import dev.cascade.random.RandomStream;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** A host's files, grouped by lifetime: container, machine or volume. */
public final class Disks {
  private final Map<String, FileTable> containers = new TreeMap<>();
  private final Map<String, HostFiles.Own> containerFiles = new TreeMap<>();
  private final Map<String, HostFiles.Shared> podFiles = new TreeMap<>();
  private final FileTable volume;
  private FileTable machine = new FileTable();
  private Space space = new Space();
  private HostFiles.@Nullable Own files;
  private @Nullable InlineSync inline;
  private @Nullable Map<FileTable, FileTable> scratch;

  private record InlineSync(FileTable table, long lastChange, long endNanos) {}

  /** The machine's own disk after a clean shutdown. */
  public static final class Saved {
    private final FileTable machine;
    private final @Nullable Supplier<HostFiles.Own> files;

    private Saved(FileTable machine, @Nullable Supplier<HostFiles.Own> files) {
      this.machine = machine;
      this.files = files;
    }
  }

  /** Creates the disks of a new machine, reusing the volume of its predecessor, if any. */
  public Disks(@Nullable Disks before) {
    volume = before == null ? new FileTable() : before.volume;
  }

  public FileTable of(Disk.Lifetime lifetime, String container) {
    return switch (lifetime) {
      case CONTAINER -> containers.computeIfAbsent(container, name -> new FileTable());
      case MACHINE -> machine;
      case VOLUME -> volume;
    };
  }

  /** Names a file system of bytes in the disk's {@link Space}; null stands for the machine's. */
  public static String accountOf(@Nullable String container) {
    return container == null ? "/jvm" : "/jvm/" + container;
  }

  /**
   * The file system of bytes of a container, or else the machine's. Its first caller creates it.
   */
  public HostFiles.Own files(@Nullable String container, Supplier<HostFiles.Own> first) {
    if (container != null) {
      return containerFiles.computeIfAbsent(container, any -> first.get());
    } else if (files == null) {
      files = first.get();
    }
    return files;
  }

  /** The file system that the containers of a pod share. Its first caller creates it. */
  public HostFiles.Shared filesOfPod(String pod, Supplier<HostFiles.Shared> first) {
    return podFiles.computeIfAbsent(pod, any -> first.get());
  }

  public void eraseFilesOfPods(Predicate<String> isGone) {
    podFiles.keySet().removeIf(isGone);
  }

  /** See {@link HostFiles#slow}. */
  public void slowFiles(long latencyNanos, long nowNanos) {
    if (files != null) {
      files.slow(latencyNanos, nowNanos);
    }
    containerFiles.values().forEach(own -> own.slow(latencyNanos, nowNanos));
    podFiles.values().forEach(shared -> shared.slow(latencyNanos, nowNanos));
  }

  /** See {@link HostFiles#hasMappedForStores}. */
  public boolean hasMappedForStores() {
    return (files != null && files.hasMappedForStores())
        || containerFiles.values().stream().anyMatch(HostFiles::hasMappedForStores)
        || podFiles.values().stream().anyMatch(HostFiles::hasMappedForStores);
  }

  public void eraseFiles(@Nullable String container) {
    if (container == null) {
      files = null;
    } else if (containerFiles.remove(container) != null && space.isLimited()) {
      var unused = space.resize(accountOf(container), 0);
    }
  }

  /** A copy of some files for halted processes, which must still read what they write. */
  public FileTable scratchOf(FileTable table) {
    if (scratch == null) {
      scratch = new LinkedHashMap<>();
    }
    return scratch.computeIfAbsent(table, FileTable::copy);
  }

  /** Forgets the writes of the processes that were halted before. */
  public void dropScratch() {
    scratch = null;
  }

  /** The space of the machine's own disk. */
  public Space space() {
    return space;
  }

  /**
   * Begins a sync whose caller goes on at once. A crash may still interrupt it, until its time is
   * over or the host acts as if it were: so a reply that was sent before the sync is not safe.
   */
  public void beginInlineSync(FileTable table, long endNanos) {
    endInlineSync();
    inline = new InlineSync(table, table.changes(), endNanos);
  }

  /** Completes that sync, if there is one, because the host does something that others may see. */
  public void endInlineSync() {
    if (inline != null) {
      inline.table().sync(inline.lastChange());
      inline = null;
    }
  }

  /** Completes that sync if its time is over. */
  public void endInlineSyncBy(long nowNanos) {
    if (inline != null && inline.endNanos() <= nowNanos) {
      endInlineSync();
    }
  }

  public void containerGone(String container) {
    containers.remove(container);
    eraseFiles(container);
  }

  /** Returns the disks that survive a crash and reboot. */
  public Disks afterReboot() {
    Disks disks = new Disks(this);
    disks.machine = machine;
    disks.space = space;
    disks.files = files;
    disks.podFiles.putAll(podFiles);
    podFiles.values().forEach(HostFiles.Shared::reboot);
    return disks;
  }

  /** Nobody may use these disks afterwards. */
  public Saved saved() {
    sync();
    return new Saved(machine.copy(), files == null ? null : files.frozen());
  }

  /** Gives a machine that has used no file yet those of another run. */
  public void restore(Saved saved) {
    machine = saved.machine.copy();
    files = saved.files == null ? null : saved.files.get();
  }

  /** Makes all changes safe, as a clean shutdown does. */
  public void sync() {
    machine.sync(machine.changes());
    volume.sync(volume.changes());
    if (files != null) {
      files.sync();
    }
    podFiles.values().forEach(HostFiles::sync);
  }

  /** Returns the content of a file that outlasts a crash; null if there is none. */
  public @Nullable Object read(String file) {
    Object content = machine.read(file);
    return content == null ? volume.read(file) : content;
  }

  /** Undoes some of the changes that were not synced, and returns them. */
  public List<FileTable.LostWrites> crash(RandomStream random, long nowNanos) {
    List<FileTable.LostWrites> losses = new ArrayList<>(machine.crash(random.fork("machine")));
    losses.addAll(volume.crash(random.fork("volume")));
    if (files != null) {
      losses.addAll(files.crash(random.fork("files"), nowNanos));
    }
    podFiles.forEach((pod, shared) -> losses.addAll(shared.crash(random.fork(pod), nowNanos)));
    return losses;
  }
}
