package dev.cascade.linux.socket;

import static dev.cascade.os.Errno.EINVAL;

import dev.cascade.linux.kernel.Description;
import dev.cascade.linux.kernel.Task;
import dev.cascade.linux.kernel.UnsupportedCall;
import dev.cascade.linux.ptrace.Struct;
import dev.cascade.os.Errno;
import dev.cascade.os.net.Ipv4;
import dev.cascade.os.tcp.IpPort;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/** The control buffer of a msghdr, with SCM_RIGHTS or IP_PKTINFO; see cmsg(3). */
public final class ControlMessages {
  /** The offsets of the buffer and of its length in a msghdr. */
  private static final int BUFFER = 32;

  private static final int LENGTH = 40;

  /** The sizes of a cmsghdr and of an in_pktinfo. */
  private static final int HEADER_BYTES = 16;

  private static final int PACKET_INFO_BYTES = 12;

  /** Levels and types, as a cmsghdr has them in one word. */
  private static final long SCM_RIGHTS = 1 | (1L << 32);

  private static final long IP_PKTINFO = 8L << 32;

  /** Linux's SCM_MAX_FD, and the least optmem_max of its releases. */
  private static final int RIGHTS_MAX = 253;

  private static final int BUFFER_BYTES_MAX = 20_480;

  private final Task task;
  private final long headerAt;
  private final long at;
  private final long length;

  public ControlMessages(Task task, long headerAt) {
    this.task = task;
    this.headerAt = headerAt;
    this.at = task.memory.getLong(headerAt + BUFFER);
    this.length = task.memory.getLong(headerAt + LENGTH);
  }

  /** The data of the messages that are to be sent, which must be of one kind. */
  private List<ByteBuffer> given(long kind) {
    UnsupportedCall.refuseIf(length < 0 || length > BUFFER_BYTES_MAX, "a long control message");
    byte[] all = task.memory.get(at, (int) length);
    List<ByteBuffer> found = new ArrayList<>();
    for (int start = 0; start + HEADER_BYTES <= length; ) {
      long size = Struct.of(all).getLong(start);
      EINVAL.failIf(size < HEADER_BYTES || size > length - start);
      UnsupportedCall.refuseIf(
          Struct.of(all).getLong(start + Long.BYTES) != kind, "this control message");
      found.add(Struct.of(Arrays.copyOfRange(all, start + HEADER_BYTES, start + (int) size)));
      start += aligned((int) size);
    }
    return found;
  }

  private static int aligned(int size) {
    return (size + Long.BYTES - 1) & -Long.BYTES;
  }

  /** Gives a socket what its next write must carry. */
  public void attachTo(Socket socket) {
    if (socket instanceof UnixSocket unix) {
      List<Description> all = new ArrayList<>();
      for (ByteBuffer numbers : given(SCM_RIGHTS)) {
        EINVAL.failIf(all.size() + numbers.limit() / Integer.BYTES > RIGHTS_MAX);
        while (numbers.remaining() >= Integer.BYTES) {
          all.add(task.process.descriptors.getAny(numbers.getInt()));
        }
      }
      unix.outgoing = new Rights(all);
    } else if (socket instanceof InternetSocket udp && !udp.isStream()) {
      for (ByteBuffer info : given(IP_PKTINFO)) {
        EINVAL.failIf(info.limit() != PACKET_INFO_BYTES);
        UnsupportedCall.refuseIf(info.getInt(0) != 0, "IP_PKTINFO to choose an interface");
        udp.outgoingIp = Integer.reverseBytes(info.getInt(Integer.BYTES));
      }
    } else {
      UnsupportedCall.refuseIf(length != 0, "a control message");
    }
  }

  /** Stores what has come with a socket's last read. Returns false if some of it is lost. */
  public boolean putArrived(Socket socket, boolean closesOnExec) {
    if (socket instanceof UnixSocket unix && !unix.arrived.isEmpty()) {
      return putRights(unix.arrived, closesOnExec);
    } else if (socket instanceof InternetSocket udp
        && !udp.isStream()
        && udp.ownOptions.getOrDefault(SocketOption.PACKET_INFO, 0) != 0) {
      return put(IP_PKTINFO, packetInfo(udp, udp.lastTarget));
    }
    return true;
  }

  private static byte[] packetInfo(InternetSocket udp, IpPort target) {
    int own = udp.machine.host.ip();
    boolean isLoopback = Ipv4.isLoopback(target.ip());
    return ByteBuffer.allocate(PACKET_INFO_BYTES)
        .putInt(Integer.reverseBytes(isLoopback ? 1 : 2))
        .putInt(isLoopback ? target.ip() : own)
        .putInt(target.ip())
        .array();
  }

  private boolean putRights(Rights rights, boolean closesOnExec) {
    ByteBuffer numbers = Struct.ofSize(rights.all().size() * Integer.BYTES);
    try {
      for (Description one : rights.all()) {
        if (at != 0 && HEADER_BYTES + numbers.position() + Integer.BYTES <= length) {
          numbers.putInt(task.process.descriptors.addFrom(0, one, closesOnExec));
        }
      }
    } catch (Errno.Failure tooMany) {
      // the receiver gets those for which it has numbers
    }
    return numbers.position() > 0
        && put(SCM_RIGHTS, Arrays.copyOf(Struct.bytesOf(numbers), numbers.position()))
        && !numbers.hasRemaining();
  }

  private boolean put(long kind, byte[] data) {
    int whole = HEADER_BYTES + data.length;
    int size = (int) Math.min(whole, length);
    if (at == 0 || size < HEADER_BYTES) {
      return false;
    }
    ByteBuffer message = Struct.ofSize(whole).putLong(size).putLong(kind).put(data);
    task.memory.put(at, Arrays.copyOf(Struct.bytesOf(message), size));
    putLength(Math.min(length, aligned(whole)));
    return size == whole;
  }

  public void putLength(long used) {
    task.memory.put(headerAt + LENGTH, Struct.ofLongs(used));
  }
}
