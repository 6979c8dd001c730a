package dev.cascade.models.pekko.tcp;

import dev.cascade.engine.TcpTimers;
import dev.cascade.jvm.os.Timers;
import dev.cascade.models.pekko.tcp.Packet.Ack;
import dev.cascade.models.pekko.tcp.Packet.End;
import dev.cascade.models.pekko.tcp.Packet.Part;
import dev.cascade.models.pekko.tcp.Packet.Rst;
import dev.cascade.models.pekko.tcp.Packet.Segment;
import dev.cascade.node.Address;
import java.nio.charset.StandardCharsets;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.apache.pekko.util.ByteString;
import org.jspecify.annotations.Nullable;

/** The kernel's state of one end of a connection. */
final class Socket {
  /** Bytes in each buffer: the maximum of tcp_wmem in Linux 6.12. */
  private static final int BUFFER_BYTES = 4 << 20;

  /** Segments without an acknowledgement; a guess at the congestion window on a LAN. */
  private static final int WINDOW = 256;

  private final Kernel kernel;
  private final End end;
  private final Address peer;
  private final Deque<Segment> unsent = new ArrayDeque<>();
  private final Deque<Segment> inFlight = new ArrayDeque<>();
  private final Map<Long, Segment> early = new TreeMap<>();
  private Runnable onChange = () -> {};
  private Timers.@Nullable Timer retransmission;
  private ByteString unread = ByteString.emptyByteString();
  private long written;
  private long expected;
  private long unconfirmedBytes;
  private long armedNanos;
  private long roundTripNanos;
  private int resent;
  private boolean isConnected;
  private boolean hasSentFin;
  private boolean hasGotFin;
  private boolean isClosed;
  private boolean isPeerFull;
  private @Nullable String error;

  Socket(Kernel kernel, End end, Address peer) {
    this.kernel = kernel;
    this.end = end;
    this.peer = peer;
    this.isConnected = end.isServer();
  }

  /** Sets what to call, outside the JVM's turns, when the application has something to learn. */
  void onChange(Runnable listener) {
    onChange = listener;
  }

  void write(Part part, String bytes, FrameLabel label) {
    if (error == null && !hasSentFin) {
      hasSentFin = part == Part.FIN;
      unconfirmedBytes += bytes.length();
      unsent.add(new Segment(end.other(), kernel.self(), written++, part, bytes, label));
      transmit();
    }
  }

  /** After a timeout the window is one segment, so new data waits for the next retransmission. */
  private void transmit() {
    while (!unsent.isEmpty() && inFlight.size() < WINDOW && resent < 2) {
      inFlight.add(unsent.element());
      kernel.send(peer, unsent.remove());
    }
    if (retransmission == null && !inFlight.isEmpty()) {
      armedNanos = kernel.nowNanos();
      retransmission =
          kernel.afterJiffies(TcpTimers.dataWaitNanos(resent, roundTripNanos), this::retransmit);
    }
  }

  private void retransmit() {
    retransmission = null;
    if (++resent > (isClosed ? TcpTimers.ORPHAN_RESENDS : TcpTimers.RESENDS)) {
      fail("Connection timed out");
    } else {
      kernel.send(peer, inFlight.element());
      transmit();
    }
  }

  void confirmed(long next, boolean isFull) {
    boolean hasRoomAgain = isPeerFull && !isFull;
    isPeerFull = isFull;
    if (isFull) {
      resent = Math.min(resent, TcpTimers.RESENDS - 1); // answered probes never time out
    }
    if (inFlight.isEmpty() || (inFlight.element().number() >= next && !hasRoomAgain)) {
      return;
    }
    boolean wasFull = isFull();
    while (!inFlight.isEmpty() && inFlight.element().number() < next) {
      unconfirmedBytes -= inFlight.remove().bytes().length();
    }
    if (resent == 0 && !hasRoomAgain) {
      // A longer sample has waited through a pause.
      roundTripNanos =
          Math.min(kernel.nowNanos() - armedNanos, TcpTimers.dataWaitNanos(0, roundTripNanos));
    } else {
      inFlight.forEach(lost -> kernel.send(peer, lost));
    }
    resent = 0;
    disarm();
    transmit();
    forgetIfDone();
    if (wasFull && !isFull()) {
      onChange.run();
    }
  }

  void arrived(Segment segment) {
    if (isClosed && segment.part() != Part.FIN && segment.number() >= expected) {
      abort();
      return;
    }
    long before = expected;
    if (segment.number() >= expected && unread.size() < BUFFER_BYTES) {
      early.put(segment.number(), segment);
    }
    for (Segment next = early.remove(expected); next != null; next = early.remove(expected)) {
      expected++;
      isConnected = true;
      hasGotFin = next.part() == Part.FIN;
      unread = unread.concat(ByteString.fromString(next.bytes(), StandardCharsets.ISO_8859_1));
    }
    kernel.send(peer, new Ack(end.other(), expected, unread.size() >= BUFFER_BYTES));
    forgetIfDone();
    if (expected > before) {
      onChange.run();
    }
  }

  ByteString read() {
    ByteString all = unread;
    unread = ByteString.emptyByteString();
    if (all.size() >= BUFFER_BYTES) {
      kernel.send(peer, new Ack(end.other(), expected, false));
    }
    return all;
  }

  void shutdownOutput() {
    write(Part.FIN, "", FrameLabel.NONE);
  }

  /** The application lets go; the kernel still delivers what it has written. */
  void close() {
    isClosed = true;
    onChange = () -> {};
    if (isConnected) {
      shutdownOutput();
      forgetIfDone();
    } else {
      fail("Socket closed");
    }
  }

  void abort() {
    onChange = () -> {};
    kernel.send(peer, new Rst(end.other()));
    fail("Socket closed");
  }

  void fail(String reason) {
    if (error == null) {
      error = reason;
      disarm();
      kernel.forget(
          end,
          (int)
              Stream.concat(inFlight.stream(), unsent.stream())
                  .filter(one -> one.part() == Part.DATA)
                  .count());
      onChange.run();
    }
  }

  private void forgetIfDone() {
    if (hasSentFin && hasGotFin && inFlight.isEmpty()) {
      kernel.forget(end, 0);
    }
  }

  private void disarm() {
    if (retransmission != null) {
      retransmission.cancel();
      retransmission = null;
    }
  }

  boolean isFull() {
    return unconfirmedBytes >= BUFFER_BYTES;
  }

  boolean isConnected() {
    return isConnected;
  }

  boolean hasWritten() {
    return written > 0;
  }

  boolean hasUnread() {
    return unread.nonEmpty();
  }

  boolean hasGotFin() {
    return hasGotFin;
  }

  @Nullable String error() {
    return error;
  }

  Address peer() {
    return peer;
  }
}
