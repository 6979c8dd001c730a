package dev.cascade.linux.io;

import static dev.cascade.os.Errno.EBADF;
import static dev.cascade.os.Errno.EINVAL;

import dev.cascade.linux.file.DiskFile;
import dev.cascade.linux.kernel.Description;
import dev.cascade.linux.kernel.Task;
import dev.cascade.linux.kernel.UnsupportedCall;
import dev.cascade.linux.kernel.Wait;
import dev.cascade.linux.ptrace.Struct;
import dev.cascade.linux.socket.Socket;
import dev.cascade.os.Errno;
import dev.cascade.os.fs.Inode;
import dev.cascade.os.fs.OpenFile;
import dev.cascade.os.net.IpSocket;

/** One call of sendfile(2), from a file to a stream or to another file. */
final class SendFile {
  /** Linux moves a pipe's 16 pages at a time. */
  private static final int PART_BYTES = 65_536;

  private final Task task;
  private final DiskFile source;
  private final Description target;
  private final long offsetAt;
  private final long start;
  private final long wanted;
  private long sent;

  private SendFile(Task task, DiskFile source, Description target) {
    this.task = task;
    this.source = source;
    this.target = target;
    this.offsetAt = task.argument(2);
    this.start = offsetAt == 0 ? source.open.position() : task.memory.getLong(offsetAt);
    this.wanted = task.argument(3);
    EINVAL.failIf(start < 0 || wanted < 0);
  }

  static long handle(Task task) {
    Description source = task.process.descriptors.get(task.intArgument(1));
    Description target = task.process.descriptors.get(task.intArgument(0));
    EBADF.failIf(!source.mayRead() || !target.mayWrite());
    EINVAL.failIf(target.has(Description.APPEND));
    if (!(source instanceof DiskFile file) || file.node().kind != Inode.Kind.FILE) {
      throw new UnsupportedCall("a source that is no file");
    }
    SendFile call = new SendFile(task, file, target);
    if (target instanceof DiskFile copy) {
      return call.copyTo(copy);
    }
    UnsupportedCall.refuseIf(
        !(target instanceof Socket && target.isStream()), "a target that is no file or stream");
    return target.machine.awaitDescriptor(
        task,
        call::send,
        target.machine.deadlineOf(target, 0, target.writeTimeoutNanos),
        () -> call.sent);
  }

  /** Answers as a Linux whose sockets cannot splice, so that Go's io.Copy reads and writes. */
  static long splice(Task task) {
    EINVAL.failIf(task.process.descriptors.get(task.intArgument(0)) instanceof Socket);
    throw new UnsupportedCall("a source that is no socket");
  }

  private byte[] next() {
    byte[][] part = new byte[1][];
    var unused =
        source.machine.host.withDisk(
            () -> {
              part[0] = source.open.read(start + sent, (int) Math.min(PART_BYTES, wanted - sent));
              return 0;
            });
    return part[0];
  }

  private void advance(long count) {
    sent += count;
    if (offsetAt == 0) {
      source.open.seek(start + sent);
    } else {
      task.memory.put(offsetAt, Struct.ofLongs(start + sent));
    }
  }

  private long send() {
    for (byte[] part = next(); part.length > 0; part = next()) {
      if (sent > 0 && (target.events(task) & IpSocket.ERROR) != 0) {
        break;
      }
      try {
        int count = target.write(task, part);
        advance(count);
        if (count < part.length) {
          return Wait.GOES_ON;
        }
      } catch (Errno.Failure failure) {
        Transfers.signalIfBroken(target, task, failure, 0);
        return sent > 0 ? sent : -failure.errno.number;
      }
    }
    return sent;
  }

  private long copyTo(DiskFile copy) {
    UnsupportedCall.refuseIf(
        copy.node().equals(source.node()) || copy.open.has(OpenFile.Flag.DSYNC),
        "a target that is its source, or that syncs each write");
    for (byte[] part = next(); part.length > 0; part = next()) {
      byte[] bytes = part;
      try {
        advance(copy.writeAt(task, OpenFile.HERE, () -> bytes));
      } catch (Errno.Failure failure) {
        return sent > 0 ? sent : -failure.errno.number;
      }
    }
    return sent;
  }
}
