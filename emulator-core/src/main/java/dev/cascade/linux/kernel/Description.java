package dev.cascade.linux.kernel;

import static dev.cascade.os.Errno.EINVAL;
import static dev.cascade.os.Errno.ENOTTY;

import dev.cascade.os.fs.Inode;
import dev.cascade.os.net.IpSocket;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** An open file, pipe, socket or the like, to which several descriptors may refer. */
public abstract class Description {
  // Flags of open(2)
  public static final int READ_ONLY = 0;
  public static final int WRITE_ONLY = 1;
  public static final int READ_WRITE = 2;
  public static final int ACCESS = 3;
  public static final int CREATE = 0x40;
  public static final int EXCLUSIVE = 0x80;
  public static final int TRUNCATE = 0x200;
  public static final int APPEND = 0x400;
  public static final int NON_BLOCKING = 0x800;
  public static final int ASYNCHRONOUS = 0x2000;
  public static final int CLOSE_ON_EXEC = 0x80000;
  public static final int O_PATH = 0x200000;

  /** The flags that a call which makes a descriptor usually takes. */
  public static final int NEW_FLAGS = NON_BLOCKING | CLOSE_ON_EXEC;

  public final Machine machine;

  /** Its inode's number, if it has no name. Programs such as diff compare these. */
  public long number;

  public int flags;

  /** The mode and the owner that it shows, if it has no name. */
  public Inode.Attributes attributes;

  /** The descriptors that refer to it, in all processes, and the calls that wait on it. */
  public int references;

  /** The process that gets SIGIO, with O_ASYNC; 0 for none. */
  public int ownerId;

  /** The interests of epolls in it, the oldest first. */
  final List<Epoll.Interest> watchers = new ArrayList<>();

  /** The limits of blocking calls; 0 for none. */
  public long readTimeoutNanos;

  public long writeTimeoutNanos;

  public Description(Machine machine, int flags) {
    this.machine = machine;
    this.number = ++machine.descriptions;
    Credentials maker = machine.credentials();
    this.attributes =
        new Inode.Attributes(0600, maker.user().forFiles(), maker.group().forFiles(), 0, 0);
    this.flags = flags & ~(CREATE | EXCLUSIVE | TRUNCATE | CLOSE_ON_EXEC);
  }

  public final boolean has(int flag) {
    return (flags & flag) != 0;
  }

  public final boolean mayRead() {
    return (flags & ACCESS) != WRITE_ONLY;
  }

  public final boolean mayWrite() {
    return (flags & ACCESS) != READ_ONLY;
  }

  /** Reports a change of its state, which wakes every interest. */
  public final void changed() {
    changed(IpSocket.ANY_EVENT);
  }

  /** Wakes the interests in some events, even if these were pending before. */
  public final void changed(int events) {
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
            one ->
                machine.signals.send(one, Signals.info(Signals.SIGIO, Signals.SI_KERNEL, null, 0)));
  }

  /** Sets O_ASYNC, as nginx does for the channels to its workers. */
  public final void setAsynchronous(boolean isOn) {
    UnsupportedCall.refuseIf(
        isOn && !takesAsynchronous(), "O_ASYNC on something that is no Unix stream");
    flags = (flags & ~ASYNCHRONOUS) | (isOn ? ASYNCHRONOUS : 0);
  }

  /** Grows from 0 whenever an event may begin without a call of {@link #changed}. */
  long changes(Task task) {
    return 0;
  }

  public final void release() {
    if (--references == 0) {
      List.copyOf(watchers).forEach(Epoll.Interest::remove);
      close();
    }
  }

  /** The pending events of poll(2). */
  public int events(Task task) {
    return IpSocket.IN | IpSocket.OUT;
  }

  /** Returns at most this many bytes: none at the end, and null if the caller must wait. */
  public byte @Nullable [] read(Task task, int length, boolean peeks) {
    throw EINVAL.failure();
  }

  /** Follows each read, when the caller has got the bytes. */
  public void afterRead() {}

  /** Whether a read into a bad address leaves the bytes unread. It must then be able to peek. */
  public boolean isStream() {
    return false;
  }

  /** Returns the number of bytes that it has taken; 0 if the caller must wait. */
  public int write(Task task, byte[] bytes) {
    throw EINVAL.failure();
  }

  /** The answer to FIONREAD. */
  public int available() {
    throw ENOTTY.failure();
  }

  /** The target of its link in /proc. */
  public abstract String name();

  public static String nameOf(Inode node) {
    return node.path() + (node.linkCount() == 0 ? " (deleted)" : "");
  }

  /** The answer to fstat(2). */
  public byte[] status() {
    return Status.ofNameless(0, this);
  }

  /** Follows the close of its last descriptor. */
  public void close() {}

  /** Follows the close of any of its descriptors. */
  public void removedFrom(Descriptors descriptors) {}

  /** The time for which its close may wait (SO_LINGER). */
  public long lingerNanos() {
    return 0;
  }

  public boolean isLingering() {
    return false;
  }

  public boolean isSocket() {
    return false;
  }

  /** Whether an epoll can watch it. */
  public boolean canBeWatched() {
    return true;
  }

  public boolean takesAsynchronous() {
    return false;
  }
}
