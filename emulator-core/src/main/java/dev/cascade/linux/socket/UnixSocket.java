package dev.cascade.linux.socket;

import static dev.cascade.os.Errno.EADDRINUSE;
import static dev.cascade.os.Errno.ECONNREFUSED;
import static dev.cascade.os.Errno.EINVAL;
import static dev.cascade.os.Errno.EPROTOTYPE;

import dev.cascade.linux.file.Disk;
import dev.cascade.linux.kernel.Task;
import dev.cascade.linux.kernel.UnsupportedCall;
import dev.cascade.linux.ptrace.Struct;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;
import java.util.Map;

/** A socket between processes of one program; see unix(7). */
public abstract class UnixSocket extends Socket {
  /** The buffer that a datagram needs beside its payload; a guess at the size of an sk_buff. */
  static final int OVERHEAD_BYTES = 768;

  /** The bytes of the buffer that the largest datagram leaves free (unix_dgram_sendmsg). */
  static final int RESERVE_BYTES = 32;

  private static final byte[] UNNAMED = {UNIX, 0};

  /** A struct ucred. */
  public record Identity(int process, int user, int group) {
    public static Identity of(Task task) {
      return new Identity(
          task.process.id,
          task.credentials.user().effective(),
          task.credentials.group().effective());
    }
  }

  /** The bound sockets, by their files or by their types and abstract names. */
  final Map<Object, UnixSocket> names;

  final Disk disk;
  byte[] address = UNNAMED;

  /** The answer to SO_PEERCRED. */
  public Identity peerIdentity = new Identity(0, -1, -1);

  /** The descriptors that the present call sends, until a write has taken them. */
  public Rights outgoing = Rights.NONE;

  /** The descriptors that the present call has received. */
  public Rights arrived = Rights.NONE;

  UnixSocket(Disk disk, int type, Map<Object, UnixSocket> names) {
    super(disk.machine, UNIX, type);
    this.disk = disk;
    this.names = names;
  }

  /** Connects it to a new socket, and returns that. */
  public abstract UnixSocket pair();

  /** Whether descriptors wait in it. */
  public abstract boolean holdsRights();

  /** A cycle of sockets that hold each other would need Linux's garbage collector. */
  final Rights takeOutgoing(UnixSocket receiver) {
    Rights taken = outgoing;
    UnsupportedCall.refuseIf(
        taken.all().stream()
            .anyMatch(
                one ->
                    one instanceof UnixSocket unix
                        && (unix.equals(receiver) || unix.holdsRights())),
        "SCM_RIGHTS for a socket that holds descriptors itself");
    outgoing = Rights.NONE;
    taken.hold();
    return taken;
  }

  @Override
  public final void afterRead() {
    arrived.release();
    arrived = Rights.NONE;
  }

  final int capacityBytes() {
    return SocketOption.sendBytesOf(this);
  }

  final boolean isBound() {
    return address.length > UNNAMED.length;
  }

  private static String nameIn(byte[] address) {
    EINVAL.failIf(address.length <= UNNAMED.length || address[0] != UNIX);
    String name = new String(address, 2, address.length - 2, StandardCharsets.UTF_8);
    return name.indexOf(0) > 0 ? name.substring(0, name.indexOf(0)) : name;
  }

  @Override
  public final void bind(Task task, byte[] wanted) {
    if (Arrays.equals(wanted, UNNAMED)) {
      chooseName();
      return;
    }
    EINVAL.failIf(isBound());
    String name = nameIn(wanted);
    if (name.startsWith("\0")) {
      EADDRINUSE.failIf(names.putIfAbsent(List.of(type, name), this) != null);
      address = wanted;
      return;
    }
    String path = disk.absolute(task, Disk.CURRENT_FOLDER, name);
    EADDRINUSE.failIf(disk.find(path, false).isPresent());
    var unused =
        machine.host.withDisk(
            () -> {
              names.put(disk.tree.makeSocket(path), this);
              return 0;
            });
    address = Arrays.copyOf(wanted, UNNAMED.length + Struct.ofText(name).length);
  }

  /** Takes a free abstract name of five hexadecimal digits, unless it has a name. */
  private void chooseName() {
    for (long next = number; !isBound(); next++) {
      String name = "\0%05x".formatted(next & 0xfffff);
      if (names.putIfAbsent(List.of(type, name), this) == null) {
        address = ("\1\0" + name).getBytes(StandardCharsets.UTF_8);
      }
    }
  }

  /** Returns the key among the names that an address leads to. */
  final Object keyOf(Task task, byte[] target) {
    String name = nameIn(target);
    if (name.startsWith("\0")) {
      return List.of(type, name);
    }
    String path = disk.absolute(task, Disk.CURRENT_FOLDER, name);
    disk.tree.access(path, Disk.WRITE);
    return disk.tree.find(path);
  }

  /** Returns the socket with a name, which has the same type. */
  final UnixSocket named(Object key) {
    UnixSocket found = names.get(key);
    if (found == null) {
      throw ECONNREFUSED.failure();
    }
    EPROTOTYPE.failIf(found.type != type);
    return found;
  }

  @Override
  public final byte[] localAddress() {
    return address;
  }

  @Override
  public void close() {
    names.values().remove(this);
  }
}
