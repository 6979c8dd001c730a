package dev.cascade.linux.io;

import static dev.cascade.os.Errno.EBADF;

import dev.cascade.linux.file.DiskFile;
import dev.cascade.linux.kernel.Buffers;
import dev.cascade.linux.kernel.Calls;
import dev.cascade.linux.kernel.Description;
import dev.cascade.linux.kernel.Machine;
import dev.cascade.linux.kernel.Signals;
import dev.cascade.linux.kernel.Task;
import dev.cascade.linux.kernel.UnsupportedCall;
import dev.cascade.linux.kernel.Wait;
import dev.cascade.linux.ptrace.Call;
import dev.cascade.linux.socket.Socket;
import dev.cascade.linux.socket.UnixStream;
import dev.cascade.os.Errno;
import dev.cascade.os.fs.OpenFile;
import dev.cascade.os.net.IpSocket;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.function.LongSupplier;

/** Reads and writes on any descriptor, with their waits. */
public final class Transfers {
  // Flags of recv(2) and send(2)
  static final int PEEK = 2;
  static final int WAIT_ALL = 0x100;
  static final int NO_SIGNAL = 0x4000;

  private final Machine machine;

  public Transfers(Machine machine) {
    this.machine = machine;
  }

  public void register(Calls calls) {
    calls.on(Call.READ, task -> read(task, Buffers.single(task)));
    calls.on(Call.READV, task -> read(task, Buffers.vector(task)));
    calls.on(Call.WRITE, task -> write(task, Buffers.single(task), 0));
    calls.on(Call.SENDFILE, SendFile::handle);
    calls.on(Call.SPLICE, SendFile::splice);
    calls.on(Call.WRITEV, task -> write(task, Buffers.vector(task), 0));
  }

  /** Unlike recv(2), a read of no bytes neither waits nor takes a datagram. */
  private long read(Task task, Buffers buffers) {
    return buffers.size() == 0 && task.process.descriptors.get(task.intArgument(0)).mayRead()
        ? 0
        : read(task, buffers, 0, () -> {});
  }

  /** Reads from the descriptor in the first argument, and runs an action after each part. */
  long read(Task task, Buffers buffers, int flags, Runnable afterPart) {
    Description source = task.process.descriptors.get(task.intArgument(0));
    EBADF.failIf(!source.mayRead());
    if (source instanceof DiskFile file) {
      return file.readAt(OpenFile.HERE, buffers);
    }
    int wanted = buffers.size();
    int lowWater = source instanceof Socket socket ? socket.lowWaterBytes() : 1;
    int least = (flags & WAIT_ALL) == 0 ? Math.min(wanted, lowWater) : wanted;
    long deadline = machine.deadlineOf(source, flags, source.readTimeoutNanos);
    UnsupportedCall.refuseIf(
        (flags & PEEK) != 0 && least > 1 && deadline != 0, "MSG_PEEK that waits for several bytes");
    LongSupplier done = () -> wanted - buffers.size();
    LongSupplier attempt =
        () -> {
          if (done.getAsLong() > 0 && hasError(task, source) && source.available() == 0) {
            return done.getAsLong();
          }
          boolean peeks = (flags & PEEK) != 0;
          byte[] bytes = source.read(task, buffers.size(), peeks || source.isStream());
          if (bytes == null) {
            return source instanceof Socket socket && socket.endsWait(deadline) ? 0 : Wait.GOES_ON;
          }
          buffers.fill(bytes);
          if (!peeks && source.isStream() && (bytes.length > 0 || source instanceof UnixStream)) {
            var unused = source.read(task, bytes.length, false);
          }
          afterPart.run();
          source.afterRead();
          if (peeks || done.getAsLong() >= least || bytes.length == 0) {
            return done.getAsLong();
          }
          machine.changed(); // the stream's end may have come with these bytes
          return Wait.GOES_ON;
        };
    return machine.awaitDescriptor(task, attempt, deadline, done);
  }

  /** A call that has moved some bytes leaves the error of a socket for the next call. */
  private static boolean hasError(Task task, Description open) {
    return open instanceof Socket && (open.events(task) & IpSocket.ERROR) != 0;
  }

  /** Writes to the descriptor in the first argument. */
  long write(Task task, Buffers buffers, int flags) {
    Description target = task.process.descriptors.get(task.intArgument(0));
    EBADF.failIf(!target.mayWrite());
    if (target instanceof DiskFile file) {
      return file.writeAt(task, OpenFile.HERE, buffers);
    }
    byte[] all = buffers.gather();
    ByteBuffer left = ByteBuffer.wrap(all);
    return machine.awaitDescriptor(
        task,
        () ->
            all.length > 0 || target instanceof Socket
                ? writeSome(task, target, all, left, flags)
                : 0,
        machine.deadlineOf(target, flags, target.writeTimeoutNanos),
        left::position);
  }

  private long writeSome(Task task, Description target, byte[] all, ByteBuffer left, int flags) {
    boolean isFull =
        left.position() > 0 && (target.events(task) & (IpSocket.OUT | IpSocket.ERROR)) == 0;
    if (isFull) { // spares a copy of the rest
      return Wait.GOES_ON;
    } else if (left.position() > 0 && hasError(task, target)) {
      return left.position();
    }
    try {
      int from = left.position();
      byte[] rest = from == 0 ? all : Arrays.copyOfRange(all, from, left.limit());
      left.position(from + target.write(task, rest));
      UnsupportedCall.refuseIf(
          left.hasRemaining() && target.has(Description.ASYNCHRONOUS), "O_ASYNC on a full socket");
      return left.hasRemaining() ? Wait.GOES_ON : left.position();
    } catch (Errno.Failure failure) {
      signalIfBroken(target, task, failure, target.isStream() ? flags : NO_SIGNAL);
      return left.position() > 0 ? left.position() : -failure.errno.number;
    }
  }

  static void signalIfBroken(Description target, Task task, Errno.Failure ofWrite, int flags) {
    if (ofWrite.errno == Errno.EPIPE && (flags & NO_SIGNAL) == 0) {
      target.machine.signals.send(
          task, Signals.info(Signals.SIGPIPE, Signals.SI_USER, task.process, 0));
    }
  }
}
