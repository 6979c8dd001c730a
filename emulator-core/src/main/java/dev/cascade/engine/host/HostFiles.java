package dev.cascade.engine.host;

import dev.cascade.random.RandomStream;
import java.util.List;
import java.util.function.Supplier;

/** A file system of bytes, which the engine keeps for a machine across its reboots. */
public interface HostFiles {
  /** Makes all changes safe. */
  void sync();

  /** Sets the latency that a fault adds from this time on, also to the writes under way. */
  void slow(long latencyNanos, long nowNanos);

  /** Returns a source of copies, for any thread. Nobody may use these files afterwards. */
  default Supplier<HostFiles> frozen() {
    throw new UnsupportedOperationException("Only the files of a machine can be kept.");
  }

  /** Undoes some of the changes that are not safe at this time, and returns them. */
  List<FileTable.LostWrites> crash(RandomStream random, long nowNanos);

  /** Drops the files that were only in memory. */
  default void reboot() {}
}
