package dev.cascade.linux.kernel;

import dev.cascade.linux.ptrace.Call;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** The stops of processes by signals, and their continuation; see signal(7). */
final class Stops {
  /** The status of wait(2) after SIGCONT, and the low bits of that after a stop. */
  static final int CONTINUED = 0xffff;

  static final int STOPPED = 0x7f;

  private static final int SIGHUP = 1;

  /** A stop ends these with EINTR, even without a handler. */
  private static final Set<Call> INTERRUPTED =
      EnumSet.of(Call.EPOLL_WAIT, Call.EPOLL_PWAIT, Call.RT_SIGTIMEDWAIT);

  private final Machine machine;

  Stops(Machine machine) {
    this.machine = machine;
  }

  /** Only SIGSTOP stops a member of an orphaned group, which no shell could continue. */
  void stop(GuestProcess process, int signal) {
    if (signal != Signals.SIGSTOP && isOrphaned(process)) {
      return;
    }
    process.isStopped = true;
    for (Task thread : process.threads) {
      machine.futexes.leave(thread); // or else it might take the wake-up of another process
      Wait wait = thread.wait;
      if (wait != null && wait.onSignal() != null && isInterrupted(thread, wait)) {
        thread.wait = Wait.until(wait.onSignal());
      }
    }
    tellParent(process, signal << Byte.SIZE | STOPPED);
  }

  private static boolean isInterrupted(Task thread, Wait wait) {
    Call call = thread.real.call();
    return (call != null && INTERRUPTED.contains(call))
        || (wait.deadlineNanos() != Wait.NEVER
            && Optional.ofNullable(thread.process.descriptors.find(thread.intArgument(0)))
                .filter(open -> open.isSocket() && thread.awaits(open))
                .isPresent());
  }

  void resume(GuestProcess process) {
    if (process.isStopped) {
      process.isStopped = false;
      tellParent(process, CONTINUED);
    }
  }

  private void tellParent(GuestProcess process, int status) {
    process.unreportedStatus = status;
    GuestProcess parent = process.parent;
    if (parent != null && !parent.actions[Signals.SIGCHLD].has(Signals.Action.SA_NOCLDSTOP)) {
      machine.signals.send(parent, Processes.infoOf(process, status));
    }
    machine.changed();
  }

  private List<GuestProcess> membersOf(int group) {
    return machine.processes.all().stream()
        .filter(one -> one.group == group && !one.hasEnded())
        .toList();
  }

  private boolean isOrphaned(GuestProcess process) {
    return membersOf(process.group).stream()
        .map(one -> one.parent)
        .noneMatch(
            parent ->
                parent != null
                    && parent.group != process.group
                    && parent.session == process.session);
  }

  /**
   * Runs the end of a process, and hangs up on each group that it orphans with a stopped member.
   */
  void aroundEnd(Runnable end) {
    List<GuestProcess> attended =
        machine.processes.all().stream().filter(one -> one.isStopped && !isOrphaned(one)).toList();
    end.run();
    for (GuestProcess stopped : attended) {
      if (stopped.isStopped && !stopped.hasEnded() && isOrphaned(stopped)) {
        for (GuestProcess member : membersOf(stopped.group)) {
          machine.signals.send(member, Signals.info(SIGHUP, Signals.SI_KERNEL, null, 0));
          machine.signals.send(member, Signals.info(Signals.SIGCONT, Signals.SI_KERNEL, null, 0));
        }
      }
    }
  }
}
