package dev.cascade.linux.kernel;

import dev.cascade.os.fs.FileTree;
import dev.cascade.os.fs.Volume;
import dev.cascade.os.net.IpSocket;
import java.util.function.LongSupplier;

/** What a {@link Machine} needs of the host that it runs on. */
public interface Host {
  String name();

  long monotonicNanos();

  /** Counts from 1970. */
  long wallNanos();

  /** Notes that the program has read the wall clock, or waits for a time on it. */
  default void countClockReading() {}

  /** Whether a crash has fallen inside this turn. */
  boolean isHalted();

  /** Whether a pause has begun inside this turn. */
  default boolean isFrozen() {
    return false;
  }

  /** Asks for a turn soon. */
  void wake();

  void printed(String line, boolean isError);

  /** Takes a line of the log of calls. */
  default void called(String line) {}

  /** Reports a real file that is run, as a program or as a library. */
  void uses(String binary);

  Volume volume();

  FileTree.Host disk();

  long diskBytes();

  /** Surrounds each call on files. */
  long withDisk(LongSupplier call);

  /** Gives a sync its time, and then runs an action. */
  void sync(Volume.Sync sync, Runnable whenSafe);

  /** The address of its interface eth0. Fails without a network. */
  int ip();

  IpSocket openSocket(boolean isStream);

  /** Lets what the program has sent to itself over TCP arrive, before a thread can look. */
  default void deliverOwnPackets() {}
}
