package dev.cascade.os.tcp;

import dev.cascade.engine.TcpTimers;
import dev.cascade.engine.dump.ConnectionState;
import dev.cascade.os.Timers;
import dev.cascade.os.tcp.Packet.Ack;
import dev.cascade.os.tcp.Packet.Part;
import dev.cascade.os.tcp.Packet.Segment;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The send buffer of a socket. It decides when segments leave, and repeats lost ones. */
public final class Sender {
  /** Segments without an acknowledgement; a guess at the congestion window on a LAN. */
  private static final int WINDOW = 256;

  /** The packets that leave before the first acknowledgement (RFC 6928). */
  private static final int FIRST_WINDOW = 10;

  /** The wait after a piece; a guess, longer than a reader needs to wake up. */
  private static final long PIECE_NANOS = 100_000;

  /** The first bytes of a TLS client (RFC 8446, 5.1). */
  private static final String TLS_HELLO = "\026\003";

  final Deque<Segment> unsent = new ArrayDeque<>();
  final Deque<Segment> inFlight = new ArrayDeque<>();
  final Nagle nagle = new Nagle();

  private final Socket socket;
  private final Kernel kernel;
  private Timers.@Nullable Timer retransmission;
  private Timers.@Nullable Timer nextPiece;
  private Timers.@Nullable Timer release;

  /** The number of its next segment. */
  private long written;

  /** The segments before this number do not wait for further bytes. */
  private long pushed;

  private int bufferBytes = Socket.BUFFER_BYTES;
  private long unsentBytesMax = Long.MAX_VALUE;
  private boolean hasWindow;
  private long peerLimit = Long.MAX_VALUE;
  private boolean isPeerFull;
  private long writtenBytes;
  private long sentBytes;
  private long unconfirmedBytes;
  private long armedNanos;
  private long roundTripNanos;
  private long userTimeoutNanos;

  /** When it has begun to repeat a segment or to probe a window, for the user timeout; else -1. */
  private long stalledNanos = -1;

  private int resent;
  private boolean hasFin;
  private boolean hidesPaths;

  Sender(Socket socket, Kernel kernel) {
    this.socket = socket;
    this.kernel = kernel;
  }

  void setBuffer(int bytes) {
    peerLimit = hasWindow ? peerLimit : 0;
    hasWindow = true;
    bufferBytes = bytes;
  }

  /** Lets small writes wait for an acknowledgement (no TCP_NODELAY), or for more (TCP_CORK). */
  public void joinWrites(boolean usesNagle, boolean isCorked) {
    nagle.isOn = usesNagle;
    nagle.isCorked = isCorked;
    resume();
  }

  /** Takes no further packet while this many bytes have yet to leave (TCP_NOTSENT_LOWAT). */
  public void limitUnsent(long bytes) {
    unsentBytesMax = bytes;
  }

  /** Replaces the limits on retransmissions and probes by a time (TCP_USER_TIMEOUT); 0 for none. */
  public void setUserTimeout(long nanos) {
    userTimeoutNanos = nanos;
  }

  long userTimeoutNanos() {
    return userTimeoutNanos;
  }

  /** Returns the segment that a write would send. */
  public Segment segment(Part part, String bytes, Label label) {
    return segment(written, part, bytes, label);
  }

  Segment segment(long number, Part part, String bytes, Label label) {
    return new Segment(
        socket.end.other(),
        kernel.self(),
        number,
        part,
        bytes,
        label,
        hidesPaths,
        nagle.isOn && part != Part.PROBE);
  }

  void write(Part part, String bytes, Label label) {
    if (socket.isIntact() && !hasFin) {
      hasFin = part == Part.FIN;
      hidesPaths |=
          (written == 0 && bytes.startsWith(TLS_HELLO)) || bytes.startsWith(Pieces.HTTP2_PREFACE);
      if (unsent.isEmpty()) {
        nagle.queued(kernel.nowNanos());
      }
      queue(segment(written++, part, bytes, label), bytes.length());
    }
  }

  /** Adds bytes to a small segment that has yet to leave; false if there is none. */
  boolean append(String bytes, Label label) {
    Segment last = unsent.peekLast();
    if (last == null
        || socket.middlebox.hasBroken()
        || last.part() != Part.DATA
        || last.bytes().length() + bytes.length() > Socket.MSS_BYTES) {
      return false;
    }
    unsent.removeLast();
    queue(
        segment(last.number(), Part.DATA, last.bytes() + bytes, last.frame().followedBy(label)),
        bytes.length());
    return true;
  }

  private void queue(Segment segment, int newBytes) {
    unconfirmedBytes += newBytes;
    writtenBytes += newBytes;
    unsent.add(segment);
    transmit();
  }

  /** Sends what waits only for further bytes. */
  void push() {
    pushed = written;
    transmit();
  }

  /** Sends what waits only for the pause after a piece. */
  void sendPieces() {
    while (nextPiece != null && maySend()) {
      sendNext();
    }
  }

  private void transmit() {
    if (socket.error() != null) {
      return;
    }
    while (nextPiece == null && maySend()) {
      if (sendNext().part() == Part.PIECE) {
        nextPiece =
            kernel.after(
                PIECE_NANOS,
                () -> {
                  nextPiece = null;
                  resume();
                });
      }
    }
    Kernel.cancel(release);
    release =
        awaitsBytes() && nagle.releaseNanos() != Long.MAX_VALUE
            ? kernel.after(nagle.releaseNanos() - kernel.nowNanos(), this::resume)
            : null;
    if (retransmission == null && !inFlight.isEmpty()) {
      armedNanos = kernel.nowNanos();
      retransmission =
          kernel.afterJiffies(Math.min(timeoutNanos(), userTimeLeftNanos()), this::retransmit);
    }
  }

  /** Transmits after a wait, which may make room. */
  void resume() {
    boolean wasFull = isFull();
    if (!unsent.isEmpty()) {
      transmit();
    }
    if (wasFull && !isFull()) {
      socket.changed(Socket.Change.ROOM);
    }
  }

  /** One segment beyond a closed window probes it. */
  private boolean maySend() {
    return !unsent.isEmpty()
        && !awaitsBytes()
        && !isHeld()
        && (windowBytes() > 0 || inFlight.isEmpty());
  }

  /** A timeout leaves a window of one segment, so new data waits for the next retransmission. */
  private boolean isHeld() {
    return socket.middlebox.isDelaying() || inFlight.size() >= WINDOW || resent >= 2;
  }

  /** The free part of the peer's receive window. */
  private long windowBytes() {
    return Math.max(0, Math.max(peerLimit, FIRST_WINDOW * Socket.MSS_BYTES) - sentBytes);
  }

  /** Whether its unsent bytes wait for further ones. */
  private boolean awaitsBytes() {
    return !unsent.isEmpty()
        && unsent.element().number() >= pushed
        && !hasFin
        && writtenBytes - sentBytes < socket.mssBytes()
        && kernel.nowNanos() < nagle.releaseNanos();
  }

  private Segment sendNext() {
    Segment next = unsent.remove();
    pushed = next.number() < pushed ? pushed : written;
    inFlight.add(next);
    sentBytes += next.bytes().length();
    socket.statistics.sent(next, kernel.nowNanos());
    if (!next.bytes().isEmpty()) {
      socket.input.delayedAck.sentData(kernel.nowNanos());
    }
    if (next.part() == Part.DATA
        && next.bytes().length() < socket.mssBytes()
        && !socket.loopback.acknowledgesAtOnce()) {
      nagle.sentSmall(next.number());
    }
    socket.emit(next);
    return next;
  }

  private void retransmit() {
    retransmission = null;
    resent++;
    socket.statistics.repeated(isPeerFull);
    if (stalledNanos < 0 && (resent > 1 || isPeerFull)) { // the tail loss probe does not count
      stalledNanos = kernel.nowNanos();
    }
    if (userTimeoutNanos > 0
        ? userTimeLeftNanos() == 0
        : resent > (socket.isClosed() ? TcpTimers.ORPHAN_RESENDS : TcpTimers.RESENDS)) {
      socket.fail(Socket.Failure.TIMED_OUT);
    } else {
      socket.emit(inFlight.element());
      transmit();
    }
  }

  /** The wait for its next retransmission. */
  long timeoutNanos() {
    return TcpTimers.dataWaitNanos(Math.min(resent, TcpTimers.RESENDS), roundTripNanos);
  }

  /** The same without a backoff. */
  long firstTimeoutNanos() {
    return TcpTimers.dataWaitNanos(0, roundTripNanos);
  }

  /** As tcp_clamp_rto_to_user_timeout in Linux's net/ipv4/tcp_timer.c. */
  private long userTimeLeftNanos() {
    return userTimeoutNanos == 0 || stalledNanos < 0
        ? Long.MAX_VALUE
        : Math.max(0, stalledNanos + userTimeoutNanos - kernel.nowNanos());
  }

  /** Returns whether the acknowledgement confirms a segment, or opens the window for one. */
  boolean confirmed(Ack ack) {
    peerLimit = Math.max(peerLimit, ack.limit());
    boolean hasRoomAgain = isPeerFull && !ack.isFull();
    isPeerFull = ack.isFull();
    if (isPeerFull) {
      resent = Math.min(resent, TcpTimers.RESENDS - 1); // answered probes never time out
    }
    nagle.confirmed(ack, kernel.nowNanos());
    if (inFlight.isEmpty() || (inFlight.element().number() >= ack.next() && !hasRoomAgain)) {
      resume();
      return false;
    }
    while (!inFlight.isEmpty() && inFlight.element().number() < ack.next()) {
      unconfirmedBytes -= inFlight.remove().bytes().length();
    }
    if (resent == 0 && !hasRoomAgain) {
      // A longer sample has waited through a pause.
      roundTripNanos = Math.min(kernel.nowNanos() - armedNanos, firstTimeoutNanos());
    } else {
      inFlight.forEach(socket::emit);
    }
    resent = 0;
    stalledNanos = -1;
    disarm();
    transmit();
    return true;
  }

  /** Ends its timers, and returns the number of messages that the peer has not confirmed. */
  int giveUp() {
    disarm();
    Kernel.cancel(nextPiece);
    nextPiece = null;
    Kernel.cancel(release);
    return Stream.concat(inFlight.stream(), unsent.stream())
        .mapToInt(one -> one.frame().ends())
        .sum();
  }

  private void disarm() {
    Kernel.cancel(retransmission);
    retransmission = null;
  }

  /** The free part of its buffer. Above the limit on unsent bytes, only a packet is filled. */
  public int roomBytes() {
    long free = Math.max(0, bufferBytes - unconfirmedBytes);
    long belowLimit = Math.min(free, unsentBytesMax - waitingBytes());
    if (belowLimit <= 0) {
      return 0;
    }
    long leaving = isHeld() ? 0 : Math.min(free, windowBytes());
    int mssBytes = socket.mssBytes();
    return (int) Math.min(free, leaving + Math.ceilDiv(belowLimit, mssBytes) * mssBytes);
  }

  /** Linux reports room only below half the limit on unsent bytes. */
  boolean isFull() {
    return unconfirmedBytes >= bufferBytes || 2 * waitingBytes() >= unsentBytesMax;
  }

  /** The unsent bytes, and those that only probe a closed window. */
  private long waitingBytes() {
    return isPeerFull ? unconfirmedBytes : writtenBytes - sentBytes;
  }

  /** Those that are under way, and the unsent ones. */
  public long unconfirmedBytes() {
    return unconfirmedBytes;
  }

  long confirmedBytes() {
    return writtenBytes - unconfirmedBytes;
  }

  /** Whether the peer has confirmed everything. */
  public boolean isFlushed() {
    return inFlight.isEmpty() && unsent.isEmpty();
  }

  boolean hasWritten() {
    return written > 0;
  }

  boolean hasFin() {
    return hasFin;
  }

  boolean hasWindow() {
    return hasWindow;
  }

  /** The number of the first segment that has not left. */
  long sentSegments() {
    return written - unsent.size();
  }

  /** Those of the oldest unconfirmed segment. A probe of a full peer does not count. */
  int retransmits() {
    return isPeerFull ? 0 : resent;
  }

  /** Returns null unless a segment is overdue. */
  public ConnectionState.@Nullable Retransmission retransmission() {
    return retransmission == null || retransmits() == 0
        ? null
        : new ConnectionState.Retransmission(resent, retransmission.dueNanos());
  }

  int packetsUnderWay() {
    return isPeerFull
        ? 0
        : inFlight.stream().mapToInt(one -> Statistics.packetsOf(one, socket.mssBytes())).sum();
  }

  /** The packets that may be under way. */
  int windowPackets() {
    if (retransmits() >= 2) {
      return 1;
    }
    return peerLimit == 0 ? FIRST_WINDOW : Math.max(WINDOW, packetsUnderWay());
  }
}
