package dev.cascade.linux;

import static dev.cascade.os.Errno.EADDRINUSE;
import static dev.cascade.os.Errno.ECONNREFUSED;
import static dev.cascade.os.Errno.ECONNRESET;
import static dev.cascade.os.Errno.EINVAL;
import static dev.cascade.os.Errno.EISCONN;
import static dev.cascade.os.Errno.ENOTCONN;
import static dev.cascade.os.Errno.EPIPE;

import dev.cascade.linux.ptrace.Struct;
import dev.cascade.os.Errno;
import dev.cascade.os.fs.Inode;
import dev.cascade.os.net.IpSocket;
import dev.cascade.os.tcp.ByteQueue;
import java.nio.charset.StandardCharsets;
import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.Deque;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** A stream socket between processes of one program; see unix(7). */
final class UnixSocket extends Socket {
  /** Linux's wmem_default. */
  private static final int CAPACITY_BYTES = 212_992;

  private static final byte[] UNNAMED = {UNIX, 0};

  /** The bound sockets, by their files or their abstract names. */
  private final Map<Object, UnixSocket> names;

  private final ByteQueue unread = new ByteQueue();
  private byte[] address = UNNAMED;
  private @Nullable Deque<UnixSocket> backlog;
  private int backlogLength;
  private @Nullable UnixSocket peer;
  private boolean isInputShut;
  private boolean isOutputShut;
  private boolean isReset;

  UnixSocket(Machine machine, Map<Object, UnixSocket> names) {
    super(machine, UNIX, STREAM);
    this.names = names;
  }

  /** Connects it to a new socket, and returns that. */
  UnixSocket pair() {
    UnixSocket other = new UnixSocket(machine, names);
    other.peer = this;
    peer = other;
    return other;
  }

  private static String nameIn(byte[] address) {
    EINVAL.failIf(address.length <= UNNAMED.length || address[0] != UNIX);
    String name = new String(address, 2, address.length - 2, StandardCharsets.UTF_8);
    return name.indexOf(0) > 0 ? name.substring(0, name.indexOf(0)) : name;
  }

  @Override
  void bind(Task task, byte[] wanted) {
    EINVAL.failIf(address.length > UNNAMED.length);
    String name = nameIn(wanted);
    if (name.startsWith("\0")) {
      EADDRINUSE.failIf(names.putIfAbsent(name, this) != null);
      address = wanted;
      return;
    }
    String path = machine.disk.absolute(task, Disk.CURRENT_FOLDER, name);
    EADDRINUSE.failIf(machine.disk.find(path, false).isPresent());
    var unused =
        machine.host.withDisk(
            () -> {
              names.put(machine.disk.tree.makeSocket(path), this);
              return 0;
            });
    address = Arrays.copyOf(wanted, UNNAMED.length + Struct.ofText(name).length);
  }

  @Override
  void listen(int length) {
    EINVAL.failIf(peer != null || address.length == UNNAMED.length);
    backlog = backlog == null ? new ArrayDeque<>() : backlog;
    backlogLength = length;
  }

  @Override
  @Nullable Socket accept() {
    if (backlog == null) {
      throw EINVAL.failure();
    } else if (!backlog.isEmpty()) {
      changed();
    }
    return backlog.poll();
  }

  @Override
  long connect(Task task, byte[] target) {
    EISCONN.failIf(peer != null);
    String name = nameIn(target);
    Object key = name.startsWith("\0") ? name : writableFile(task, name);
    EINVAL.failIf(backlog != null);
    return machine.transfers.await(
        task,
        () -> join(names.get(key)),
        machine.transfers.deadlineOf(this, 0, writeTimeoutNanos),
        () -> 0);
  }

  private Inode writableFile(Task task, String name) {
    String path = machine.disk.absolute(task, Disk.CURRENT_FOLDER, name);
    machine.disk.tree.access(path, Disk.WRITE);
    return machine.disk.tree.find(path);
  }

  private long join(@Nullable UnixSocket listener) {
    if (listener == null || listener.backlog == null) {
      throw ECONNREFUSED.failure();
    } else if (listener.backlog.size() > listener.backlogLength) {
      return Wait.GOES_ON;
    }
    UnixSocket accepted = pair();
    accepted.address = listener.address;
    listener.backlog.add(accepted);
    listener.changed();
    return 0;
  }

  private UnixSocket peer() {
    if (peer == null) {
      throw ENOTCONN.failure();
    }
    return peer;
  }

  @Override
  int events(Task task) {
    if (backlog != null) {
      return backlog.isEmpty() ? 0 : IpSocket.IN;
    } else if (peer == null) {
      return IpSocket.OUT | IpSocket.HANG_UP;
    }
    return (unread.size() > 0 ? IpSocket.IN : 0)
        | (isInputShut ? IpSocket.IN | IpSocket.READ_HANG_UP : 0)
        | (isOutputShut || peer.unread.size() < CAPACITY_BYTES ? IpSocket.OUT : 0)
        | (isInputShut && isOutputShut ? IpSocket.HANG_UP : 0)
        | (isReset ? IpSocket.ERROR : 0);
  }

  @Override
  byte @Nullable [] read(Task task, int length, boolean peeks) {
    EINVAL.failIf(peer == null);
    if (unread.size() == 0) {
      ECONNRESET.failIf(takeError() != null);
      return isInputShut ? new byte[0] : null;
    }
    peer().changed();
    return peeks ? unread.peek(length) : unread.take(length);
  }

  @Override
  int write(Task task, byte[] bytes) {
    UnixSocket other = peer();
    EPIPE.failIf(isOutputShut);
    int count = Math.min(bytes.length, CAPACITY_BYTES - other.unread.size());
    if (count > 0) {
      other.unread.add(new String(bytes, 0, count, StandardCharsets.ISO_8859_1));
      other.changed();
    }
    return count;
  }

  @Override
  void shutdown(boolean input, boolean output) {
    isInputShut |= input;
    isOutputShut |= output;
    changed();
    if (peer != null) {
      peer.isInputShut |= output;
      peer.isOutputShut |= input;
      peer.changed();
    }
  }

  @Override
  int available() {
    return unread.size();
  }

  @Override
  byte[] localAddress() {
    return address;
  }

  @Override
  byte[] remoteAddress() {
    return peer().address;
  }

  @Override
  @Nullable Errno takeError() {
    Errno error = isReset ? Errno.ECONNRESET : null;
    isReset = false;
    return error;
  }

  @Override
  void close() {
    names.values().remove(this);
    if (peer != null) {
      peer.isReset |= unread.size() > 0;
    }
    if (backlog != null) {
      for (UnixSocket waiting : backlog) {
        waiting.peer().isReset = true;
        waiting.close();
      }
    }
    shutdown(true, true);
  }
}
