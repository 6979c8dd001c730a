package dev.cascade.linux.kernel;

import dev.cascade.os.fs.Inode;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.IntConsumer;
import org.jspecify.annotations.Nullable;

/** A process, which Linux calls a thread group. The real one is a child of the JVM. */
public final class GuestProcess {
  static final int RUNNING = -1;

  /**
   * The memory that each process reports; a guess at a small server. The real sizes differ between
   * runs, and a program that acts on them would not repeat.
   */
  public static final long RESIDENT_KIB = 16 << 10;

  public final int id;

  /** The first one stays here after its end. */
  public final List<Task> threads = new ArrayList<>();

  /** Whether it is PID 1 of a container, which adopts orphans and has no default actions. */
  boolean isInit;

  public final Limits limits;
  public final Descriptors descriptors;
  public final Signals.Action[] actions;

  /** The signals that any of its threads may take, with their siginfo. */
  public final Map<Integer, byte[]> pending = new TreeMap<>();

  /** The real-time signals that wait behind a pending one with their number. */
  final List<byte[]> queued = new ArrayList<>();

  /** Null for the first process, and after its parent's end. */
  @Nullable GuestProcess parent;

  public int group;
  public int session;

  /** As wait(2) reports it. */
  public int status = RUNNING;

  /** The same for a stop or a continuation for which its parent has not waited; else 0. */
  int unreportedStatus;

  public boolean isStopped;

  int parentDeathSignal;
  public int umask = 022;
  public Inode folder;

  /** The path by which it has entered its working folder. */
  public String folderPath = "/";

  /** The real path of its binary. */
  public String binary = "";

  /** Those of its last exec. */
  public List<byte[]> arguments = List.of();

  public Stack stack = new Stack(0, 0, 0, 0);

  public AddressSpace space = new AddressSpace();

  /** Its real descriptor lasts through fork and exec. */
  public @Nullable Library latestLibrary;

  final List<IntervalTimer> alarms =
      IntervalTimer.SIGNALS.stream().map(signal -> new IntervalTimer(this, signal)).toList();
  public final SignalTimers timers = new SignalTimers();

  /** The time that its calls have taken. Computing takes none. */
  public long cpuNanos;

  /** The same for the children that it has waited for. */
  public long childrenCpuNanos;

  /** The number of signals that it and its threads have got. */
  long signalCount;

  public boolean hasExecuted;

  /** Takes its status as a shell reports it. */
  public IntConsumer onEnd = _ -> {};

  /** Whether it was started in a container, so that it sees no parent. */
  boolean isFromOutside;

  /** PR_SET_THP_DISABLE, which is harmless, as the size of pages changes no content. */
  boolean declinesHugePages;

  /** PR_SET_CHILD_SUBREAPER, which no child inherits. */
  boolean adoptsOrphans;

  /** Creates the first process. */
  GuestProcess(int id, Inode folder) {
    this.id = id;
    this.group = id;
    this.session = id;
    this.folder = folder;
    this.limits = new Limits();
    this.descriptors = new Descriptors(limits);
    this.actions = new Signals.Action[Signals.COUNT + 1];
    Arrays.fill(actions, Signals.Action.DEFAULT);
  }

  /** Creates a child. */
  GuestProcess(int id, GuestProcess parent, boolean sharesMemory) {
    this.id = id;
    this.parent = parent;
    this.group = parent.group;
    this.session = parent.session;
    this.umask = parent.umask;
    this.declinesHugePages = parent.declinesHugePages;
    this.folder = parent.folder;
    this.folderPath = parent.folderPath;
    this.binary = parent.binary;
    this.arguments = parent.arguments;
    this.stack = parent.stack;
    this.latestLibrary = parent.latestLibrary;
    this.space = sharesMemory ? parent.space : parent.space.copy();
    this.limits = new Limits(parent.limits);
    this.descriptors = parent.descriptors.copy(limits);
    this.actions = parent.actions.clone();
  }

  public int parentId() {
    return parent != null ? parent.id : isFromOutside ? 0 : 1;
  }

  public boolean hasEnded() {
    return status != RUNNING;
  }

  /** Whether an argument of kill(2) or wait4(2) names it. */
  boolean isNamedBy(int pid, GuestProcess caller) {
    return pid == -1 || (pid > 0 ? id == pid : group == (pid == 0 ? caller.group : -pid));
  }

  /** The addresses of a program's first stack pointer, and of the texts above it. */
  public record Stack(long start, long arguments, long environment, long end) {}

  /** An installed file, and the real descriptor with which a process can read it. */
  public record Library(String path, long descriptor) {}

  /** Only the first one of a zombie. */
  public List<Task> shownThreads() {
    return hasEnded() ? threads.subList(0, 1) : threads;
  }

  /** Those of its first thread. */
  public Credentials credentials() {
    return threads.getFirst().credentials;
  }
}
