package dev.cascade.linux.kernel;

import static dev.cascade.os.Errno.EACCES;
import static dev.cascade.os.Errno.EAGAIN;
import static dev.cascade.os.Errno.ECHILD;
import static dev.cascade.os.Errno.EINVAL;
import static dev.cascade.os.Errno.EPERM;
import static dev.cascade.os.Errno.ESRCH;

import dev.cascade.linux.ptrace.Call;
import dev.cascade.linux.ptrace.Register;
import dev.cascade.linux.ptrace.Spawn;
import dev.cascade.linux.ptrace.Struct;
import dev.cascade.linux.ptrace.Tracee;
import dev.cascade.os.fs.Inode;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.LongSupplier;
import java.util.function.ToLongBiFunction;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The starts and ends of processes and threads, and their family tree. */
public final class Processes {
  // Flags of clone(2)
  private static final long EXIT_SIGNAL = 0xff;
  private static final long VM = 0x100;
  private static final long VFORK = 0x4000;
  private static final long PARENT = 0x8000;
  private static final long THREAD = 0x10000;
  private static final long SET_TLS = 0x80000;
  private static final long PARENT_SET_ID = 0x100000;
  private static final long CLEAR_ID = 0x200000;
  private static final long CHILD_SET_ID = 0x1000000;
  private static final long OPTIONAL = SET_TLS | PARENT_SET_ID | CLEAR_ID | CHILD_SET_ID;

  /** With CLONE_FS, CLONE_FILES and CLONE_SIGHAND. */
  private static final long OF_THREAD = THREAD | VM | 0xe00;

  private static final long SHARES_SEMAPHORES = 0x40000;

  /** Linux ignores it, and musl sets it for each thread. */
  private static final long CLONE_DETACHED = 0x400000;

  // Options of wait4(2) and waitid(2)
  private static final int WNOHANG = 1;
  private static final int WSTOPPED = 2;
  private static final int WEXITED = 4;
  private static final int WCONTINUED = 8;
  private static final int WNOWAIT = 0x1000000;

  /** __WALL, which adds nothing, as all children end with SIGCHLD. */
  private static final int ALL_KINDS = 0x40000000;

  private static final int SIGINFO_BYTES = 128;
  private static final int CLD_EXITED = 1;
  private static final int CLD_KILLED = 2;
  private static final int CLD_STOPPED = 5;
  private static final int CLD_CONTINUED = 6;

  /** Outside a container, it leaves room for an init that the program does not see. */
  private static final int FIRST_ID = 100;

  /** Real threads of one program, so that none exhausts the machine; a guess. */
  private static final int TASKS_MAX = 2000;

  /** Bounds the heap if a program never waits for its children; a guess. */
  private static final int PROCESSES_MAX = 10_000;

  private final Machine machine;

  /** Also those that have ended, until their parents wait for them. */
  private final Map<Integer, GuestProcess> byId = new TreeMap<>();

  /** Whether the first process will be that of a container. */
  public boolean startsInit;

  private @Nullable GuestProcess first;
  private int nextId = FIRST_ID;

  Processes(Machine machine) {
    this.machine = machine;
  }

  void register(Calls calls) {
    calls.on(Call.CLONE, task -> spawn(task, task.argument(0), task.argument(1)));
    calls.on(Call.FORK, task -> spawn(task, Signals.SIGCHLD, 0));
    calls.on(Call.VFORK, task -> spawn(task, VM | VFORK | Signals.SIGCHLD, 0));
    calls.onDone(Call.EXIT, this::exitThread);
    calls.onDone(Call.EXIT_GROUP, this::exit);
    calls.on(Call.WAIT4, this::wait4);
    calls.on(Call.WAITID, this::waitId);
    calls.on(Call.GETPID, task -> task.process.id);
    calls.on(Call.GETTID, task -> task.id);
    calls.on(Call.GETPPID, task -> task.process.parentId());
    calls.on(
        Call.SET_TID_ADDRESS,
        task -> {
          task.idAddress = task.argument(0);
          return task.id;
        });
    calls.on(Call.GETPGRP, task -> task.process.group);
    calls.on(Call.GETPGID, task -> namedBy(task).group);
    calls.on(Call.GETSID, task -> namedBy(task).session);
    calls.on(Call.SETSID, this::beginSession);
    calls.onDone(Call.SETPGID, this::joinGroup);
  }

  public List<GuestProcess> all() {
    return List.copyOf(byId.values());
  }

  public int lastId() {
    return nextId - 1;
  }

  public GuestProcess first() {
    return Objects.requireNonNull(first);
  }

  /** As in a container, all ends with the first process. */
  public boolean hasEnded() {
    return first == null || first.hasEnded();
  }

  /** The status of the first process, as a shell reports it. */
  public int exitStatus() {
    return statusInShell(first().status);
  }

  private static int statusInShell(int status) {
    return isKilled(status) ? 128 + status : status >> Byte.SIZE;
  }

  private static boolean isKilled(int status) {
    return (status & 0x7f) != 0;
  }

  /** Makes a process without a parent, descriptors or a binary. */
  public Task begin(Inode folder) {
    boolean isInit = first == null && startsInit;
    nextId = isInit ? 1 : nextId;
    GuestProcess process = new GuestProcess(nextId, folder);
    process.group = 1; // so that any but PID 1 can begin a session
    process.session = 1;
    Task task = add(process, Spawn.process(machine.tracer, CallTable.MISSING));
    process.isInit = isInit;
    process.isFromOutside = startsInit;
    machine.caller = task;
    first = first == null ? process : first;
    return task;
  }

  private Task add(GuestProcess process, Tracee real) {
    Task task = new Task(nextId++, process, real, machine.clocks.uptimeNanos());
    byId.put(process.id, process);
    process.threads.add(task);
    machine.tasks.add(task);
    return task;
  }

  private long spawn(Task task, long flags, long stack) {
    boolean isThread = (flags & THREAD) != 0;
    long kind = flags & ~(OPTIONAL | CLONE_DETACHED);
    if (isThread ? (kind & ~SHARES_SEMAPHORES) != OF_THREAD : !isOfProcess(kind)) {
      throw new UnsupportedCall("the flags 0x%x".formatted(flags));
    }
    EAGAIN.failIf(exceedsThreadLimit(task));
    UnsupportedCall.refuseIf(machine.tasks.size() == TASKS_MAX, "over " + TASKS_MAX + " threads");
    UnsupportedCall.refuseIf(
        byId.size() == PROCESSES_MAX, "over " + PROCESSES_MAX + " processes and zombies");
    GuestProcess parent = task.process;
    Task child =
        add(
            isThread ? parent : new GuestProcess(nextId, parent, (flags & VM) != 0),
            task.real.copy(isThread ? OF_THREAD : (flags & (VM | EXIT_SIGNAL)) | PARENT, isThread));
    child.name = task.name;
    child.credentials = task.credentials;
    child.mask = task.mask;
    child.avoidedCores = task.avoidedCores;
    child.niceness = task.niceness;
    child.signalStack = isThread ? 0 : task.signalStack;
    child.signalStackBytes = isThread ? 0 : task.signalStackBytes;
    child.idAddress = (flags & CLEAR_ID) != 0 ? task.argument(3) : 0;
    child.real.set(Register.RAX, 0);
    if (stack != 0) {
      child.real.set(Register.RSP, stack);
    }
    if ((flags & SET_TLS) != 0) {
      child.real.set(Register.FS_BASE, task.argument(4));
    }
    if ((flags & PARENT_SET_ID) != 0) {
      task.memory.putInt(task.argument(2), child.id);
    }
    if ((flags & CHILD_SET_ID) != 0) {
      child.memory.putInt(task.argument(3), child.id);
    }
    return machine.await(
        task,
        Wait.until(
            () ->
                (flags & VFORK) != 0 && !child.hasEnded && child.process.space.equals(parent.space)
                    ? Wait.GOES_ON
                    : child.id));
  }

  /** RLIMIT_NPROC counts the threads and zombies of one user, and does not bind root. */
  private boolean exceedsThreadLimit(Task task) {
    int user = task.credentials.user().real();
    return user != 0
        && Stream.concat(
                    machine.tasks.stream().map(one -> one.credentials),
                    all().stream().filter(GuestProcess::hasEnded).map(GuestProcess::credentials))
                .filter(one -> one.user().real() == user)
                .count()
            >= task.process.limits.threads();
  }

  private static boolean isOfProcess(long flags) {
    return (flags & ~(VM | VFORK)) == Signals.SIGCHLD;
  }

  private void exit(Task task) {
    end(task.process, (task.intArgument(0) & 0xff) << Byte.SIZE);
  }

  private void exitThread(Task task) {
    List<Task> threads = task.process.threads;
    if (threads.stream().allMatch(one -> one.equals(task) || one.hasEnded)) {
      exit(task);
      return;
    }
    retire(task);
    task.real.exit();
    threads.subList(1, threads.size()).remove(task);
  }

  /**
   * Ends the other threads before an exec. Returns the first one, which takes the caller's place.
   */
  public Task keepOnly(Task caller) {
    List<Task> threads = caller.process.threads;
    Task leader = threads.getFirst();
    for (Task thread : threads) {
      if (!thread.equals(leader) || !caller.equals(leader)) {
        retire(thread);
        thread.real.exit();
      }
    }
    threads.subList(1, threads.size()).clear();
    if (!leader.equals(caller)) {
      leader.takeOver(caller);
      machine.tasks.add(leader);
    }
    return leader;
  }

  private void retire(Task task) {
    if (!task.hasEnded) {
      machine.futexes.release(task);
      task.endWait();
      task.hasEnded = true;
      machine.tasks.remove(task);
    }
  }

  /** Ends a process, with a status as wait(2) reports it. */
  public void end(GuestProcess process, int status) {
    if (!process.hasEnded()) {
      machine.stops.aroundEnd(() -> finish(process, status));
    }
  }

  private void finish(GuestProcess process, int status) {
    process.status = status;
    process.threads.forEach(this::retire);
    killReal(process);
    process.descriptors.closeAll();
    GuestProcess reaper = process.parent;
    while (reaper != null && !reaper.adoptsOrphans && !reaper.isInit) {
      reaper = reaper.parent;
    }
    if (reaper == null && first().isInit && !first().hasEnded()) {
      reaper = first();
    }
    process.onEnd.accept(statusInShell(status));
    for (GuestProcess child : all()) {
      if (process.equals(child.parent)) {
        child.parent = reaper;
        if (child.hasEnded()) {
          tellParent(child);
        }
        machine.signals.send(
            child, Signals.info(child.parentDeathSignal, Signals.SI_USER, process, 0));
      }
    }
    byId.values().removeIf(one -> one.hasEnded() && one.parent == null);
    tellParent(process);
  }

  private void tellParent(GuestProcess process) {
    GuestProcess parent = process.parent;
    if (parent != null) {
      Signals.Action action = parent.actions[Signals.SIGCHLD];
      if (action.ignores() || action.has(Signals.Action.NO_ZOMBIES)) {
        byId.remove(process.id);
      }
      machine.signals.send(parent, infoOf(process, process.status));
    }
  }

  private static void killReal(GuestProcess process) {
    Tracee.kill(process.threads.stream().map(thread -> thread.real).toList());
  }

  /** Ends the real processes, and frees what they have held. No thread of them runs any more. */
  public void killAll() {
    List<GuestProcess> all = all();
    all.forEach(Processes::killReal);
    machine.isEnding = true;
    machine.tasks.forEach(Task::endWait);
    all.forEach(process -> process.descriptors.closeAll());
    byId.clear();
    machine.tasks.clear();
  }

  /** Returns the siginfo for a status of wait(2). */
  static byte[] infoOf(GuestProcess child, int status) {
    if (status == Stops.CONTINUED) {
      return Signals.info(Signals.SIGCHLD, CLD_CONTINUED, child, Signals.SIGCONT);
    }
    return switch (status & 0x7f) {
      case 0 -> Signals.info(Signals.SIGCHLD, CLD_EXITED, child, status >> Byte.SIZE);
      case Stops.STOPPED -> Signals.info(Signals.SIGCHLD, CLD_STOPPED, child, status >> Byte.SIZE);
      default -> Signals.info(Signals.SIGCHLD, CLD_KILLED, child, status);
    };
  }

  private long wait4(Task task) {
    EINVAL.failIf((task.intArgument(2) & (WEXITED | WNOWAIT)) != 0);
    return awaitChild(
        task,
        task.intArgument(0),
        task.intArgument(2) | WEXITED,
        (child, status) -> {
          task.memory.putIfWanted(task.argument(1), Struct.ofSize(4).putInt(status).array());
          task.memory.putIfWanted(
              task.argument(3), Clocks.usageOf(child.cpuNanos + child.childrenCpuNanos));
          return child.id;
        });
  }

  private long waitId(Task task) {
    EINVAL.failIf((task.intArgument(3) & (WEXITED | WSTOPPED | WCONTINUED)) == 0);
    EINVAL.failIf(task.intArgument(0) != 0 && task.intArgument(1) <= 0);
    int pid =
        switch (task.intArgument(0)) {
          case 0 -> -1;
          case 1 -> task.intArgument(1);
          case 2 -> -task.intArgument(1);
          default -> throw EINVAL.failure();
        };
    task.memory.putIfWanted(task.argument(2), new byte[SIGINFO_BYTES]);
    return awaitChild(
        task,
        pid,
        task.intArgument(3),
        (child, status) -> {
          task.memory.putIfWanted(task.argument(2), infoOf(child, status));
          return 0;
        });
  }

  private long awaitChild(
      Task task, int pid, int options, ToLongBiFunction<GuestProcess, Integer> report) {
    UnsupportedCall.requireFlags(
        options, WNOHANG | WSTOPPED | WEXITED | WCONTINUED | WNOWAIT | ALL_KINDS);
    boolean consumes = (options & WNOWAIT) == 0;
    LongSupplier attempt =
        () -> {
          long result = -ECHILD.number;
          for (GuestProcess child : all()) {
            int change = child.unreportedStatus;
            if (!task.process.equals(child.parent)
                || !child.isNamedBy(pid, task.process)
                || (child.hasEnded() && (options & WEXITED) == 0)) {
              continue;
            } else if (child.hasEnded()) {
              if (consumes) {
                byId.remove(child.id);
                task.process.childrenCpuNanos += child.cpuNanos + child.childrenCpuNanos;
              }
              return report.applyAsLong(child, child.status);
            } else if (change != 0 && (options & (child.isStopped ? WSTOPPED : WCONTINUED)) != 0) {
              child.unreportedStatus = consumes ? 0 : change;
              return report.applyAsLong(child, change);
            }
            result = (options & WNOHANG) != 0 ? 0 : Wait.GOES_ON;
          }
          return result;
        };
    return machine.await(task, Wait.until(attempt, () -> machine.signals.interrupt(task)));
  }

  private GuestProcess namedBy(Task task) {
    GuestProcess named = task.intArgument(0) == 0 ? task.process : byId.get(task.intArgument(0));
    if (named == null) {
      throw ESRCH.failure();
    }
    return named;
  }

  private long beginSession(Task task) {
    GuestProcess process = task.process;
    EPERM.failIf(byId.values().stream().anyMatch(one -> one.group == process.id));
    process.group = process.id;
    process.session = process.id;
    return process.id;
  }

  private void joinGroup(Task task) {
    GuestProcess named = namedBy(task);
    int group = task.intArgument(1) == 0 ? named.id : task.intArgument(1);
    EINVAL.failIf(group < 0);
    ESRCH.failIf(!named.equals(task.process) && !task.process.equals(named.parent));
    EPERM.failIf(named.session != task.process.session);
    EACCES.failIf(!named.equals(task.process) && named.hasExecuted);
    EPERM.failIf(
        named.session == named.id
            || (group != named.id
                && byId.values().stream()
                    .noneMatch(one -> one.group == group && one.session == named.session)));
    named.group = group;
  }

  /** Finds zombies too. */
  public Optional<Task> threadWith(int id) {
    return byId.values().stream()
        .flatMap(one -> one.shownThreads().stream())
        .filter(one -> one.id == id)
        .findFirst();
  }
}
