package dev.cascade.linux.io;

import static dev.cascade.os.Errno.EBADF;
import static dev.cascade.os.Errno.EINVAL;
import static dev.cascade.os.Errno.ENOTTY;
import static dev.cascade.os.Errno.EOPNOTSUPP;
import static dev.cascade.os.Errno.ESRCH;

import dev.cascade.linux.file.Disk;
import dev.cascade.linux.file.DiskFile;
import dev.cascade.linux.file.Pipe;
import dev.cascade.linux.file.PipeEnd;
import dev.cascade.linux.file.RecordLocks;
import dev.cascade.linux.kernel.Calls;
import dev.cascade.linux.kernel.Closing;
import dev.cascade.linux.kernel.Description;
import dev.cascade.linux.kernel.Descriptors;
import dev.cascade.linux.kernel.Machine;
import dev.cascade.linux.kernel.Task;
import dev.cascade.linux.kernel.UnsupportedCall;
import dev.cascade.linux.ptrace.Call;
import dev.cascade.linux.ptrace.Struct;
import dev.cascade.linux.socket.Interfaces;
import dev.cascade.linux.socket.Socket;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;

/** The calls that make, copy, change and close descriptors of any kind. */
public final class DescriptorCalls {
  // Commands of fcntl(2)
  private static final int DUPLICATE = 0;
  private static final int GET_CLOSING = 1;
  private static final int SET_CLOSING = 2;
  private static final int GET_FLAGS = 3;
  private static final int SET_FLAGS = 4;
  private static final int SET_OWNER = 8;
  private static final int GET_OWNER = 9;
  private static final int GET_OWNER_WITH_KIND = 16;
  private static final int DUPLICATE_CLOSING = 1030;
  private static final int F_SETPIPE_SZ = 1031;
  private static final int F_GETPIPE_SZ = 1032;

  // Requests of ioctl(2)
  private static final int SIOCOUTQ = 0x5411;
  private static final int FIONREAD = 0x541b;
  private static final int FIONBIO = 0x5421;
  private static final int FIONCLEX = 0x5450;
  private static final int FIOCLEX = 0x5451;
  private static final int FIOASYNC = 0x5452;
  private static final int SIOCETHTOOL = 0x8946;

  /** The groups of requests for terminals, and for sharing blocks, which ext4 cannot. */
  private static final int OF_TERMINAL = 0x54;

  private static final int OF_CLONING = 0x94;

  // Flags of close_range(2)
  private static final int RANGE_UNSHARE = 2;
  private static final int RANGE_AT_EXEC = 4;

  /** EFD_SEMAPHORE. */
  private static final int SEMAPHORE = 1;

  private final Machine machine;
  private final Disk disk;

  public DescriptorCalls(Disk disk) {
    this.machine = disk.machine;
    this.disk = disk;
  }

  public void register(Calls calls) {
    calls.on(
        Call.CLOSE,
        task -> Closing.of(task, List.of(task.process.descriptors.remove(task.intArgument(0))), 0));
    calls.on(Call.CLOSE_RANGE, DescriptorCalls::closeRange);
    calls.on(Call.DUP, task -> task.process.descriptors.addFrom(0, first(task), false));
    calls.on(Call.DUP2, task -> replace(task, false));
    calls.on(
        Call.DUP3,
        task -> {
          EINVAL.failIf(task.intArgument(0) == task.intArgument(1));
          EINVAL.failIf((task.intArgument(2) & ~Description.CLOSE_ON_EXEC) != 0);
          return replace(task, task.intArgument(2) != 0);
        });
    calls.on(Call.FCNTL, this::control);
    calls.onDone(Call.IOCTL, DescriptorCalls::request);
    calls.onDone(Call.FSTAT, task -> task.memory.put(task.argument(1), first(task).status()));
    calls.onDone(Call.PIPE, task -> openPipe(task, 0));
    calls.onDone(Call.PIPE2, task -> openPipe(task, task.intArgument(1)));
    calls.on(Call.EVENTFD2, this::openCounter);
  }

  private static long closeRange(Task task) {
    long first = Integer.toUnsignedLong(task.intArgument(0));
    long last = Integer.toUnsignedLong(task.intArgument(1));
    int flags = task.intArgument(2);
    EINVAL.failIf(first > last || (flags & ~(RANGE_UNSHARE | RANGE_AT_EXEC)) != 0);
    UnsupportedCall.refuseIf(
        (flags & RANGE_UNSHARE) != 0 && task.process.threads.size() > 1,
        "descriptors of one thread alone");
    Descriptors descriptors = task.process.descriptors;
    List<Description> closed = new ArrayList<>();
    for (int number : descriptors.numbers()) {
      if (number >= first && number <= last && (flags & RANGE_AT_EXEC) != 0) {
        descriptors.closesOnExec.set(number);
      } else if (number >= first && number <= last) {
        closed.add(descriptors.remove(number));
      }
    }
    return Closing.of(task, closed, 0);
  }

  private long openCounter(Task task) {
    int flags = task.intArgument(1);
    EINVAL.failIf((flags & ~(Description.NEW_FLAGS | SEMAPHORE)) != 0);
    long count = Integer.toUnsignedLong(task.intArgument(0));
    return task.process.descriptors.add(
        new EventCounter(machine, count, (flags & SEMAPHORE) != 0), flags);
  }

  private static Description first(Task task) {
    return task.process.descriptors.getAny(task.intArgument(0));
  }

  private static long replace(Task task, boolean closesOnExec) {
    Description source = first(task);
    int target = task.intArgument(1);
    EBADF.failIf(target < 0 || target >= task.process.limits.descriptors());
    if (target == task.intArgument(0)) {
      return target;
    }
    Descriptors descriptors = task.process.descriptors;
    List<Description> closed =
        descriptors.find(target) == null ? List.of() : List.of(descriptors.remove(target));
    descriptors.set(target, source, closesOnExec);
    return Closing.of(task, closed, target);
  }

  private void openPipe(Task task, int flags) {
    UnsupportedCall.requireFlags(flags, Description.NEW_FLAGS);
    addPair(task, task.argument(0), PipeEnd.pair(machine), flags);
  }

  static void addPair(Task task, long at, List<Description> ends, int flags) {
    task.process.descriptors.requireRoom(2);
    ByteBuffer numbers = Struct.ofSize(2 * Integer.BYTES);
    ends.forEach(end -> numbers.putInt(task.process.descriptors.add(end, flags)));
    task.memory.put(at, Struct.bytesOf(numbers));
  }

  private long control(Task task) {
    Descriptors descriptors = task.process.descriptors;
    Description open = first(task);
    int command = task.intArgument(1);
    int value = task.intArgument(2);
    EBADF.failIf(
        open.has(Description.O_PATH) && command > GET_FLAGS && command != DUPLICATE_CLOSING);
    return switch (command) {
      case DUPLICATE, DUPLICATE_CLOSING -> {
        EINVAL.failIf(value < 0 || value >= task.process.limits.descriptors());
        yield descriptors.addFrom(value, open, command == DUPLICATE_CLOSING);
      }
      case GET_CLOSING -> descriptors.closesOnExec.get(task.intArgument(0)) ? 1 : 0;
      case SET_CLOSING -> {
        descriptors.closesOnExec.set(task.intArgument(0), (value & 1) != 0);
        yield 0;
      }
      case GET_FLAGS -> open.flags;
      case SET_FLAGS -> {
        EINVAL.failIf(open instanceof DiskFile && (value & Disk.DIRECT) != 0); // as in open
        UnsupportedCall.requireFlags(value & Disk.DIRECT, 0);
        open.setAsynchronous((value & Description.ASYNCHRONOUS) != 0);
        int settable = Description.APPEND | Description.NON_BLOCKING;
        open.flags = (open.flags & ~settable) | (value & settable);
        yield 0;
      }
      case SET_OWNER -> {
        UnsupportedCall.refuseIf(value < 0, "F_SETOWN for a group");
        ESRCH.failIf(value > 0 && machine.tasks.stream().noneMatch(one -> one.process.id == value));
        open.ownerId = value;
        yield 0;
      }
      case GET_OWNER -> open.ownerId;
      case GET_OWNER_WITH_KIND -> { // F_OWNER_PID is 1
        task.memory.put(
            task.argument(2),
            Struct.ofLongs((long) open.ownerId << Integer.SIZE | (open.ownerId == 0 ? 0 : 1)));
        yield 0;
      }
      case F_GETPIPE_SZ, F_SETPIPE_SZ -> {
        Pipe pipe = descriptors.get(task.intArgument(0), PipeEnd.class, EBADF).pipe;
        if (command == F_SETPIPE_SZ) {
          pipe.resize(Integer.toUnsignedLong(value));
        }
        yield pipe.capacityBytes();
      }
      case RecordLocks.GET,
          RecordLocks.SET,
          RecordLocks.AWAIT,
          RecordLocks.GET_OF_FILE,
          RecordLocks.SET_OF_FILE,
          RecordLocks.AWAIT_OF_FILE ->
          disk.recordLocks.handle(task, open, command);
      default -> throw new UnsupportedCall("the command " + command);
    };
  }

  private static void request(Task task) {
    Description open = task.process.descriptors.get(task.intArgument(0));
    int request = task.intArgument(1);
    int group = (request >> Byte.SIZE) & 0xff;
    switch (request) {
      case FIONREAD -> task.memory.putInt(task.argument(2), open.available());
      case SIOCOUTQ ->
          task.memory.putInt(
              task.argument(2),
              task.process
                  .descriptors
                  .get(task.intArgument(0), Socket.class, ENOTTY)
                  .outputBytes());
      case FIONBIO ->
          open.flags =
              (open.flags & ~Description.NON_BLOCKING)
                  | (task.memory.getInt(task.argument(2)) == 0 ? 0 : Description.NON_BLOCKING);
      case FIONCLEX, FIOCLEX ->
          task.process.descriptors.closesOnExec.set(task.intArgument(0), request == FIOCLEX);
      case FIOASYNC -> open.setAsynchronous(task.memory.getInt(task.argument(2)) != 0);
      case SIOCETHTOOL -> throw EOPNOTSUPP.failure(); // as for a driver without statistics
      default -> {
        ENOTTY.failIf(group == OF_TERMINAL);
        EOPNOTSUPP.failIf(group == OF_CLONING);
        if (!(open instanceof Socket && Interfaces.answer(task, open.machine, request))) {
          throw new UnsupportedCall("the request 0x%x".formatted(request));
        }
      }
    }
  }
}
