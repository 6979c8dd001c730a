package dev.cascade.linux.io;

import static dev.cascade.os.Errno.EINVAL;

import dev.cascade.linux.kernel.Description;
import dev.cascade.linux.kernel.Machine;
import dev.cascade.linux.kernel.Task;
import dev.cascade.linux.kernel.UnsupportedCall;
import dev.cascade.linux.ptrace.Struct;
import dev.cascade.os.net.IpSocket;
import org.jspecify.annotations.Nullable;

/** An eventfd. */
final class EventCounter extends Description {
  private final boolean isSemaphore;
  private long count;

  EventCounter(Machine machine, long count, boolean isSemaphore) {
    super(machine, READ_WRITE);
    this.count = count;
    this.isSemaphore = isSemaphore;
  }

  @Override
  public String name() {
    return "anon_inode:[eventfd]";
  }

  @Override
  public int events(Task task) {
    return IpSocket.OUT | (count > 0 ? IpSocket.IN : 0);
  }

  @Override
  public byte @Nullable [] read(Task task, int length, boolean peeks) {
    EINVAL.failIf(length < Long.BYTES);
    if (count == 0) {
      return null;
    }
    long taken = isSemaphore ? 1 : count;
    count -= taken;
    changed(IpSocket.OUT);
    return Struct.ofLongs(taken);
  }

  @Override
  public int write(Task task, byte[] bytes) {
    EINVAL.failIf(bytes.length < Long.BYTES);
    UnsupportedCall.refuseIf(bytes.length > Long.BYTES, "a long write to an event counter");
    long added = Struct.of(bytes).getLong();
    UnsupportedCall.refuseIf(added < 0 || count + added < 0, "a full event counter");
    count += added;
    changed(IpSocket.IN);
    return Long.BYTES;
  }
}
