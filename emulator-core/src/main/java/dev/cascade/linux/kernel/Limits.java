package dev.cascade.linux.kernel;

import static dev.cascade.os.Errno.EINVAL;
import static dev.cascade.os.Errno.EPERM;
import static dev.cascade.os.Errno.ESRCH;

import dev.cascade.linux.ptrace.Call;
import dev.cascade.linux.ptrace.Exec;
import dev.cascade.linux.ptrace.Register;
import dev.cascade.linux.ptrace.Struct;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.List;

/** The limits of getrlimit(2) in one process. A child and an exec keep them. */
public final class Limits {
  private static final int RLIMIT_FSIZE = 1;
  private static final int RLIMIT_STACK = 3;
  private static final int RLIMIT_CORE = 4;
  private static final int RLIMIT_RSS = 5;
  private static final int RLIMIT_NPROC = 6;
  private static final int RLIMIT_NOFILE = 7;
  private static final int RLIMIT_MEMLOCK = 8;
  private static final int RLIMIT_LOCKS = 10;
  private static final int RLIMIT_MSGQUEUE = 12;
  private static final int RLIMIT_NICE = 13;
  private static final int RLIMIT_RTPRIO = 14;
  private static final int RLIM_NLIMITS = 16;
  private static final long RLIM_INFINITY = -1;

  /**
   * The first four have their effect. The others limit what no program can do here, or what Linux
   * ignores.
   */
  private static final List<Integer> SETTABLE =
      List.of(
          RLIMIT_FSIZE,
          RLIMIT_STACK,
          RLIMIT_NPROC,
          RLIMIT_NOFILE,
          RLIMIT_CORE,
          RLIMIT_RSS,
          RLIMIT_LOCKS,
          RLIMIT_MEMLOCK,
          RLIMIT_MSGQUEUE,
          RLIMIT_NICE,
          RLIMIT_RTPRIO);

  /** What an exec adds to a stack beyond its content; stack_expand in Linux's fs/exec.c. */
  private static final long STACK_RESERVE_BYTES = 128 << 10;

  /** Both values are unsigned. */
  public record Limit(long soft, long hard) {}

  private final Limit[] all;

  /** That for descriptors is the usual soft one, with the hard one of systemd. */
  Limits() {
    all = new Limit[RLIM_NLIMITS];
    Arrays.fill(all, new Limit(RLIM_INFINITY, RLIM_INFINITY));
    all[RLIMIT_STACK] = new Limit(Exec.STACK_BYTES, RLIM_INFINITY);
    all[RLIMIT_CORE] = new Limit(0, RLIM_INFINITY);
    all[RLIMIT_NOFILE] = new Limit(1024, 524_288);
  }

  Limits(Limits ofParent) {
    all = ofParent.all.clone();
  }

  static void register(Calls calls, Machine machine) {
    calls.onDone(
        Call.GETRLIMIT, task -> swap(task, task.process, task.intArgument(0), 0, task.argument(1)));
    calls.onDone(
        Call.SETRLIMIT, task -> swap(task, task.process, task.intArgument(0), task.argument(1), 0));
    calls.onDone(
        Call.PRLIMIT64,
        task -> {
          Task named =
              task.intArgument(0) == 0
                  ? task
                  : machine.processes.threadWith(task.intArgument(0)).orElseThrow(ESRCH::failure);
          swap(task, named.process, task.intArgument(1), task.argument(2), task.argument(3));
        });
  }

  public Limit of(int resource) {
    return all[resource];
  }

  private long softOf(int resource) {
    return all[resource].soft < 0 ? Long.MAX_VALUE : all[resource].soft;
  }

  public long fileBytes() {
    return softOf(RLIMIT_FSIZE);
  }

  public long stackBytes() {
    return softOf(RLIMIT_STACK);
  }

  /** The threads that all processes of the user may have. */
  long threads() {
    return softOf(RLIMIT_NPROC);
  }

  public int descriptors() {
    return (int) softOf(RLIMIT_NOFILE);
  }

  private static void swap(Task task, GuestProcess process, int resource, long newAt, long oldAt) {
    EINVAL.failIf(resource < 0 || resource >= RLIM_NLIMITS);
    Limit old = process.limits.all[resource];
    if (newAt != 0) {
      ByteBuffer given = task.memory.getStruct(newAt, 2 * Long.BYTES);
      Limit wanted = new Limit(given.getLong(), given.getLong());
      EINVAL.failIf(Long.compareUnsigned(wanted.soft, wanted.hard) > 0);
      EPERM.failIf(Long.compareUnsigned(wanted.hard, old.hard) > 0);
      UnsupportedCall.refuseIf(
          wanted.soft != old.soft && !SETTABLE.contains(resource),
          "a limit on the resource " + resource);
      process.limits.all[resource] = wanted;
      if (resource == RLIMIT_STACK && !process.hasEnded()) {
        resizeStack(process);
      }
    }
    task.memory.putIfWanted(oldAt, Struct.ofLongs(old.soft, old.hard));
  }

  /** Gives the first thread's stack the size of its limit, but keeps the part that is in use. */
  public static void resizeStack(GuestProcess process) {
    Task first = process.threads.getFirst();
    long pointer = first.real.get(Register.RSP);
    boolean isOnStack = pointer >= Exec.TOP - Exec.STACK_BYTES_MAX && pointer < Exec.TOP;
    long usedBytes = Exec.TOP - (isOnStack ? pointer : process.stack.start());
    Exec.resizeStack(
        first.real, Math.max(process.limits.stackBytes(), usedBytes + STACK_RESERVE_BYTES));
  }
}
