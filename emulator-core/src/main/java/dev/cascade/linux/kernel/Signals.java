package dev.cascade.linux.kernel;

import static dev.cascade.os.Errno.EAGAIN;
import static dev.cascade.os.Errno.EINTR;
import static dev.cascade.os.Errno.EINVAL;
import static dev.cascade.os.Errno.EPERM;
import static dev.cascade.os.Errno.ESRCH;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import dev.cascade.linux.ptrace.Call;
import dev.cascade.linux.ptrace.Exec;
import dev.cascade.linux.ptrace.Struct;
import dev.cascade.os.Errno;
import dev.cascade.os.net.IpSocket;
import java.io.ByteArrayOutputStream;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.LongSupplier;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** Masks, handlers and pending signals. A thread takes its signals when it is about to run. */
public final class Signals {
  public static final int COUNT = 64;
  public static final int SIGKILL = 9;
  static final int SIGSEGV = 11;
  public static final int SIGPIPE = 13;
  static final int SIGALRM = 14;
  public static final int SIGCHLD = 17;
  public static final int SIGXFSZ = 25;
  static final int SIGIO = 29;
  static final int SIGCONT = 18;
  static final int SIGSTOP = 19;

  static final long BLOCKABLE = ~(bit(SIGKILL) | bit(SIGSTOP));

  // The codes of siginfo
  public static final int SI_USER = 0;
  static final int SI_KERNEL = 0x80;
  private static final int SI_QUEUE = -1;
  private static final int SI_TKILL = -6;

  /** The last two are SIGURG and SIGWINCH. */
  private static final long IGNORED_BY_DEFAULT = bit(SIGCHLD) | bit(SIGCONT) | bit(23) | bit(28);

  /** SIGSTOP, SIGTSTP, SIGTTIN and SIGTTOU. */
  private static final long STOPPING = bit(SIGSTOP) | bit(20) | bit(21) | bit(22);

  private static final int SIGRTMIN = 32;

  /** Bounds the heap; a guess. */
  private static final int QUEUED_MAX = 10_000;

  private static final int INFO_BYTES = 128;

  /** The struct sigaction of the kernel. */
  public record Action(long handler, long flags, long restorer, long mask) {
    public static final Action DEFAULT = new Action(0, 0, 0, 0);
    public static final Action IGNORE = new Action(1, 0, 0, 0);
    static final long SA_NOCLDSTOP = 1;
    static final long NO_ZOMBIES = 2;
    static final long ON_STACK = 0x08000000;
    static final long RESTARTS = 0x10000000;
    static final long NO_DEFER = 0x40000000;
    static final long RESETS = 0x80000000L;

    boolean has(long flag) {
      return (flags & flag) != 0;
    }

    public boolean isDefault() {
      return handler == DEFAULT.handler;
    }

    public boolean ignores() {
      return handler == IGNORE.handler;
    }
  }

  private final Machine machine;

  Signals(Machine machine) {
    this.machine = machine;
  }

  void register(Calls calls) {
    calls.onDone(Call.RT_SIGACTION, Signals::swapAction);
    calls.onDone(Call.RT_SIGPROCMASK, Signals::swapMask);
    calls.onDone(
        Call.RT_SIGPENDING,
        task -> task.memory.put(task.argument(0), Struct.ofLongs(pendingOf(task) & task.mask)));
    calls.on(Call.RT_SIGRETURN, SignalFrames::pop);
    calls.onDone(Call.SIGALTSTACK, SignalFrames::swapStack);
    calls.onDone(Call.KILL, task -> kill(task, infoFrom(task, task.intArgument(1), SI_USER)));
    calls.onDone(
        Call.TKILL, task -> killThread(task, 0, infoFrom(task, task.intArgument(1), SI_TKILL)));
    calls.onDone(
        Call.TGKILL, task -> killThread(task, 1, infoFrom(task, task.intArgument(2), SI_TKILL)));
    calls.onDone(Call.RT_TGSIGQUEUEINFO, task -> killThread(task, 1, givenInfo(task, 2)));
    calls.onDone(
        Call.RT_SIGQUEUEINFO,
        task -> {
          ESRCH.failIf(task.intArgument(0) <= 0);
          kill(task, givenInfo(task, 1));
        });
    calls.on(Call.PAUSE, this::pause);
    calls.on(
        Call.RT_SIGSUSPEND,
        task -> {
          task.maskDuringCall(task.argument(0));
          return pause(task);
        });
    calls.on(Call.RT_SIGTIMEDWAIT, this::awaitSignal);
    calls.on(Call.SIGNALFD4, this::openReader);
  }

  static long bit(int signal) {
    return 1L << (signal - 1);
  }

  public static byte[] info(int signal, int code, @Nullable GuestProcess sender, int status) {
    return Struct.ofSize(INFO_BYTES)
        .putInt(0, signal)
        .putInt(8, code)
        .putInt(16, sender == null ? 0 : sender.id)
        .putInt(20, sender == null ? 0 : sender.credentials().user().real())
        .putInt(24, status)
        .array();
  }

  private static void swapAction(Task task) {
    int signal = task.intArgument(0);
    EINVAL.failIf(signal < 1 || signal > COUNT);
    GuestProcess process = task.process;
    Action old = process.actions[signal];
    if (task.argument(1) != 0) {
      EINVAL.failIf((bit(signal) & BLOCKABLE) == 0);
      ByteBuffer given = task.memory.getStruct(task.argument(1), 4 * Long.BYTES);
      process.actions[signal] =
          new Action(
              given.getLong(), given.getLong(), given.getLong(), given.getLong() & BLOCKABLE);
      if (isIgnored(process, signal)) {
        discard(process, bit(signal));
        process.timers.dropQueued(signal);
      }
    }
    task.memory.putIfWanted(
        task.argument(2), Struct.ofLongs(old.handler, old.flags, old.restorer, old.mask));
  }

  private static void discard(GuestProcess process, long signals) {
    discard(process.pending, process.queued, signals);
    process.threads.forEach(thread -> discard(thread.pending, thread.queued, signals));
  }

  private static void discard(Map<Integer, byte[]> pending, List<byte[]> queued, long signals) {
    pending.keySet().removeIf(signal -> (bit(signal) & signals) != 0);
    queued.removeIf(info -> (bit(info[0]) & signals) != 0);
  }

  private static void swapMask(Task task) {
    long old = task.mask;
    if (task.argument(1) != 0) {
      long given = task.memory.getLong(task.argument(1)) & BLOCKABLE;
      task.mask =
          switch (task.intArgument(0)) {
            case 0 -> old | given;
            case 1 -> old & ~given;
            case 2 -> given;
            default -> throw EINVAL.failure();
          };
    }
    task.memory.putIfWanted(task.argument(2), Struct.ofLongs(old));
  }

  private void kill(Task task, byte[] info) {
    int pid = task.intArgument(0);
    List<GuestProcess> named =
        machine.processes.all().stream()
            .filter(one -> one.isNamedBy(pid, task.process))
            .filter(one -> pid != -1 || !(one.isInit || one.equals(task.process)))
            .toList();
    EPERM.failIf(pid == 1 && named.isEmpty()); // outside a container it belongs to root
    ESRCH.failIf(named.isEmpty());
    List<GuestProcess> allowed = named.stream().filter(one -> maySignal(task, one, info)).toList();
    EPERM.failIf(allowed.isEmpty());
    allowed.forEach(one -> send(one, info));
  }

  /** check_kill_permission in kernel/signal.c. */
  private static boolean maySignal(Task sender, GuestProcess target, byte[] info) {
    return target.equals(sender.process)
        || sender.credentials.maySignal(target.credentials())
        || (info[0] == SIGCONT && target.session == sender.process.session);
  }

  private void killThread(Task task, int first, byte[] info) {
    Task named =
        machine.tasks.stream()
            .filter(one -> one.id == task.intArgument(first))
            .filter(one -> first == 0 || one.process.id == task.intArgument(0))
            .findFirst()
            .orElseThrow(() -> ESRCH.failure());
    EPERM.failIf(!maySignal(task, named.process, info));
    send(named, info);
  }

  private static byte[] infoFrom(Task sender, int signal, int code) {
    EINVAL.failIf(signal < 0 || signal > COUNT);
    return info(signal, code, sender.process, 0);
  }

  /** Takes the index of the signal, which follows its receiver and precedes its siginfo. */
  private static byte[] givenInfo(Task sender, int index) {
    int signal = sender.intArgument(index);
    EINVAL.failIf(signal < 0 || signal > COUNT);
    ByteBuffer info =
        sender.memory.getStruct(sender.argument(index + 1), INFO_BYTES).putInt(0, signal);
    EPERM.failIf(
        (info.getInt(8) >= 0 || info.getInt(8) == SI_TKILL)
            && sender.intArgument(index - 1) != sender.id);
    return Struct.bytesOf(info);
  }

  public void send(GuestProcess process, byte[] info) {
    add(process, process.pending, process.queued, info);
  }

  public void send(Task thread, byte[] info) {
    add(thread.process, thread.pending, thread.queued, info);
  }

  /** PID 1 ignores even SIGKILL, which only the processes of its container send in this way. */
  private void add(
      GuestProcess process, Map<Integer, byte[]> pending, List<byte[]> queued, byte[] info) {
    int signal = info[0];
    if (signal == 0 || process.hasEnded()) {
      return;
    } else if (signal == SIGKILL) {
      if (!process.isInit) {
        machine.processes.end(process, SIGKILL);
      }
      return;
    }
    process.signalCount++;
    if (pending.putIfAbsent(signal, info) != null && signal >= SIGRTMIN) {
      UnsupportedCall.refuseIf(
          queued.size() == QUEUED_MAX, "over " + QUEUED_MAX + " queued signals");
      queued.add(info);
    } else if (signal == SIGCONT) {
      discard(process, STOPPING);
      machine.stops.resume(process);
    } else if ((STOPPING & bit(signal)) != 0) {
      discard(process, bit(SIGCONT));
      for (Task thread : process.threads) {
        var _ = thread.hasEnded ? 0 : next(thread); // it stops before it can see a later change
      }
    }
    machine.changed();
  }

  private long pause(Task task) {
    return machine.await(task, Wait.until(() -> Wait.GOES_ON, () -> -EINTR.number));
  }

  private long awaitSignal(Task task) {
    long wanted = task.memory.getLong(task.argument(0));
    LongSupplier attempt =
        () -> {
          int signal = lowest(pendingOf(task) & wanted);
          if (signal == 0) {
            return Wait.GOES_ON;
          }
          task.memory.putIfWanted(task.argument(1), take(task, signal));
          return signal;
        };
    long deadline = machine.clocks.after(task, task.argument(2), Clocks.NANOS);
    return machine.await(
        task, new Wait(attempt, deadline, () -> -EAGAIN.number, () -> -EINTR.number));
  }

  private long openReader(Task task) {
    EINVAL.failIf((task.intArgument(3) & ~Description.NEW_FLAGS) != 0);
    int number = task.intArgument(0);
    Reader reader =
        number < 0
            ? new Reader()
            : task.process.descriptors.get(number, Reader.class, Errno.EINVAL);
    reader.wanted = task.memory.getLong(task.argument(1)) & BLOCKABLE;
    return number < 0 ? task.process.descriptors.add(reader, task.intArgument(3)) : number;
  }

  /** A signalfd. */
  private final class Reader extends Description {
    long wanted;

    Reader() {
      super(Signals.this.machine, READ_WRITE);
    }

    @Override
    public String name() {
      return "anon_inode:[signalfd]";
    }

    @Override
    public int events(Task task) {
      return (pendingOf(task) & wanted) == 0 ? 0 : IpSocket.IN;
    }

    @Override
    public byte @Nullable [] read(Task task, int length, boolean peeks) {
      EINVAL.failIf(length < INFO_BYTES);
      ByteArrayOutputStream all = new ByteArrayOutputStream();
      while (all.size() <= length - INFO_BYTES && events(task) != 0) {
        all.writeBytes(entryOf(take(task, lowest(pendingOf(task) & wanted))));
      }
      return all.size() == 0 ? null : all.toByteArray();
    }

    /** Turns a siginfo into a signalfd_siginfo. */
    private byte[] entryOf(byte[] info) {
      ByteBuffer entry = Struct.ofSize(INFO_BYTES).put(0, info, 0, 12);
      if (Struct.of(info).getInt(8) == SignalTimers.SI_TIMER) { // its id, overruns and value
        entry.put(24, info, 16, 4).put(32, info, 20, 4).put(44, info, 24, 4).put(48, info, 24, 8);
      } else if (Struct.of(info).getInt(8) == SI_QUEUE) { // the sender, its user, and the value
        entry.put(12, info, 16, 8).put(44, info, 24, 4).put(48, info, 24, 8);
      } else { // the sender, its user, and a child's status
        entry.put(12, info, 16, 8).put(40, info, 24, 4);
      }
      return Struct.bytesOf(entry);
    }

    @Override
    long changes(Task task) {
      return task.process.signalCount;
    }
  }

  private static boolean isIgnored(GuestProcess process, int signal) {
    Action action = process.actions[signal];
    // sig_task_ignored in kernel/signal.c
    return action.ignores()
        || (action.isDefault() && (process.isInit || (IGNORED_BY_DEFAULT & bit(signal)) != 0));
  }

  private static long bitsOf(Map<Integer, byte[]> pending) {
    long all = 0;
    for (int signal : pending.keySet()) {
      all |= bit(signal);
    }
    return all;
  }

  private static long pendingOf(Task task) {
    return bitsOf(task.pending) | bitsOf(task.process.pending);
  }

  private static int lowest(long signals) {
    return signals == 0 ? 0 : Long.numberOfTrailingZeros(signals) + 1;
  }

  @CanIgnoreReturnValue
  private static byte[] take(Task task, int signal) {
    boolean isOwn = task.pending.containsKey(signal);
    Map<Integer, byte[]> pending = isOwn ? task.pending : task.process.pending;
    List<byte[]> queued = isOwn ? task.queued : task.process.queued;
    byte[] info = pending.remove(signal);
    IntStream.range(0, queued.size())
        .filter(i -> queued.get(i)[0] == signal)
        .findFirst()
        .ifPresent(i -> pending.put(signal, queued.remove(i)));
    task.process.timers.advanceQueue(task.process);
    return Objects.requireNonNull(info);
  }

  /**
   * The signal that a thread must take now, or 0. As in Linux, the first thread is preferred. One
   * that stops its process acts here.
   */
  public int next(Task task) {
    while (!task.process.isStopped && !(task.pending.isEmpty() && task.process.pending.isEmpty())) {
      Task first = task.process.threads.get(0);
      long left = first.equals(task) || first.hasEnded ? -1 : first.mask;
      int signal =
          lowest((bitsOf(task.pending) | (bitsOf(task.process.pending) & left)) & ~task.mask);
      if (signal == 0) {
        return 0;
      } else if (isIgnored(task.process, signal)) {
        take(task, signal);
      } else if ((STOPPING & bit(signal)) != 0 && task.process.actions[signal].isDefault()) {
        take(task, signal);
        machine.stops.stop(task.process, signal);
      } else {
        return signal;
      }
    }
    return 0;
  }

  /** The result of a call that the next signal interrupts, if SA_RESTART applies to that call. */
  public long interrupt(Task task) {
    return task.process.actions[next(task)].has(Action.RESTARTS) ? Wait.RESTARTS : -EINTR.number;
  }

  /** Lets a thread begin the handlers of its signals, or ends its process. */
  void deliver(Task task) {
    for (int signal = next(task); signal != 0 && !task.hasEnded; signal = next(task)) {
      Action action = task.process.actions[signal];
      byte[] info = take(task, signal);
      if (!action.isDefault()) {
        beginHandler(task, action, info);
      } else {
        machine.processes.end(task.process, signal);
      }
    }
    task.restoreMask();
  }

  /** A fault cannot be blocked or ignored. */
  void fault(Task task, byte[] info) {
    if (Exec.isBeyondStack(Struct.of(info).getLong(16))
        && task.process.limits.stackBytes() > Exec.STACK_BYTES_MAX) {
      throw Machine.refusal(
          "The program (%s) uses a stack of over %d MiB, which is not emulated. Maybe it recurses without end?"
              .formatted(task.name, Exec.STACK_BYTES_MAX >> 20));
    }
    Action action = task.process.actions[info[0]];
    if (action.isDefault() || action.ignores() || (task.mask & bit(info[0])) != 0) {
      machine.processes.end(task.process, info[0]);
    } else {
      beginHandler(task, action, info);
    }
  }

  private void beginHandler(Task task, Action action, byte[] info) {
    try {
      SignalFrames.push(task, action, info);
    } catch (Errno.Failure fullStack) {
      machine.processes.end(task.process, SIGSEGV);
    }
    task.ownMask = null;
    task.mask |= action.mask | (action.has(Action.NO_DEFER) ? 0 : bit(info[0]));
    if (action.has(Action.RESETS)) {
      task.process.actions[info[0]] = Action.DEFAULT;
    }
  }
}
