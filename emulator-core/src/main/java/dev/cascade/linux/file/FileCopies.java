package dev.cascade.linux.file;

import dev.cascade.linux.kernel.Machine;
import dev.cascade.linux.kernel.MachineCalls;
import dev.cascade.linux.kernel.UnsupportedCall;
import dev.cascade.linux.ptrace.RealMemory;
import dev.cascade.linux.ptrace.Tracee;
import dev.cascade.os.fs.Inode;
import dev.cascade.os.fs.MappedFile;
import dev.cascade.os.fs.Region;
import dev.cascade.os.fs.Volume;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiConsumer;

/**
 * Real copies of the host's files that are mapped. They follow each write, and the volume finds the
 * stores of shared mappings in them, as it does for a JVM program. As munmap does not stop, a copy
 * lasts until its file is gone or the program ends. Mappings outlast their copy.
 */
public final class FileCopies {
  /** Each takes a descriptor of the JVM; a guess. */
  private static final int FILES_MAX = 500;

  /** A sparse file can be larger than its host's disk; a guess that bounds the time of a copy. */
  private static final long FILE_BYTES_MAX = 256 << 20;

  private final Machine machine;
  private final Map<Inode, Copy> copies = new LinkedHashMap<>();
  private boolean hasStores;

  private final class Copy extends Region {
    final RealMemory memory = new RealMemory(machine.tracer);
    final MappedFile file;

    /** Linux's msync ignores a mapping whose descriptor could not write. */
    boolean isSynced;

    Copy(Inode node) {
      super(0, FILE_BYTES_MAX);
      this.file = new MappedFile(machine.host.volume(), node, this);
      resize(node.size());
    }

    /** Clears the rest of the last page. That stays readable, so that growth finds stores in it. */
    void resize(long size) {
      memory.resize(size);
      if (size != wholeBlocks(size)) {
        memory.resize(wholeBlocks(size));
      }
    }

    @Override
    protected void get(int block, byte[] into) {
      memory.readPadded((long) block * Volume.BLOCK_BYTES, into);
    }

    @Override
    protected void set(int block, byte[] data) {
      memory.write((long) block * Volume.BLOCK_BYTES, data);
    }

    @Override
    protected BitSet touched(int first, int end) {
      return memory.usedPages(first, end);
    }

    @Override
    protected boolean isMapped() {
      return memory.isClaimed();
    }

    @Override
    protected void free() {
      file.close();
      memory.close();
    }
  }

  FileCopies(Machine machine) {
    this.machine = machine;
  }

  /**
   * Returns the real path of a file's copy, which it makes at first.
   *
   * @param isSynced whether the mapping is shared, and its descriptor can write
   * @param stores whether the mapping can write to the file
   */
  public String pathOf(Inode file, boolean isSynced, boolean stores) {
    Copy copy = copies.get(file);
    if (copy == null) {
      List<Copy> gone = copies.values().stream().filter(one -> !one.file.exists()).toList();
      copies.values().removeAll(gone);
      gone.forEach(Copy::free);
      UnsupportedCall.refuseIf(
          copies.size() == FILES_MAX,
          "mappings of over " + FILES_MAX + " files of its host's disk");
      requireRoom(file);
      copy = new Copy(file);
      copies.put(file, copy);
    }
    copy.isSynced |= isSynced;
    if (stores) {
      expectStores(copy);
    }
    return copy.memory.path();
  }

  private void requireRoom(Inode file) {
    UnsupportedCall.refuseIf(
        file.size() > FILE_BYTES_MAX
            || copies.keySet().stream().mapToLong(Inode::size).sum() > MachineCalls.MEMORY_BYTES,
        "a mapped file of over 256 MiB, or 4 GiB of such files");
  }

  /** Follows each write to any file, and each change of its size. */
  void changed(Inode file) {
    Copy copy = copies.get(file);
    if (copy != null) {
      requireRoom(file);
      copy.resize(file.size());
    }
  }

  /** Follows sync_file_range(2) on any file. */
  void writtenOut(Inode file, long from, long to) {
    Copy copy = copies.get(file);
    if (copy != null) {
      copy.file.writtenOut(from, to);
    }
  }

  /** Tells the volume the time before a program runs, as stores make no call. */
  public void beginTurn() {
    if (hasStores) {
      var unused = machine.host.withDisk(() -> 0);
    }
  }

  /** Begins the search for stores in the files that a process shares in a range of addresses. */
  public void expectStores(Tracee thread, long from, long to) {
    forEachShared(thread, from, to, (copy, part) -> expectStores(copy));
  }

  private void expectStores(Copy copy) {
    hasStores = true;
    copy.file.expectStores();
  }

  private void forEachShared(
      Tracee thread, long from, long to, BiConsumer<Copy, RealMemory.Part> action) {
    List<Copy> synced = copies.values().stream().filter(one -> one.isSynced).toList();
    if (!synced.isEmpty()) {
      for (RealMemory.Part part : RealMemory.sharedBy(thread, from, to)) {
        synced.stream()
            .filter(one -> one.memory.has(part))
            .forEach(one -> action.accept(one, part));
      }
    }
  }

  /** Begins the sync of the files that a process shares in a range of its addresses. */
  public Optional<Volume.Sync> sync(Tracee thread, long from, long to) {
    List<Volume.Sync> all = new ArrayList<>();
    forEachShared(
        thread,
        from,
        to,
        (copy, part) -> copy.file.sync(part.from(), part.to()).ifPresent(all::add));
    return all.stream()
        .findFirst()
        .map(first -> new Volume.Sync(first.path(), () -> all.forEach(one -> one.finish().run())));
  }

  /** Follows the end of all processes. Their stores stay in the page cache. */
  void close() {
    copies.values().forEach(Copy::free);
    copies.clear();
  }
}
