package dev.cascade.linux.io;

import static dev.cascade.os.Errno.EINTR;
import static dev.cascade.os.Errno.EINVAL;

import dev.cascade.linux.kernel.Calls;
import dev.cascade.linux.kernel.Clocks;
import dev.cascade.linux.kernel.Description;
import dev.cascade.linux.kernel.Epoll;
import dev.cascade.linux.kernel.Machine;
import dev.cascade.linux.kernel.Task;
import dev.cascade.linux.kernel.Wait;
import dev.cascade.linux.ptrace.Call;
import dev.cascade.linux.ptrace.Struct;
import dev.cascade.os.Errno;
import dev.cascade.os.net.IpSocket;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.BitSet;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import java.util.stream.IntStream;

/** The calls that wait for any of several descriptors. */
public final class Polls {
  private static final int POLLFD_BYTES = 8;

  /** The events that make a descriptor ready in each of the three sets of select(2). */
  private static final List<Integer> OF_SETS =
      List.of(
          IpSocket.IN | Epoll.ALWAYS | Epoll.INVALID,
          IpSocket.OUT | IpSocket.ERROR | Epoll.INVALID,
          Epoll.INVALID);

  private final Machine machine;

  public Polls(Machine machine) {
    this.machine = machine;
  }

  public void register(Calls calls) {
    calls.on(Call.POLL, task -> poll(task, afterMillis(task.intArgument(2)), () -> {}));
    calls.on(
        Call.PPOLL,
        task -> {
          long deadline = machine.clocks.after(task, task.argument(2), Clocks.NANOS);
          task.maskDuringCall(task.argument(3));
          return poll(
              task, deadline, () -> putRest(task, task.argument(2), deadline, Clocks.NANOS));
        });
    calls.on(Call.SELECT, task -> select(task, Clocks.MICROS));
    calls.on(
        Call.PSELECT6,
        task -> {
          task.maskDuringCall(task.argument(5) == 0 ? 0 : task.memory.getLong(task.argument(5)));
          return select(task, Clocks.NANOS);
        });
    calls.on(
        Call.EPOLL_CREATE,
        task -> {
          EINVAL.failIf(task.intArgument(0) <= 0);
          return task.process.descriptors.add(new Epoll(machine), 0);
        });
    calls.on(
        Call.EPOLL_CREATE1,
        task -> {
          EINVAL.failIf((task.intArgument(0) & ~Description.CLOSE_ON_EXEC) != 0);
          return task.process.descriptors.add(new Epoll(machine), task.intArgument(0));
        });
    calls.onDone(Call.EPOLL_CTL, task -> epollOf(task).control(task));
    calls.on(Call.EPOLL_WAIT, this::awaitEpoll);
    calls.on(
        Call.EPOLL_PWAIT,
        task -> {
          task.maskDuringCall(task.argument(4));
          return awaitEpoll(task);
        });
  }

  private long afterMillis(int millis) {
    return millis < 0 ? Wait.NEVER : machine.clocks.after(TimeUnit.MILLISECONDS.toNanos(millis));
  }

  /**
   * Waits until some are ready, and then stores the results. These calls never restart, and a
   * signal ends them even if their time is up.
   *
   * @param atEnd runs also after a signal
   */
  private long await(
      Task task, LongSupplier countReady, long deadlineNanos, Runnable store, Runnable atEnd) {
    LongSupplier attempt =
        () -> {
          long ready = countReady.getAsLong();
          if (ready == 0) {
            return Wait.GOES_ON;
          }
          store.run();
          atEnd.run();
          return ready;
        };
    LongSupplier giveUp =
        () -> {
          atEnd.run();
          if (machine.signals.next(task) != 0) {
            return -EINTR.number;
          }
          store.run();
          return 0;
        };
    return machine.await(task, new Wait(attempt, deadlineNanos, giveUp, giveUp));
  }

  private void putRest(Task task, long at, long deadlineNanos, int unit) {
    long nanos = Math.max(0, deadlineNanos - Clocks.SLACK_NANOS - machine.nowNanos);
    task.memory.putIfWanted(at, Clocks.bytesOf(nanos, unit));
  }

  private long poll(Task task, long deadlineNanos, Runnable atEnd) {
    EINVAL.failIf(task.argument(1) < 0 || task.argument(1) > task.process.limits.descriptors());
    ByteBuffer all = task.memory.getStruct(task.argument(0), task.intArgument(1) * POLLFD_BYTES);
    LongSupplier countReady =
        () -> {
          int ready = 0;
          for (int at = 0; at < all.limit(); at += POLLFD_BYTES) {
            Description open = task.process.descriptors.find(all.getInt(at));
            int missing = all.getInt(at) < 0 ? 0 : Epoll.INVALID;
            int wanted = all.getShort(at + 4) | Epoll.ALWAYS | Epoll.INVALID;
            int events = open == null ? missing : Epoll.eventsOf(open, task) & wanted;
            all.putShort(at + 6, (short) events);
            ready += events == 0 ? 0 : 1;
          }
          return ready;
        };
    return await(
        task,
        countReady,
        deadlineNanos,
        () -> {},
        () -> {
          task.memory.put(task.argument(0), Struct.bytesOf(all));
          atEnd.run();
        });
  }

  private long select(Task task, int unit) {
    int count = task.intArgument(0);
    EINVAL.failIf(count < 0);
    int bytes = (Math.min(count, task.process.limits.descriptors()) + 63) / 64 * Long.BYTES;
    List<BitSet> wanted =
        IntStream.rangeClosed(1, OF_SETS.size())
            .mapToLong(task::argument)
            .mapToObj(at -> BitSet.valueOf(task.memory.get(at, at == 0 ? 0 : bytes)).get(0, count))
            .toList();
    long deadline =
        unit == Clocks.MICROS
            ? machine.clocks.afterMicros(task, task.argument(4))
            : machine.clocks.after(task, task.argument(4), unit);
    LongSupplier countReady =
        () ->
            IntStream.range(0, wanted.size())
                .map(set -> readyIn(task, wanted, set).cardinality())
                .sum();
    Runnable store =
        () -> {
          for (int set = 0; set < wanted.size(); set++) {
            task.memory.putIfWanted(
                task.argument(set + 1),
                Arrays.copyOf(readyIn(task, wanted, set).toByteArray(), bytes));
          }
        };
    return await(
        task, countReady, deadline, store, () -> putRest(task, task.argument(4), deadline, unit));
  }

  private static BitSet readyIn(Task task, List<BitSet> wanted, int set) {
    BitSet ready = new BitSet();
    wanted.get(set).stream()
        .filter(
            number ->
                (Epoll.eventsOf(task.process.descriptors.getAny(number), task) & OF_SETS.get(set))
                    != 0)
        .forEach(ready::set);
    return ready;
  }

  private static Epoll epollOf(Task task) {
    return task.process.descriptors.get(task.intArgument(0), Epoll.class, Errno.EINVAL);
  }

  private long awaitEpoll(Task task) {
    Epoll epoll = epollOf(task);
    EINVAL.failIf(task.intArgument(2) <= 0);
    LongSupplier attempt =
        () -> {
          int ready = epoll.report(task);
          return ready == 0 ? Wait.GOES_ON : ready;
        };
    long result =
        machine.await(
            task,
            new Wait(attempt, afterMillis(task.intArgument(3)), () -> 0, () -> -EINTR.number));
    if (result == Wait.GOES_ON) {
      task.holdDuringWait(epoll);
    }
    return result;
  }
}
