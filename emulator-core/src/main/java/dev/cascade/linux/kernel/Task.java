package dev.cascade.linux.kernel;

import dev.cascade.linux.ptrace.Memory;
import dev.cascade.linux.ptrace.Tracee;
import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** A thread of a Linux program. */
public final class Task {
  /** Linux's TASK_COMM_LEN, without the closing zero. */
  public static final int NAME_LENGTH_MAX = 15;

  private static final int PATH_BYTES_MAX = 4096;

  public final int id;
  public final GuestProcess process;
  public final Tracee real;
  public final Memory memory;

  /** The signals that were sent to this thread, with their siginfo. */
  public final Map<Integer, byte[]> pending = new TreeMap<>();

  final List<byte[]> queued = new ArrayList<>();

  /** The uptime at its start. */
  public final long startNanos;

  public String name = "";
  public Credentials credentials = Credentials.ofOnlyUser(List.of());

  /** Its present call with the arguments, if calls are logged. */
  String loggedCall = "";

  /** The signals that it blocks; the lowest bit is that of signal 1. */
  public long mask;

  /** The mask that it gets back after a call which has replaced it. */
  @Nullable Long ownMask;

  public long signalStack;
  public long signalStackBytes;

  /** The word that is cleared at its end; see set_tid_address(2). */
  public long idAddress;

  public long robustList;

  /** The cores outside its affinity. The set is replaced, never changed. */
  BitSet avoidedCores = new BitSet();

  public int niceness;

  /** Stays open during its wait, even if another thread closes the descriptor. */
  private @Nullable Description held;

  /** The descriptions that its call has yet to close; see {@link Closing}. */
  final Deque<Description> unclosed = new ArrayDeque<>();

  public @Nullable Wait wait;

  /** Whether its wait ends at a time on the wall clock. */
  boolean awaitsWallTime;

  public boolean hasEnded;

  /** The calls in a row that have only read a clock, or found nothing. */
  int idleCalls;

  /** The spins since its last call. */
  int spins;

  Task(int id, GuestProcess process, Tracee real, long startNanos) {
    this.id = id;
    this.process = process;
    this.real = real;
    this.startNanos = startNanos;
    this.memory = real.memory;
  }

  public boolean isRunnable() {
    return !hasEnded && wait == null && !process.isStopped;
  }

  public long argument(int index) {
    return real.argument(index);
  }

  public int intArgument(int index) {
    return (int) real.argument(index);
  }

  /** Replaces its mask for the present call, unless the pointer is null. */
  public void maskDuringCall(long at) {
    if (at != 0) {
      long given = memory.getLong(at);
      ownMask = mask;
      mask = given & Signals.BLOCKABLE;
    }
  }

  public void holdDuringWait(Description description) {
    description.references++;
    held = description;
  }

  boolean awaits(Description description) {
    return description.equals(held);
  }

  void endWait() {
    wait = null;
    awaitsWallTime = false;
    if (held != null) {
      held.release();
      held = null;
    }
    while (!unclosed.isEmpty()) {
      unclosed.pop().release();
    }
  }

  /** Lives on in place of another thread, which makes an exec. */
  void takeOver(Task caller) {
    hasEnded = false;
    credentials = caller.credentials;
    mask = caller.mask;
    ownMask = null;
    niceness = caller.niceness;
    avoidedCores = caller.avoidedCores;
    pending.clear();
    pending.putAll(caller.pending);
    queued.clear();
    queued.addAll(caller.queued);
  }

  void restoreMask() {
    mask = ownMask == null ? mask : ownMask;
    ownMask = null;
  }

  public String textAt(long at) {
    try {
      return StandardCharsets.UTF_8
          .newDecoder()
          .decode(ByteBuffer.wrap(memory.getText(at, PATH_BYTES_MAX)))
          .toString();
    } catch (CharacterCodingException other) {
      throw new UnsupportedCall("a name that is not UTF-8");
    }
  }
}
