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

  /** Undoes some of the changes that are not safe at this time, and returns them. */
  List<FileTable.LostWrites> crash(RandomStream random, long nowNanos);

  /** Whether a file with a name has had a mapping whose stores change it, which are no effects. */
  default boolean hasMappedForStores() {
    return false;
  }

  /** The files of the program on a machine, or in one container. */
  interface Own extends HostFiles {
    /** Returns a source of copies, for any thread. Nobody may use these files afterwards. */
    Supplier<Own> frozen();
  }

  /** The files that the containers of a pod share. */
  interface Shared extends HostFiles {
    /** Drops the files that were only in memory. */
    void reboot();
  }
}
