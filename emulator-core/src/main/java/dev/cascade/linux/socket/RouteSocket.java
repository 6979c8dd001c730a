package dev.cascade.linux.socket;

import static dev.cascade.os.Errno.EADDRINUSE;
import static dev.cascade.os.Errno.EINVAL;

import dev.cascade.linux.kernel.Machine;
import dev.cascade.linux.kernel.Task;
import dev.cascade.linux.kernel.UnsupportedCall;
import dev.cascade.linux.ptrace.Struct;
import dev.cascade.os.Errno;
import dev.cascade.os.net.IpSocket;
import java.io.ByteArrayOutputStream;
import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.Deque;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * A socket of rtnetlink(7), which lists the host's interfaces, addresses and routes. As these never
 * change, its multicast groups get nothing.
 */
public final class RouteSocket extends Socket {
  /** The sizes of a sockaddr_nl and of an nlmsghdr. */
  private static final int ADDRESS_BYTES = 12;

  private static final int HEADER_BYTES = 16;

  // Types and flags of netlink(7)
  private static final short ERROR = 2;
  private static final short DONE = 3;
  private static final int REQUEST = 1;
  private static final short SINGLE = 0;
  private static final short MULTIPART = 2;
  private static final int DUMP = 0x300;

  /** The type RTM_GET… minus this is the answer's, RTM_NEW…. */
  private static final int GET = 2;

  /** Linux tries the process's id, and then negative numbers from here; it starts at random. */
  private static final int FIRST_SPARE_PORT = -4097;

  /** The ports of the program's sockets. */
  private final Set<Integer> ports;

  private final List<Interfaces.Interface> interfaces;
  private final Deque<byte[]> unread = new ArrayDeque<>();
  private int port;
  private int groups;

  public RouteSocket(Machine machine, int type, Set<Integer> ports) {
    super(machine, NETLINK, type);
    this.ports = ports;
    this.interfaces = Interfaces.of(machine);
  }

  private static ByteBuffer parse(byte[] address) {
    EINVAL.failIf(address.length < ADDRESS_BYTES || address[0] != NETLINK);
    return Struct.of(address);
  }

  private static byte[] bytesOf(int port, int groups) {
    return Struct.bytesOf(Struct.ofSize(ADDRESS_BYTES).putInt(NETLINK).putInt(port).putInt(groups));
  }

  @Override
  public void bind(Task task, byte[] address) {
    int wanted = parse(address).getInt(4);
    if (port != 0) {
      EINVAL.failIf(wanted != port);
    } else if (wanted == 0) {
      takePort(task);
    } else {
      EADDRINUSE.failIf(!ports.add(wanted));
      port = wanted;
    }
    groups = parse(address).getInt(8);
  }

  private void takePort(Task task) {
    for (int next = task.process.id; port == 0; next = Math.min(next - 1, FIRST_SPARE_PORT)) {
      port = ports.add(next) ? next : 0;
    }
  }

  private static void requireKernel(byte[] address) {
    UnsupportedCall.refuseIf(parse(address).getLong(4) != 0, "netlink between processes");
  }

  @Override
  public long connect(Task task, byte[] address) {
    requireKernel(address);
    takePort(task);
    return 0;
  }

  @Override
  public long sendTo(Task task, byte[] address, byte[] bytes) {
    requireKernel(address);
    return write(task, bytes);
  }

  @Override
  public int write(Task task, byte[] bytes) {
    ByteBuffer request = Struct.of(bytes);
    int length = bytes.length > HEADER_BYTES ? request.getInt(0) : 0;
    UnsupportedCall.refuseIf(
        length <= HEADER_BYTES
            || length > bytes.length
            || (bytes.length - length >= HEADER_BYTES && request.getInt((length + 3) & -4) != 0)
            || !unread.isEmpty(),
        "netlink for other than one whole request at a time");
    int kind = request.getShort(4);
    int flags = request.getShort(6);
    int sequence = request.getInt(8);
    takePort(task);
    if (kind == Routes.RTM_GETLINK && flags == REQUEST) {
      answerWithLink(Arrays.copyOf(bytes, length), sequence);
    } else {
      UnsupportedCall.refuseIf(
          (flags & (REQUEST | DUMP)) != (REQUEST | DUMP),
          "netlink for other than a list or one link");
      answer(kind - GET, MULTIPART, sequence, Routes.list(interfaces, kind, bytes[HEADER_BYTES]));
      answer(DONE, MULTIPART, sequence, List.of(new byte[Integer.BYTES]));
    }
    changed(IpSocket.IN);
    return bytes.length;
  }

  /** An error comes as a message too, which quotes the request. */
  private void answerWithLink(byte[] request, int sequence) {
    try {
      ByteBuffer body = Struct.of(Arrays.copyOfRange(request, HEADER_BYTES, request.length));
      answer(Routes.RTM_GETLINK - GET, SINGLE, sequence, List.of(Routes.oneLink(interfaces, body)));
    } catch (Errno.Failure failure) {
      ByteBuffer error = Struct.ofSize(Integer.BYTES + ((request.length + 3) & -4));
      error.putInt(-failure.errno.number).put(request);
      answer(ERROR, SINGLE, sequence, List.of(Struct.bytesOf(error)));
    }
  }

  private void answer(int kind, short flags, int sequence, List<byte[]> entries) {
    ByteArrayOutputStream all = new ByteArrayOutputStream();
    for (byte[] entry : entries) {
      ByteBuffer message = Struct.ofSize(HEADER_BYTES + entry.length);
      message.putInt(message.limit()).putShort((short) kind).putShort(flags);
      all.writeBytes(Struct.bytesOf(message.putInt(sequence).putInt(port).put(entry)));
    }
    unread.add(all.toByteArray());
  }

  @Override
  public void shutdown(boolean input, boolean output) {
    throw Errno.EOPNOTSUPP.failure();
  }

  @Override
  public int events(Task task) {
    return IpSocket.OUT | (unread.isEmpty() ? 0 : IpSocket.IN);
  }

  @Override
  public byte @Nullable [] read(Task task, int length, boolean peeks) {
    byte[] next = peeks ? unread.peek() : unread.poll();
    return next == null ? null : cut(next, length);
  }

  @Override
  public byte[] localAddress() {
    return bytesOf(port, groups);
  }

  @Override
  public byte[] remoteAddress() {
    return bytesOf(0, 0);
  }

  @Override
  public byte[] lastSource() {
    return remoteAddress();
  }

  @Override
  public void close() {
    ports.remove(port);
  }
}
