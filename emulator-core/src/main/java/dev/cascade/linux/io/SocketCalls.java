package dev.cascade.linux.io;

import static dev.cascade.os.Errno.EAFNOSUPPORT;
import static dev.cascade.os.Errno.EINVAL;
import static dev.cascade.os.Errno.EOPNOTSUPP;
import static dev.cascade.os.Errno.EPROTONOSUPPORT;

import dev.cascade.linux.file.Disk;
import dev.cascade.linux.kernel.Buffers;
import dev.cascade.linux.kernel.Calls;
import dev.cascade.linux.kernel.Description;
import dev.cascade.linux.kernel.Machine;
import dev.cascade.linux.kernel.Task;
import dev.cascade.linux.kernel.UnsupportedCall;
import dev.cascade.linux.kernel.Wait;
import dev.cascade.linux.ptrace.Call;
import dev.cascade.linux.socket.ControlMessages;
import dev.cascade.linux.socket.InternetSocket;
import dev.cascade.linux.socket.Rights;
import dev.cascade.linux.socket.RouteSocket;
import dev.cascade.linux.socket.Socket;
import dev.cascade.linux.socket.SocketOption;
import dev.cascade.linux.socket.UnixDatagrams;
import dev.cascade.linux.socket.UnixSocket;
import dev.cascade.linux.socket.UnixStream;
import dev.cascade.os.Errno;
import dev.cascade.os.tcp.IpPort;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.LongSupplier;
import java.util.function.LongUnaryOperator;

/** The calls on sockets, as on a Linux with only Unix sockets, IPv4 and rtnetlink. */
public final class SocketCalls {
  private static final int TYPE = 0xf;
  private static final int TCP = 6;
  private static final int UDP = 17;

  private static final int ADDRESS_BYTES_MAX = 128;

  // Offsets in a msghdr, and the size of an mmsghdr
  private static final int NAME_LENGTH = 8;
  private static final int PARTS = 16;
  private static final int PART_COUNT = 24;
  private static final int RESULT_FLAGS = 48;
  private static final int HEADER_BYTES = 56;
  private static final int ENTRY_BYTES = 64;

  /** MSG_TRUNC. As a flag it asks for the whole length of a datagram. */
  private static final int CUT = 0x20;

  /** MSG_CTRUNC. */
  private static final int CONTROL_CUT = 8;

  private static final int MSG_MORE = 0x8000;

  /** MSG_WAITFORONE. */
  private static final int WAIT_FOR_ONE = 0x10000;

  /** MSG_CMSG_CLOEXEC. */
  private static final int CLOSING = 0x40000000;

  private static final int SEND_FLAGS = Machine.MSG_DONTWAIT | Transfers.NO_SIGNAL | MSG_MORE;

  private static final int RECEIVE_FLAGS =
      Machine.MSG_DONTWAIT | Transfers.NO_SIGNAL | Transfers.PEEK | Transfers.WAIT_ALL | CLOSING;

  private final Machine machine;
  private final Disk disk;
  private final Transfers transfers;
  private final Map<Object, UnixSocket> names = new LinkedHashMap<>();
  private final Set<Integer> routePorts = new TreeSet<>();

  public SocketCalls(Disk disk, Transfers transfers) {
    this.machine = disk.machine;
    this.disk = disk;
    this.transfers = transfers;
  }

  public void register(Calls calls) {
    calls.on(Call.SOCKET, task -> task.process.descriptors.add(open(task), task.intArgument(1)));
    calls.onDone(
        Call.SOCKETPAIR,
        task -> {
          EOPNOTSUPP.failIf(task.intArgument(0) != Socket.UNIX);
          UnixSocket first = (UnixSocket) open(task);
          UnixSocket second = first.pair();
          first.peerIdentity = UnixSocket.Identity.of(task);
          second.peerIdentity = UnixSocket.Identity.of(task);
          DescriptorCalls.addPair(
              task, task.argument(3), List.of(first, second), task.intArgument(1));
        });
    calls.onDone(Call.BIND, task -> socketOf(task).bind(task, addressAt(task, 1)));
    calls.on(Call.CONNECT, task -> socketOf(task).connect(task, addressAt(task, 1)));
    calls.onDone(
        Call.LISTEN,
        task ->
            socketOf(task)
                .listen(
                    task,
                    (int)
                        Math.min(Socket.BACKLOG_MAX, Integer.toUnsignedLong(task.intArgument(1)))));
    calls.on(Call.ACCEPT, task -> accept(task, 0));
    calls.on(Call.ACCEPT4, task -> accept(task, task.intArgument(3)));
    calls.onDone(
        Call.SHUTDOWN,
        task -> {
          int how = task.intArgument(1);
          EINVAL.failIf(how < 0 || how > 2);
          socketOf(task).shutdown(how != 1, how != 0);
        });
    calls.onDone(
        Call.GETSOCKNAME,
        task -> putSized(task, task.argument(1), task.argument(2), socketOf(task).localAddress()));
    calls.onDone(
        Call.GETPEERNAME,
        task -> putSized(task, task.argument(1), task.argument(2), socketOf(task).remoteAddress()));
    calls.onDone(Call.SETSOCKOPT, task -> new SocketOption(task, socketOf(task)).set());
    calls.onDone(Call.GETSOCKOPT, task -> new SocketOption(task, socketOf(task)).get());
    calls.on(
        Call.SENDTO,
        task -> send(task, Buffers.single(task), addressAt(task, 4), task.intArgument(3)));
    calls.on(Call.SENDMSG, task -> sendMessage(task, task.argument(1), task.intArgument(2)));
    calls.on(Call.SENDMMSG, this::sendMessages);
    calls.on(
        Call.RECVFROM,
        task -> {
          Socket socket = socketOf(task);
          return receive(
              task,
              Buffers.single(task),
              task.intArgument(3),
              length -> length,
              () -> putSized(task, task.argument(4), task.argument(5), socket.lastSource()));
        });
    calls.on(
        Call.RECVMSG,
        task -> receiveMessage(task, task.argument(1), task.intArgument(2), length -> length));
    calls.on(Call.RECVMMSG, this::receiveMessages);
  }

  private Socket open(Task task) {
    int family = task.intArgument(0);
    int type = task.intArgument(1) & TYPE;
    int protocol = task.intArgument(2);
    EINVAL.failIf((task.intArgument(1) & ~(TYPE | Description.NEW_FLAGS)) != 0);
    EAFNOSUPPORT.failIf(!List.of(Socket.UNIX, Socket.INTERNET, Socket.NETLINK).contains(family));
    UnsupportedCall.refuseIf(
        type != Socket.DATAGRAM
            && type != (family == Socket.NETLINK ? Socket.RAW : Socket.STREAM)
            && (type != Socket.SEQUENCED || family != Socket.UNIX),
        "a socket of the type " + type);
    EPROTONOSUPPORT.failIf(
        protocol != 0
            && (family != Socket.INTERNET || protocol != (type == Socket.STREAM ? TCP : UDP)));
    task.process.descriptors.requireRoom(1);
    return switch (family) {
      case Socket.INTERNET -> new InternetSocket(machine, type);
      case Socket.NETLINK -> new RouteSocket(machine, type, routePorts);
      default ->
          type == Socket.DATAGRAM
              ? new UnixDatagrams(disk, names)
              : new UnixStream(disk, type, names);
    };
  }

  private static Socket socketOf(Task task) {
    return task.process.descriptors.get(task.intArgument(0), Socket.class, Errno.ENOTSOCK);
  }

  /** Takes the index of a pointer, which its length follows. */
  private static byte[] addressAt(Task task, int index) {
    return address(task, task.argument(index), task.intArgument(index + 1));
  }

  private static byte[] address(Task task, long at, int length) {
    EINVAL.failIf(at != 0 && (length < 0 || length > ADDRESS_BYTES_MAX));
    return task.memory.get(at, at == 0 ? 0 : length);
  }

  /** Stores as much of an address as there is room for, and its whole length. */
  private static void putSized(Task task, long at, long lengthAt, byte[] value) {
    if (at != 0) {
      int room = task.memory.getInt(lengthAt);
      EINVAL.failIf(room < 0);
      task.memory.put(at, Arrays.copyOf(value, Math.min(room, value.length)));
      task.memory.putInt(lengthAt, value.length);
    }
  }

  private long accept(Task task, int flags) {
    EINVAL.failIf((flags & ~Description.NEW_FLAGS) != 0);
    Socket listener = socketOf(task);
    long deadline = machine.deadlineOf(listener, 0, listener.readTimeoutNanos);
    LongSupplier attempt =
        () -> {
          task.process.descriptors.requireRoom(1);
          Socket accepted = listener.accept();
          if (accepted == null) {
            return listener.endsWait(deadline) ? -EINVAL.number : Wait.GOES_ON;
          }
          int number = task.process.descriptors.add(accepted, flags);
          putSized(task, task.argument(1), task.argument(2), accepted.clientAddress());
          return number;
        };
    return machine.awaitDescriptor(task, attempt, deadline, () -> 0);
  }

  private long send(Task task, Buffers buffers, byte[] address, int flags) {
    Socket socket = socketOf(task);
    UnsupportedCall.requireFlags(flags, socket.isStream() ? SEND_FLAGS : SEND_FLAGS & ~MSG_MORE);
    if (socket instanceof InternetSocket tcp && (flags & MSG_MORE) != 0) {
      tcp.hasMore = true;
      try {
        return transfers.write(task, buffers, flags);
      } finally {
        tcp.hasMore = false;
      }
    } else if (socket.isStream() || address.length == 0) {
      return transfers.write(task, buffers, flags);
    }
    byte[] bytes = buffers.gather();
    return machine.awaitDescriptor(
        task,
        () -> socket.sendTo(task, address, bytes),
        machine.deadlineOf(socket, flags, socket.writeTimeoutNanos),
        () -> 0);
  }

  private long sendMessage(Task task, long at, int flags) {
    ByteBuffer header = task.memory.getStruct(at, HEADER_BYTES);
    Socket socket = socketOf(task);
    try {
      new ControlMessages(task, at).attachTo(socket);
      long result =
          send(
              task,
              Buffers.vector(task, header.getLong(PARTS), header.getLong(PART_COUNT)),
              address(task, header.getLong(0), header.getInt(NAME_LENGTH)),
              flags);
      UnsupportedCall.refuseIf(
          result == Wait.GOES_ON && socket instanceof UnixSocket unix && !unix.outgoing.isEmpty(),
          "SCM_RIGHTS in a call that must wait");
      return result;
    } finally {
      if (socket instanceof UnixSocket unix) {
        unix.outgoing = Rights.NONE;
      } else if (socket instanceof InternetSocket udp) {
        udp.outgoingIp = IpPort.ANY;
      }
    }
  }

  /** The resolver of glibc sends its two queries in this way. */
  private long sendMessages(Task task) {
    UnsupportedCall.refuseIf(
        socketOf(task).isStream() || socketOf(task).family == Socket.UNIX,
        "several messages that may have to wait");
    int count = task.intArgument(2);
    for (int i = 0; i < count; i++) {
      long at = task.argument(1) + (long) i * ENTRY_BYTES;
      long sent = sendMessage(task, at, task.intArgument(3));
      if (sent < 0) {
        return i == 0 ? sent : i;
      }
      task.memory.putInt(at + HEADER_BYTES, (int) sent);
    }
    return count;
  }

  /** Takes what turns the length of a datagram into the result. */
  private long receive(
      Task task, Buffers buffers, int flags, LongUnaryOperator result, Runnable report) {
    Socket socket = socketOf(task);
    UnsupportedCall.requireFlags(flags, RECEIVE_FLAGS | (socket.isStream() ? 0 : CUT));
    if (socket.isStream()) {
      return transfers.read(
          task,
          buffers,
          flags,
          () -> {
            UnsupportedCall.refuseIf(
                (flags & Transfers.WAIT_ALL) != 0
                    && buffers.size() > 0
                    && socket instanceof UnixSocket unix
                    && !unix.arrived.isEmpty(),
                "MSG_WAITALL beyond SCM_RIGHTS");
            report.run();
          });
    }
    long deadline = machine.deadlineOf(socket, flags, socket.readTimeoutNanos);
    LongSupplier attempt =
        () -> {
          byte[] bytes = socket.read(task, buffers.size(), (flags & Transfers.PEEK) != 0);
          if (bytes == null && socket.endsWait(deadline)) {
            bytes = socket.readEnd();
          } else if (bytes == null) {
            return Wait.GOES_ON;
          }
          buffers.fill(bytes);
          report.run();
          socket.afterRead();
          return result.applyAsLong((flags & CUT) == 0 ? bytes.length : socket.lastLength);
        };
    return machine.awaitDescriptor(task, attempt, deadline, () -> 0);
  }

  /** It takes one datagram at a time, which a caller that does not wait for all must expect. */
  private long receiveMessages(Task task) {
    Socket socket = socketOf(task);
    int flags = task.intArgument(3);
    boolean waitsForAll =
        task.intArgument(2) != 1
            && (flags & (WAIT_FOR_ONE | Machine.MSG_DONTWAIT)) == 0
            && !socket.has(Description.NON_BLOCKING);
    UnsupportedCall.refuseIf(
        socket.isStream() || waitsForAll || task.intArgument(2) < 1 || task.argument(4) != 0,
        "a wait for several messages");
    long at = task.argument(1);
    return receiveMessage(
        task,
        at,
        flags & ~WAIT_FOR_ONE,
        length -> {
          task.memory.putInt(at + HEADER_BYTES, (int) length);
          return 1;
        });
  }

  private long receiveMessage(Task task, long at, int flags, LongUnaryOperator result) {
    ByteBuffer header = task.memory.getStruct(at, HEADER_BYTES);
    Socket socket = socketOf(task);
    Buffers buffers = Buffers.vector(task, header.getLong(PARTS), header.getLong(PART_COUNT));
    int room = buffers.size();
    ControlMessages control = new ControlMessages(task, at);
    return receive(
        task,
        buffers,
        flags,
        result,
        () -> {
          UnsupportedCall.refuseIf(
              (flags & Transfers.PEEK) != 0
                  && socket instanceof UnixSocket unix
                  && unix.holdsRights(),
              "MSG_PEEK before SCM_RIGHTS");
          putSized(task, header.getLong(0), at + NAME_LENGTH, socket.lastSource());
          control.putLength(0);
          boolean isWhole = control.putArrived(socket, (flags & CLOSING) != 0);
          task.memory.putInt(
              at + RESULT_FLAGS,
              (socket.lastLength > room ? CUT : 0)
                  | (isWhole ? 0 : CONTROL_CUT)
                  | (flags & CLOSING));
        });
  }
}
