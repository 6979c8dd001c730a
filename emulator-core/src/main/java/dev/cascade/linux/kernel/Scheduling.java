package dev.cascade.linux.kernel;

import static dev.cascade.os.Errno.EACCES;
import static dev.cascade.os.Errno.EINVAL;
import static dev.cascade.os.Errno.EPERM;
import static dev.cascade.os.Errno.ESRCH;

import dev.cascade.linux.ptrace.Call;
import dev.cascade.linux.ptrace.Struct;
import java.util.Arrays;
import java.util.BitSet;

/**
 * The cores and the niceness of threads. They are only stored: computing takes no time, so no
 * thread ever waits for a core.
 */
final class Scheduling {
  private static final int NICENESS_MAX = 19;
  private static final int REAL_TIME_PRIORITY_MAX = 99;

  /** The last kind of target of setpriority(2); the first is a thread. */
  private static final int OF_USER = 2;

  private final Machine machine;

  Scheduling(Machine machine) {
    this.machine = machine;
  }

  void register(Calls calls) {
    calls.on(Call.SCHED_GETAFFINITY, this::putCores);
    calls.onDone(Call.SCHED_SETAFFINITY, this::setCores);
    calls.onDone(
        Call.GETCPU, // each thread stays on the first of its cores
        task -> {
          task.memory.putIfWanted(
              task.argument(0),
              Arrays.copyOf(Struct.ofLongs(task.avoidedCores.nextClearBit(0)), Integer.BYTES));
          task.memory.putIfWanted(task.argument(1), new byte[Integer.BYTES]);
        });
    calls.on(Call.SCHED_GETSCHEDULER, task -> 0); // SCHED_OTHER, whose only priority is 0
    calls.onDone(Call.SCHED_GETPARAM, task -> task.memory.putInt(task.argument(1), 0));
    calls.onDone(
        Call.SCHED_SETPARAM, task -> EINVAL.failIf(task.memory.getInt(task.argument(1)) != 0));
    calls.onDone(
        Call.SCHED_SETSCHEDULER,
        task -> {
          EPERM.failIf(isRealTime(task.intArgument(1)));
          UnsupportedCall.refuseIf(task.intArgument(1) != 0, "another policy than SCHED_OTHER");
        });
    calls.on(Call.SCHED_GET_PRIORITY_MIN, task -> isRealTime(task.intArgument(0)) ? 1 : 0);
    calls.on(
        Call.SCHED_GET_PRIORITY_MAX,
        task -> isRealTime(task.intArgument(0)) ? REAL_TIME_PRIORITY_MAX : 0);
    calls.on(Call.GETPRIORITY, task -> NICENESS_MAX + 1 - targetOfPriority(task).niceness);
    calls.onDone(
        Call.SETPRIORITY,
        task -> {
          Task target = targetOfPriority(task);
          EACCES.failIf(task.intArgument(2) < target.niceness);
          target.niceness = Math.min(NICENESS_MAX, task.intArgument(2));
        });
  }

  /** SCHED_FIFO or SCHED_RR. */
  private static boolean isRealTime(int policy) {
    return policy == 1 || policy == 2;
  }

  private Task thread(Task caller, int id) {
    return id == 0
        ? caller
        : machine.tasks.stream().filter(one -> one.id == id).findAny().orElseThrow(ESRCH::failure);
  }

  private Task targetOfPriority(Task task) {
    EINVAL.failIf(task.intArgument(0) < 0 || task.intArgument(0) > OF_USER);
    UnsupportedCall.refuseIf(task.intArgument(0) != 0, "the priority of a group or a user");
    return thread(task, task.intArgument(1));
  }

  private int maskBytes() {
    return (machine.command.cores() + Long.SIZE - 1) / Long.SIZE * Long.BYTES;
  }

  private long putCores(Task task) {
    EINVAL.failIf(task.intArgument(1) < maskBytes() || task.intArgument(1) % Long.BYTES != 0);
    BitSet cores = new BitSet();
    cores.set(0, machine.command.cores());
    cores.andNot(thread(task, task.intArgument(0)).avoidedCores);
    task.memory.put(
        task.argument(2), Arrays.copyOf(Struct.ofLongs(cores.toLongArray()), maskBytes()));
    return maskBytes();
  }

  private void setCores(Task task) {
    int bytes = (int) Math.min(Integer.toUnsignedLong(task.intArgument(1)), maskBytes());
    BitSet avoided = new BitSet();
    avoided.set(0, machine.command.cores());
    avoided.andNot(BitSet.valueOf(task.memory.get(task.argument(2), bytes)));
    Task target = thread(task, task.intArgument(0));
    EINVAL.failIf(avoided.cardinality() == machine.command.cores());
    target.avoidedCores = avoided;
  }
}
