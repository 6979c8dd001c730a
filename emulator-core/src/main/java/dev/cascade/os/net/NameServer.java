package dev.cascade.os.net;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import dev.cascade.fault.ProgramFault;
import dev.cascade.fault.ProgramFault.Answer;
import dev.cascade.node.Caption;
import dev.cascade.os.tcp.IpPort;
import dev.cascade.os.tcp.Label;
import dev.cascade.os.tcp.Packet;
import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Optional;
import java.util.StringJoiner;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Answers DNS queries (RFC 1035, section 4) for libraries that have their own resolver. */
final class NameServer {
  static final List<IpPort> ADDRESSES = Packet.Datagram.NAME_SERVERS;

  static final Label QUERY = Label.decoded("DNS query", "DNS query", Caption.Role.FOLDED);
  private static final Label ANSWER =
      Label.decoded("DNS answer", "DNS answer", Caption.Role.FOLDED);

  /** As long as the JDK keeps an address by default. */
  private static final int TTL_SECONDS = 30;

  /** That of a cluster's endpoint in Amazon Aurora, by its handbook for administrators. */
  private static final int MOVING_TTL_SECONDS = 5;

  /** The size that RFC 6891 suggests. It also holds without EDNS, as no client can turn to TCP. */
  private static final int REPLY_BYTES_MAX = 4096;

  /** The queries that a slow server keeps; a guess, as dnsmasq has 150. */
  private static final int DELAYED_MAX = 1000;

  private static final int HEADER_BYTES = 12;
  private static final int RECORD_HEADER_BYTES = 12;
  private static final int LABEL_BYTES_MAX = 63;
  private static final int NAME_BYTES_MAX = 255;
  private static final int POINTER_TO_QUESTION = 0xc000 | HEADER_BYTES;

  // Flags
  private static final int RESPONSE = 0x8000;
  private static final int OPCODE = 0x7800;
  private static final int AUTHORITATIVE = 0x400;
  private static final int TRUNCATED = 0x200;
  private static final int RECURSION_DESIRED = 0x100;
  private static final int RECURSION_AVAILABLE = 0x80;
  private static final int SERVER_FAILURE = 2;
  private static final int NO_SUCH_NAME = 3;

  // Types, and the only class
  private static final int A = 1;
  private static final int PTR = 12;
  private static final int ANY = 255;
  private static final int INTERNET = 1;

  private static final Pattern REVERSE =
      Pattern.compile("(?i)" + "(25[0-5]|2[0-4]\\d|1?\\d?\\d)\\.".repeat(4) + "in-addr\\.arpa");

  private record Query(int id, int flags, String name, int type, ByteBuffer question) {}

  private NameServer() {}

  static void answer(HostNetwork host, Packet.Datagram datagram) {
    Query query = parse(ByteBuffer.wrap(datagram.bytes().getBytes(ISO_8859_1)));
    if (query == null) {
      host.env().dropped(datagram, "no-dns-query");
      return;
    }
    Optional<Integer> reverse = addressIn(query.name);
    ProgramFault.Dns fault =
        reverse.isPresent()
            ? host.names().faultAt(reverse.get())
            : host.names().faultAt(query.name);
    Answer answer = fault == null ? Answer.RIGHT : fault.answer();
    if (fault == null || fault.latency().isZero()) {
      answer(host, datagram, query, answer);
    } else if (host.delayedAnswers == DELAYED_MAX) {
      host.env().dropped(datagram, "name-server-full");
    } else {
      host.delayedAnswers++;
      host.tcp.after(
          fault.latency().toNanos(),
          () -> {
            host.delayedAnswers--;
            answer(host, datagram, query, answer);
          });
    }
  }

  private static void answer(
      HostNetwork host, Packet.Datagram datagram, Query query, Answer answer) {
    Optional<Integer> reverse = addressIn(query.name);
    List<byte[]> records =
        answer != Answer.RIGHT
            ? List.of()
            : reverse.isPresent()
                ? host.names().nameAt(reverse.get()).map(NameServer::encode).stream().toList()
                : host.names().addressesOf(query.name).stream()
                    .map(ip -> ByteBuffer.allocate(Integer.BYTES).putInt(ip).array())
                    .toList();
    if (answer == Answer.RIGHT && reverse.isEmpty()) {
      for (UdpSocket asker : host.namespace().udpPorts.at(datagram.from(), any -> true)) {
        host.names().noteLookUp(query.name, !records.isEmpty(), asker.process.problems());
      }
    }
    Label label =
        records.isEmpty()
            ? Label.decoded(
                "DNS failed",
                (answer == Answer.FAILURE ? "DNS failed: no answer for " : "DNS failed: no host ")
                    + query.name,
                Caption.Role.DRAWN)
            : ANSWER;
    int ttlSeconds = host.names().moves(query.name) ? MOVING_TTL_SECONDS : TTL_SECONDS;
    String reply = reply(query, reverse.isPresent() ? PTR : A, records, ttlSeconds, answer);
    host.env()
        .send(
            datagram.sender(),
            new Packet.Datagram(
                host.env().self(), datagram.to(), datagram.from(), false, reply, label));
  }

  /** Returns null unless it is a standard query with one question. */
  private static @Nullable Query parse(ByteBuffer in) {
    try {
      int id = in.getChar();
      int flags = in.getChar();
      if ((flags & (RESPONSE | OPCODE)) != 0 || in.getChar() != 1 || in.limit() < HEADER_BYTES) {
        return null;
      }
      in.position(HEADER_BYTES);
      StringJoiner name = new StringJoiner(".");
      for (int length = in.get(); length != 0; length = in.get()) {
        if (length < 0 || length > LABEL_BYTES_MAX || name.length() + length > NAME_BYTES_MAX) {
          return null;
        }
        byte[] label = new byte[length];
        in.get(label);
        name.add(new String(label, ISO_8859_1));
      }
      int type = in.getChar();
      return in.getChar() == INTERNET
          ? new Query(id, flags, name.toString(), type, in.flip().position(HEADER_BYTES))
          : null;
    } catch (BufferUnderflowException cutOff) {
      return null;
    }
  }

  private static Optional<Integer> addressIn(String name) {
    Matcher parts = REVERSE.matcher(name);
    if (!parts.matches()) {
      return Optional.empty();
    }
    int ip = 0;
    for (int part = Integer.BYTES; part > 0; part--) {
      ip = (ip << Byte.SIZE) | Integer.parseInt(parts.group(part));
    }
    return Optional.of(ip);
  }

  private static byte[] encode(String name) {
    StringBuilder labels = new StringBuilder();
    for (String label : (name + ".").split("\\.", -1)) {
      labels.append((char) label.length()).append(label);
    }
    return labels.toString().getBytes(ISO_8859_1);
  }

  /** A known name without a record of the wanted type, such as AAAA, gets an empty answer. */
  private static String reply(
      Query query, int type, List<byte[]> records, int ttlSeconds, Answer answer) {
    int flags = RESPONSE | AUTHORITATIVE | RECURSION_AVAILABLE | (query.flags & RECURSION_DESIRED);
    flags |= answer == Answer.FAILURE ? SERVER_FAILURE : records.isEmpty() ? NO_SUCH_NAME : 0;
    ByteBuffer out =
        ByteBuffer.allocate(REPLY_BYTES_MAX).position(HEADER_BYTES).put(query.question);
    int count = 0;
    for (byte[] data : query.type == type || query.type == ANY ? records : List.<byte[]>of()) {
      if (out.remaining() < RECORD_HEADER_BYTES + data.length) {
        flags |= TRUNCATED;
        break;
      }
      putShorts(out, POINTER_TO_QUESTION, type, INTERNET);
      out.putInt(ttlSeconds).putShort((short) data.length).put(data);
      count++;
    }
    putShorts(out.flip(), query.id, flags, 1, count);
    return new String(out.array(), 0, out.limit(), ISO_8859_1);
  }

  private static void putShorts(ByteBuffer out, int... values) {
    for (int value : values) {
      out.putShort((short) value);
    }
  }
}
