package dev.cascade.engine;

import dev.cascade.engine.check.HttpCalls;
import dev.cascade.engine.check.ProgramFaults;
import dev.cascade.engine.check.ProgramLife;
import dev.cascade.engine.host.HostFiles;
import dev.cascade.engine.story.RunningStory;
import dev.cascade.history.RecordedOperation;
import dev.cascade.node.Address;
import dev.cascade.node.HostInfo;
import dev.cascade.node.ReplyTo;
import dev.cascade.node.WireMessage;
import java.util.List;
import java.util.Optional;
import java.util.function.LongConsumer;
import java.util.function.Supplier;

/** The engine's {@code Env} as an emulated operating system needs it; no API. */
public interface LowLevel {
  /**
   * The host as a program sees it. In a pod, the name is the pod's, and the entry its deployment.
   */
  HostInfo programHost();

  /** Whether a crash has fallen inside this turn, so that the process has no further effect. */
  boolean isHalted();

  /** Whether a pause has begun inside this turn, so that a program must stop until its next one. */
  boolean isFrozen();

  /** Adds a line to the run's log of programs. That changes no run. */
  void print(String line);

  /** Adds a text to the bytes that a search compares with those of its repeat. */
  void requireInRepeat(String text);

  /** Adds a real program or library to the run's {@link UsedBinaries}. That changes no run. */
  void noteBinary(String path);

  /** The same for an image. */
  void noteImage(String name, String digest);

  /** The volumes that hosts share. Its first caller creates them. */
  HostFiles.Shared sharedDisk(Supplier<HostFiles.Shared> first);

  /**
   * Tells explanations that this host's turns mix the work of many messages. That changes no run.
   */
  void markProgramHost();

  /** Sets a check of the real JVM, whose words refuse the run at its end. The first one stays. */
  void checkJvmAtEnd(Supplier<Optional<String>> check);

  /**
   * Adds an action for the end of the run, also of a failed one, whose actors get no signal. It
   * must not use the engine. Returns what takes it back.
   */
  Runnable onRunEnd(Runnable action);

  /**
   * Adds an action for each step of the host's wall clock, which gets the nanoseconds by which that
   * has gone ahead. Returns what takes it back.
   */
  Runnable onClockStep(LongConsumer action);

  /** Returns {@code Env.nowNanos} for the system's own use, which a search does not count. */
  long uncountedNowNanos();

  /** Tells a search that a program has read the wall clock, or waits for a time on it. */
  void countClockReading();

  /** Returns the record of this address's program, which this process runs from now on. */
  ProgramLife life();

  /** Counts a message as sent, and as lost on its way. */
  void sendInVain(Address to, WireMessage message, String reason);

  /** Gives up the request that stands for a connection which has closed. That is no failure. */
  void closeConnection(ReplyTo connection);

  /** Tells the time limit that this process's program has exited. */
  void programEnded();

  /** The faults that wait for a connection, a look-up or a thread. */
  ProgramFaults programFaults();

  /** Who hears of this process's calls by HTTP. */
  HttpCalls httpCalls();

  /** The progress of the run's story. */
  RunningStory story();

  /** Whether a stall may hold the threads of this host. */
  boolean mayBeStalled();

  /** Tells a search that a thread is the first of its process at a place. */
  void reachedPlace(String place, boolean isOwn);

  /** The time at which last checks begin. */
  long quietNanos();

  /** The operations that clients have recorded so far. The run must have one shard. */
  List<RecordedOperation> history();

  Storage storage();

  /** The CPU time of this actor, with its unfinished work. */
  long ownCpuNanos();

  /** Waives the rest of the cost that this actor is serving, so that its core is free at once. */
  void waiveCost();

  /** The cores of this host that faults take now. */
  double faultCores();

  /** The host's disk, for a process that brings its own file system. */
  interface Storage {
    /** The name of these files in the host's {@code DiskAccount}. */
    String account();

    /**
     * Returns the files of the machine, or of a pod's container, which the first caller creates.
     */
    HostFiles files(Supplier<HostFiles.Own> first);

    /** Sets what names the request behind an effect, for the text of a crash before that. */
    void nameRequestsWith(Supplier<String> request);

    /** Forgets these files, as on a new machine. */
    void erase();

    /**
     * Makes a change as one effect; false if the process ends before it.
     *
     * @param bytes returns those that it writes, one character for each
     */
    boolean write(String file, Supplier<String> bytes, Runnable change);

    /**
     * Begins a sync as one effect. After its time the action runs, unless the host has crashed, and
     * the process gets the message.
     */
    void sync(String file, Runnable makeSafe, Object whenSafe);
  }
}
