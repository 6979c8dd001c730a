package dev.cascade.os.fs;

import dev.cascade.engine.LowLevel;
import dev.cascade.engine.agent.Sentry;
import dev.cascade.node.DiskAccount;
import dev.cascade.node.Env;
import dev.cascade.os.Errno;
import dev.cascade.os.Step;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;

/**
 * Joins the files of a host to the engine's disk, with its faults and its space, for one process.
 */
public final class HostDisk implements FileTree.Host {
  /** The wall clock at the start of a run. */
  public static final long START_NANOS =
      TimeUnit.SECONDS.toNanos(Sentry.Emulator.START.getEpochSecond());

  /** The size that a disk without a limit shows; a guess that alarms no program. */
  public static final long SHOWN_BYTES = 1L << 40;

  public final Volume volume;
  private final Env<?> env;
  private final LowLevel.Storage storage;
  private final DiskAccount account;
  private long settledBytes;
  private boolean isNew;

  /** Mounts the host's files, or creates them. */
  public HostDisk(Env<?> env) {
    this.env = env;
    this.storage = ((LowLevel) env).storage();
    this.account = env.diskAccount();
    this.volume =
        (Volume)
            storage.files(
                () -> {
                  isNew = true;
                  return new Volume(wallNanos(), env.random("folders").nextLong());
                });
  }

  /** Whether no process has had these files before. */
  public boolean isNew() {
    return isNew;
  }

  /** See {@link LowLevel.Storage#nameRequestsWith}. */
  public void nameRequestsWith(Supplier<String> request) {
    storage.nameRequestsWith(request);
  }

  /** Precedes each call. */
  public void advance() {
    volume.advance(env.monotonicNanos(), wallNanos());
  }

  /** Returns the host's time since 1970. A search does not count it as a program's reading. */
  public long wallNanos() {
    return START_NANOS + ((LowLevel) env).uncountedNowNanos();
  }

  /** Takes the space of the files that a new process finds, as far as a fault has left it. */
  public void claimSpace() {
    settledBytes = volume.usedBytes();
    account.resize(storage.account(), Math.min(settledBytes, roomBytes()));
  }

  /** Follows each call. */
  public void settle() {
    long used = volume.usedBytes();
    if (used != settledBytes && !account.resize(storage.account(), used) && used > settledBytes) {
      volume.refuse(
          "The program has stored into a new block of a mapped file, and the disk is full. Linux sends SIGBUS for that, which is not emulated. Maybe leave some space free?");
    }
    settledBytes = used;
    volume.mountTable.checkLimits();
  }

  /** Gives a sync its time. Then the process gets a step, unless it has ended. */
  public void sync(Volume.Sync sync, Step whenSafe) {
    storage.sync(
        sync.path(),
        () -> {
          advance();
          sync.finish().run();
        },
        whenSafe);
  }

  @Override
  public void change(String path, Supplier<String> bytes, Runnable change) {
    Errno.EIO.failIf(!storage.write(path, bytes, change));
  }

  @Override
  public long freeBytes(long neededBytes) {
    return account.hasReserve(neededBytes) ? Math.max(0, roomBytes() - volume.usedBytes()) : 0;
  }

  /** The space that the files may take together. */
  private long roomBytes() {
    return account.isLimited()
        ? account.freeBytes() + account.bytesOf(storage.account())
        : SHOWN_BYTES;
  }

  /** The free space of the file system on which a file lies. */
  public long freeBytesAt(Inode node) {
    return (node.tmpfs == null ? this : node.tmpfs).freeBytes(0);
  }

  /** The size of that file system. */
  public long sizeBytesAt(Inode node) {
    return node.tmpfs == null ? sizeBytes() : node.tmpfs.sizeBytes;
  }

  public long sizeBytes() {
    return account.isLimited() ? account.sizeBytes() : SHOWN_BYTES;
  }
}
