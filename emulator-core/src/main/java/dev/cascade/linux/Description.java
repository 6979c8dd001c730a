package dev.cascade.linux;

import static dev.cascade.os.Errno.EINVAL;
import static dev.cascade.os.Errno.ENOTTY;

import dev.cascade.os.fs.Inode;
import dev.cascade.os.net.IpSocket;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** An open file, pipe, socket or the like, to which several descriptors may refer. */
abstract class Description {
  // Flags of open(2)
  static final int READ_ONLY = 0;
  static final int WRITE_ONLY = 1;
  static final int READ_WRITE = 2;
  static final int ACCESS = 3;
  static final int CREATE = 0x40;
  static final int EXCLUSIVE = 0x80;
  static final int TRUNCATE = 0x200;
  static final int APPEND = 0x400;
  static final int NON_BLOCKING = 0x800;
  static final int ASYNCHRONOUS = 0x2000;
  static final int CLOSE_ON_EXEC = 0x80000;

  /** The flags that a call which makes a descriptor usually takes. */
  static final int NEW_FLAGS = NON_BLOCKING | CLOSE_ON_EXEC;

  final Machine machine;

  /** Its inode's number, if it has no name. Programs such as diff compare these. */
  long number;

  int flags;

  /** The descriptors that refer to it, in all processes, and the calls that wait on it. */
  int references;

  /** The process that gets SIGIO, with O_ASYNC; 0 for none. */
  int ownerId;

  /** The interests of epolls in it, the oldest first. */
  final List<Epoll.Interest> watchers = new ArrayList<>();

  /** The limits of blocking calls; 0 for none. */
  long readTimeoutNanos;

  long writeTimeoutNanos;

  Description(Machine machine, int flags) {
    this.machine = machine;
    this.number = ++machine.descriptions;
    this.flags = flags & ~(CREATE | EXCLUSIVE | TRUNCATE | CLOSE_ON_EXEC);
  }

  final boolean has(int flag) {
    return (flags & flag) != 0;
  }

  final boolean mayRead() {
    return (flags & ACCESS) != WRITE_ONLY;
  }

  final boolean mayWrite() {
    return (flags & ACCESS) != READ_ONLY;
  }

  /** Reports a change of its state, which wakes every interest. */
  final void changed() {
    changed(IpSocket.ANY_EVENT);
  }

  /** Wakes the interests in some events, even if these were pending before. */
  final void changed(int events) {
    Epoll.wake(this, events);
    machine.changed();
    if (has(ASYNCHRONOUS)) {
      signalOwner();
    }
  }

  /** It may signal once more while input is pending, which a handler must expect anyway. */
  private void signalOwner() {
    machine.processes.all().stream()
        .filter(
            one ->
                one.id == ownerId
                    && !one.hasEnded()
                    && (events(one.threads.get(0)) & IpSocket.IN) != 0)
        .forEach(
            one -> machine.signals.send(one, Signals.info(Signals.SIGIO, Signals.SI_KERNEL, 0, 0)));
  }

  /** Sets O_ASYNC, as nginx does for the channels to its workers. */
  final void setAsynchronous(boolean isOn) {
    UnsupportedCall.refuseIf(
        isOn && !(this instanceof UnixStream), "O_ASYNC on something that is no Unix stream");
    flags = (flags & ~ASYNCHRONOUS) | (isOn ? ASYNCHRONOUS : 0);
  }

  /** Grows from 0 whenever an event may begin without a call of {@link #changed}. */
  long changes(Task task) {
    return 0;
  }

  final void release() {
    if (--references == 0) {
      List.copyOf(watchers).forEach(Epoll.Interest::remove);
      close();
    }
  }

  /** The pending events of poll(2). */
  int events(Task task) {
    return IpSocket.IN | IpSocket.OUT;
  }

  /** Returns at most this many bytes: none at the end, and null if the caller must wait. */
  byte @Nullable [] read(Task task, int length, boolean peeks) {
    throw EINVAL.failure();
  }

  /** Follows each read, when the caller has got the bytes. */
  void afterRead() {}

  /** Whether a read into a bad address leaves the bytes unread. It must then be able to peek. */
  boolean isStream() {
    return false;
  }

  /** Returns the number of bytes that it has taken; 0 if the caller must wait. */
  int write(Task task, byte[] bytes) {
    throw EINVAL.failure();
  }

  /** The answer to FIONREAD. */
  int available() {
    throw ENOTTY.failure();
  }

  /** The target of its link in /proc. */
  abstract String name();

  static String nameOf(Inode node) {
    return node.path() + (node.linkCount() == 0 ? " (deleted)" : "");
  }

  /** The answer to fstat(2). */
  byte[] status() {
    return Status.ofNameless(0, number);
  }

  /** Follows the close of its last descriptor. */
  void close() {}
}
