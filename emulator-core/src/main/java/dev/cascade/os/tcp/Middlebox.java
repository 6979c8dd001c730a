package dev.cascade.os.tcp;

import dev.cascade.engine.check.ProgramFaults;
import dev.cascade.fault.ProgramFault;
import dev.cascade.os.tcp.Packet.Part;
import dev.cascade.os.tcp.Packet.Rst;
import dev.cascade.os.tcp.Packet.Segment;
import dev.cascade.random.Hash64;

/** Lets faults reset, drop or delay the connection of a socket, as a device on its way can. */
final class Middlebox {
  /** A delayed request outlasts its caller's patience by this, so that a retry overtakes it. */
  private static final long AFTER_GIVING_UP_NANOS = 1_000_000_000;

  /** The time between two looks at whether a delay has ended. */
  private static final long DELAY_POLL_NANOS = 50_000_000;

  /** Whether the socket is the end of a pair at which a model reads and writes. */
  boolean standsForPeer;

  private final Socket socket;
  private final Kernel kernel;

  /** The faults that hold the writes back. */
  private int delays;

  private boolean hasWrittenLast;
  private boolean hasBroken;

  Middlebox(Socket socket, Kernel kernel) {
    this.socket = socket;
    this.kernel = kernel;
  }

  boolean isDelaying() {
    return delays > 0;
  }

  /** Whether a fault has broken the connection, so that a reset follows in this instant. */
  boolean hasBroken() {
    return hasBroken;
  }

  void received(Segment segment) {
    hasWrittenLast &= segment.bytes().isEmpty();
  }

  private boolean mayStrike() {
    return !kernel.faults().isEmpty() && socket.isIntact();
  }

  /** Lets a fault strike at a write. Returns the bytes that have not left before that. */
  String passWrite(String bytes, Socket.Labels labels) {
    hasWrittenLast = true;
    meetOutage();
    int length = bytes.length();
    ProgramFaults.Begun met =
        !mayStrike() || socket.hasSentFin()
            ? null
            : kernel
                .faults()
                .atWrite(
                    ownHost(), otherHost(), isServer(), length, labels.of(length, true).text());
    if (met == null) {
      return bytes;
    }
    ProgramFault.OnConnection fault = (ProgramFault.OnConnection) met.fault();
    if (fault instanceof ProgramFault.Hold) {
      delays++;
      awaitEndOf(met.last().orElseThrow());
      return bytes;
    }
    int cut = 0;
    if (fault.moment() == ProgramFault.Moment.MID_REPLY) {
      cut = 1 + Math.floorMod(Hash64.mix(kernel.nowNanos()), length - 1);
      socket.write(Part.DATA, bytes.substring(0, cut), labels.of(cut, false));
    }
    breakOff(fault instanceof ProgramFault.Drop);
    return bytes.substring(cut);
  }

  /** Whether a fault answers the HTTP request that a client is about to write. */
  boolean answers(Label request) {
    return mayStrike()
        && !socket.hasGotFin()
        && socket.input.isEmpty()
        && !kernel.isDropped(socket.end)
        && kernel.faults().answersRequest(ownHost(), otherHost(), request.text());
  }

  /** Breaks the connection if its server has an outage. */
  void meetOutage() {
    if (mayStrike()
        && (isServer()
            ? kernel.faults().meetsOutage(otherHost(), ownHost())
            : kernel.faults().meetsOutage(ownHost(), otherHost()))) {
      breakOff(false);
    }
  }

  private void awaitEndOf(ProgramFaults.Hit delay) {
    long now = kernel.nowNanos();
    if (socket.error() != null || (isServer() ? socket.hasGotFin() : socket.isClosed())) {
      delay.endBy(now + AFTER_GIVING_UP_NANOS);
    }
    if (now < delay.endNanos()) {
      kernel.after(Math.min(DELAY_POLL_NANOS, delay.endNanos() - now), () -> awaitEndOf(delay));
    } else if (--delays == 0) {
      socket.output.resume();
    }
  }

  void passIfIdle() {
    if (!kernel.faults().isEmpty() && isIdleClient()) {
      ProgramFault.OnConnection fault = kernel.faults().atIdle(ownHost(), otherHost());
      if (fault != null) {
        breakOff(fault instanceof ProgramFault.Drop);
      }
    }
  }

  /** Whether the socket is an open client, and has nothing to send, to read or to wait for. */
  boolean isIdleClient() {
    return !isServer()
        && socket.isConnected()
        && !hasBroken
        && !socket.hasSentFin()
        && !socket.hasGotFin()
        && !hasWrittenLast
        && socket.output.isFlushed()
        && socket.input.isEmpty()
        && !kernel.isDropped(socket.end);
  }

  /** Breaks the connection. What has left still arrives. */
  void breakOff(boolean isSilent) {
    socket.output.push();
    if (isSilent) {
      kernel.drop(socket.end);
      return;
    }
    hasBroken = true;
    kernel.after(
        0,
        () -> {
          socket.emit(new Rst(socket.end.other(), socket.output.sentSegments()));
          socket.fail(Socket.Failure.RESET);
        });
  }

  private boolean isServer() {
    return socket.end.isServer();
  }

  String ownHost() {
    return (standsForPeer ? socket.peer() : kernel.self()).host();
  }

  String otherHost() {
    return (standsForPeer ? kernel.self() : socket.peer()).host();
  }
}
