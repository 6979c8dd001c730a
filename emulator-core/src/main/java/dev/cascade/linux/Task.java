package dev.cascade.linux;

import dev.cascade.linux.ptrace.Memory;
import dev.cascade.linux.ptrace.Tracee;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** A thread of a Linux program. */
final class Task {
  final int id;
  final Group process;
  final Tracee real;
  final Memory memory;

  /** The signals that were sent to this thread, with their siginfo. */
  final Map<Integer, byte[]> pending = new TreeMap<>();

  final List<byte[]> queued = new ArrayList<>();

  /** The uptime at its start. */
  final long startNanos;

  String name = "";

  /** The signals that it blocks; the lowest bit is that of signal 1. */
  long mask;

  /** The mask that it gets back after a call which has replaced it. */
  @Nullable Long ownMask;

  long signalStack;
  long signalStackBytes;

  /** The word that is cleared at its end; see set_tid_address(2). */
  long idAddress;

  long robustList;

  /** The cores outside its affinity. The set is replaced, never changed. */
  BitSet avoidedCores = new BitSet();

  int niceness;

  /** Stays open during its wait, even if another thread closes the descriptor. */
  private @Nullable Description held;

  /** The descriptions that its call has yet to close; see {@link Closing}. */
  final Deque<Description> unclosed = new ArrayDeque<>();

  @Nullable Wait wait;

  /** Whether its wait ends at a time on the wall clock. */
  boolean awaitsWallTime;

  boolean hasEnded;

  /** The calls in a row that have only read a clock, or found nothing. */
  int idleCalls;

  /** The spins since its last call. */
  int spins;

  Task(int id, Group process, Tracee real, long startNanos) {
    this.id = id;
    this.process = process;
    this.real = real;
    this.startNanos = startNanos;
    this.memory = real.memory;
  }

  boolean isRunnable() {
    return !hasEnded && wait == null && !process.isStopped;
  }

  long argument(int index) {
    return real.argument(index);
  }

  int intArgument(int index) {
    return (int) real.argument(index);
  }

  /** Replaces its mask for the present call, unless the pointer is null. */
  void maskDuringCall(long at) {
    if (at != 0) {
      long given = memory.getLong(at);
      ownMask = mask;
      mask = given & Signals.BLOCKABLE;
    }
  }

  void holdDuringWait(Description description) {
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
}
