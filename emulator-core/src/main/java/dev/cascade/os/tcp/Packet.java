package dev.cascade.os.tcp;

import com.fasterxml.jackson.annotation.JsonIgnore;
import com.fasterxml.jackson.annotation.JsonInclude;
import dev.cascade.engine.ConnectionEnd;
import dev.cascade.engine.DecodedBytes;
import dev.cascade.engine.ProgramDatagram;
import dev.cascade.engine.check.Meaning;
import dev.cascade.engine.check.TurnEffect;
import dev.cascade.node.Address;
import dev.cascade.node.Caption;
import dev.cascade.node.ReplyTo;
import dev.cascade.node.WireMessage;
import dev.cascade.node.WireRequest;
import dev.cascade.random.Hash64;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** A packet between two kernels. A connection is named by the request that opened it. */
public sealed interface Packet extends WireMessage {
  /** Bytes of the headers of Ethernet, IPv4 and TCP with time stamps. */
  int HEADER_BYTES = 66;

  @Override
  default Caption caption() {
    return Caption.HIDDEN;
  }

  /** Opens a connection. It stays unanswered, so that the server's death resets it. */
  record Syn(ReplyTo replyTo, IpPort from, IpPort to) implements Packet, WireRequest {}

  /** Answers the {@link Syn} when the server forgets the connection. */
  record Forgotten() implements Packet, ConnectionEnd {}

  /** One of the two ends of a connection. */
  record End(ReplyTo connection, boolean isServer) {
    /** Whether one kernel has opened both ends; no request has a negative number. */
    boolean isPaired() {
      return connection.connection() < 0;
    }

    End other() {
      return new End(connection, !isServer);
    }
  }

  /** A packet for one end of a connection. */
  sealed interface Connected extends Packet {
    End to();
  }

  /** The parts of a stream. */
  enum Part {
    ACCEPT,
    DATA,
    /** Data whose rest leaves a little later. */
    PIECE,
    FIN,
    /** A keepalive probe, which only asks for an {@link Ack}. */
    PROBE
  }

  /**
   * A numbered part of one direction.
   *
   * @param bytes one character for each byte
   * @param usesNagle whether its sender would notice an acknowledgement that waits for a read
   */
  record Segment(
      End to,
      Address from,
      long number,
      Part part,
      String bytes,
      Label frame,
      @JsonInclude(JsonInclude.Include.NON_DEFAULT) boolean hidesPaths,
      @JsonInclude(JsonInclude.Include.NON_DEFAULT) boolean usesNagle)
      implements Connected, DecodedBytes {
    private static final Pattern REQUEST_LINE = Pattern.compile("[A-Z]++ /[^?\\s]*+");

    @Override
    public @Nullable String route() {
      if (!to.isServer() || bytes.isEmpty()) {
        return null;
      }
      Matcher line = REQUEST_LINE.matcher(bytes);
      return line.lookingAt() ? line.group() : "";
    }

    @Override
    public @Nullable String cue() {
      return frame.cue();
    }

    @Override
    @JsonIgnore
    public boolean isFromServer() {
      return !to.isServer();
    }

    @Override
    public Slice slice() {
      return new Slice(to, number, bytes, part == Part.PIECE || frame.isUnfinished());
    }

    @Override
    public TurnEffect.Stream stream(Meaning meaning) {
      TurnEffect.Naming decoded =
          frame.role() == Caption.Role.DRAWN
              ? TurnEffect.Naming.MESSAGE
              : TurnEffect.Naming.ROUTINE;
      return new TurnEffect.Stream(
          to,
          to.connection(),
          isFromServer(),
          bytes,
          frame.isDecoded() ? decoded : TurnEffect.Naming.NONE,
          frame.isUnfinished(),
          meaning);
    }

    @Override
    public int sizeBytes() {
      return HEADER_BYTES + bytes.length();
    }

    @Override
    public long bytesHash() {
      return Hash64.of(bytes);
    }

    @Override
    public String subject() {
      return frame.type();
    }

    @Override
    public Caption caption() {
      return bytes.isEmpty() && frame.type().isEmpty()
          ? Caption.HIDDEN
          : frame.caption(List.of(to, number));
    }
  }

  /**
   * Confirms all segments before a number, and says whether the receiver has room for more.
   *
   * @param limit the receive window's end, in bytes from the stream's start
   * @param isDelayed whether Linux would send it later; see {@link DelayedAck}
   */
  record Ack(
      End to,
      long next,
      boolean isFull,
      long limit,
      @JsonInclude(JsonInclude.Include.NON_DEFAULT) boolean isDelayed)
      implements Connected {}

  /** Says that the other end is gone, after it has sent the segments before a number. */
  record Rst(End to, long next) implements Connected {}

  /**
   * A datagram of UDP, with one character for each byte.
   *
   * @param isLoopbackMulticast whether it goes to a group on the interface lo
   */
  record Datagram(
      Address sender,
      IpPort from,
      IpPort to,
      boolean isLoopbackMulticast,
      String bytes,
      Label label)
      implements Packet, ProgramDatagram {
    /** 127.0.0.53 and 127.0.0.11, the addresses of systemd-resolved and of Docker's name server. */
    public static final List<IpPort> NAME_SERVERS =
        List.of(new IpPort(0x7f000035, 53), new IpPort(0x7f00000b, 53));

    /** Bytes of the headers of Ethernet, IPv4 and UDP. */
    private static final int UDP_HEADER_BYTES = 42;

    @Override
    public boolean looksUpName() {
      return NAME_SERVERS.contains(to) || NAME_SERVERS.contains(from);
    }

    @Override
    public int sizeBytes() {
      return UDP_HEADER_BYTES + bytes.length();
    }

    @Override
    public long bytesHash() {
      return Hash64.of(bytes);
    }

    @Override
    public String subject() {
      return label.type();
    }

    @Override
    public Caption caption() {
      return label.caption(null);
    }
  }

  /** ICMP's answer to a datagram for a closed port. */
  record Unreachable(IpPort closed, IpPort to) implements Packet {}
}
