package dev.cascade.engine.host;

import dev.cascade.random.RandomStream;
import java.util.List;

/** A file system of bytes, which the engine keeps for a machine across its reboots. */
public interface HostFiles {
  /** Makes all changes safe. */
  void sync();

  /** Undoes some of the changes that are not safe at this time, and returns them. */
  List<FileTable.LostWrites> crash(RandomStream random, long nowNanos);
}
