package dev.cascade.os.tcp;

import dev.cascade.engine.TcpTimers;
import dev.cascade.engine.check.ProgramFaults;
import dev.cascade.engine.dump.ConnectionState;
import dev.cascade.fault.ProgramFault;
import dev.cascade.node.Address;
import dev.cascade.os.Timers;
import dev.cascade.os.tcp.Packet.Ack;
import dev.cascade.os.tcp.Packet.End;
import dev.cascade.os.tcp.Packet.Part;
import dev.cascade.os.tcp.Packet.Rst;
import dev.cascade.os.tcp.Packet.Segment;
import dev.cascade.random.Hash64;
import dev.cascade.random.RandomStream;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The kernel's state of one end of a connection. */
public final class Socket {
  /** Bytes in each buffer: the maximum of tcp_wmem in Linux 6.12. */
  public static final int BUFFER_BYTES = 4 << 20;

  /** Segments without an acknowledgement; a guess at the congestion window on a LAN. */
  private static final int WINDOW = 256;

  /** The payload of an Ethernet frame with TCP's time stamps. */
  public static final int MSS_BYTES = 1448;

  /** The same on loopback, where Linux begins with half of the peer's first window. */
  private static final int LOOPBACK_MSS_BYTES = 32_768;

  /** The bytes that leave before the first acknowledgement (RFC 6928). */
  private static final int FIRST_WINDOW_BYTES = 10 * MSS_BYTES;

  /** The wait after a piece; a guess, longer than a reader needs to wake up. */
  private static final long PIECE_NANOS = 100_000;

  /** A delayed request outlasts its caller's patience by this, so that a retry overtakes it. */
  private static final long AFTER_GIVING_UP_NANOS = 1_000_000_000;

  /** The time between two looks at whether a delay has ended. */
  private static final long DELAY_POLL_NANOS = 50_000_000;

  /** The time for which a closed socket waits for its peer's FIN (tcp_fin_timeout). */
  public static final long FIN_WAIT_NANOS = 60_000_000_000L;

  /** The time for which the end that closed first keeps its port (TCP_TIMEWAIT_LEN). */
  private static final long TIME_WAIT_NANOS = 60_000_000_000L;

  /** The time after which Linux 6.12 gives up a SYN (tcp_syn_retries in ip-sysctl.rst). */
  public static final long CONNECT_NANOS = 131_000_000_000L;

  /** The largest segment that Linux hands to a network card (GSO_LEGACY_MAX_SIZE). */
  private static final int SEGMENT_BYTES_MAX = 65_536;

  /**
   * The share of small writes that are cut in two. More find careless readers sooner, at two
   * packets each.
   */
  private static final double CUT_RATIO = 0.125;

  /** The default of rmem_max, wmem_max and rmem_default. */
  public static final int OPTION_BYTES_MAX = 212_992;

  /** The first bytes of a TLS client (RFC 8446, 5.1). */
  private static final String TLS_HELLO = "\026\003";

  /** The first bytes of an HTTP/2 client, also after an upgrade (RFC 9113, 3.4). */
  private static final String HTTP2_PREFACE = "PRI * ";

  private static final int HTTP2_PREFACE_BYTES = 24;

  /** The reasons for which a connection breaks. */
  public enum Failure {
    REFUSED,
    RESET,
    TIMED_OUT,
    CLOSED
  }

  /** The reasons for which it calls its listener. */
  public enum Change {
    DATA,
    /** Its send buffer was full, and has room. */
    ROOM,
    /** It has connected or failed, or a FIN has arrived or been confirmed. */
    STATE
  }

  /** Labels the segments of one write. */
  public interface Labels {
    Label of(int length, boolean isLast);
  }

  /** Whether it is the end of a pair at which a model reads and writes. */
  boolean standsForPeer;

  private final Kernel kernel;
  private final End end;
  private Address peer;

  /** The other end, if that belongs to the same kernel. */
  private @Nullable Socket localPeer;

  /** Whether its packets reach that end without the engine's loopback. */
  private boolean isDirect;

  private final Deque<Segment> unsent = new ArrayDeque<>();
  private final Deque<Segment> inFlight = new ArrayDeque<>();
  private final Map<Long, Segment> early = new TreeMap<>();
  private Consumer<Change> onChange = _ -> {};
  private Timers.@Nullable Timer retransmission;
  private Timers.@Nullable Timer nextPiece;
  private Timers.@Nullable Timer finWait;
  private Timers.@Nullable Timer release;
  private final Statistics statistics;
  private final Nagle nagle = new Nagle();
  private final DelayedAck delayedAck = new DelayedAck();

  /** The segments before this number do not wait for further bytes. */
  private long pushed;

  private @Nullable BooleanSupplier admission;
  private long deferredUntilNanos;
  private @Nullable Runnable onPortFree;
  private @Nullable Runnable onProbe;
  private final ByteQueue unread = new ByteQueue();
  private int sendBufferBytes = BUFFER_BYTES;
  private int receiveBufferBytes = BUFFER_BYTES;
  private long unsentBytesMax = Long.MAX_VALUE;
  private Supplier<Label> finLabel = () -> Label.NONE;
  private boolean hasWindow;
  private long peerLimit = Long.MAX_VALUE;
  private long writtenBytes;
  private long sentBytes;
  private long readBytes;
  private long heardNanos;
  private long resetAt = Long.MAX_VALUE;
  private long doneNanos = -1;
  private long written;
  private long expected;
  private long unconfirmedBytes;
  private long armedNanos;
  private long roundTripNanos;
  private long userTimeoutNanos;

  /** When it has begun to repeat a segment or to probe a window, for the user timeout; else -1. */
  private long stalledNanos = -1;

  /** The faults that hold its writes back. */
  private int delays;

  private int resent;
  private boolean isConnected;
  private boolean hasSentFin;
  private boolean hasGotFin;
  private boolean hasSentReset;
  private boolean isInputShut;
  private boolean hasClosedFirst;
  private boolean isClosed;
  private boolean isPeerFull;
  private boolean hidesPaths;
  private boolean joinsPieces;

  /** The length of the last segment that has arrived, if the rest of its write is under way. */
  private int pieceBytes;

  private boolean hasWrittenLast;

  /** Whether a fault has broken it, so that a reset follows in this instant. */
  private boolean isBroken;

  private @Nullable Failure error;

  Socket(Kernel kernel, End end, Address peer) {
    this.kernel = kernel;
    this.end = end;
    this.peer = peer;
    this.isConnected = end.isServer();
    this.heardNanos = kernel.nowNanos();
    this.statistics = new Statistics(end.isServer(), heardNanos);
  }

  void shareHostWith(Socket other, boolean skipsLoopback) {
    localPeer = other;
    other.localPeer = this;
    isDirect = skipsLoopback;
    other.isDirect = skipsLoopback;
  }

  private void emit(Packet.Connected packet) {
    statistics.emitted(packet, mssBytes());
    if (isDirect) {
      kernel.sendDirectly(packet);
    } else {
      kernel.send(peer, packet);
    }
  }

  /** Sets what to call, outside the JVM's turns, when the application has something to learn. */
  public void onChange(Runnable listener) {
    watch(_ -> listener.run());
  }

  /** Does the same as {@link #onChange}, for a listener that needs the reason. */
  public void watch(Consumer<Change> listener) {
    onChange = listener;
  }

  /**
   * Lets a server drop its client's packets, the handshake's last one too, until it has room.
   *
   * @param deferNanos the time in which only data or a FIN establishes it (TCP_DEFER_ACCEPT)
   */
  public void establishIf(BooleanSupplier admits, long deferNanos) {
    admission = admits;
    if (deferNanos > 0) {
      deferredUntilNanos = kernel.nowNanos() + deferNanos;
      kernel.afterJiffies(
          deferNanos,
          () -> {
            if (admission != null && error == null) {
              probe();
            }
          });
    }
  }

  /** Leaves keepalive probes to a listener, which may {@link #acknowledge} them, until its FIN. */
  public void onProbe(Runnable listener) {
    onProbe = listener;
  }

  /** Lets diagrams show the end of its stream. */
  public void labelFin(Supplier<Label> label) {
    finLabel = label;
  }

  /** Sizes the buffers, and keeps to the peer's receive window; the peer must do the same. */
  public void setBuffers(int sendBytes, int receiveBytes) {
    peerLimit = hasWindow ? peerLimit : 0;
    hasWindow = true;
    sendBufferBytes = sendBytes;
    receiveBufferBytes = receiveBytes;
  }

  /** Lets small writes wait for an acknowledgement (no TCP_NODELAY), or for more (TCP_CORK). */
  public void joinWrites(boolean usesNagle, boolean isCorked) {
    nagle.isOn = usesNagle;
    nagle.isCorked = isCorked;
    resume();
  }

  /**
   * Ends or begins the delay of acknowledgements, until the traffic changes that (TCP_QUICKACK).
   */
  public void setQuickAck(boolean isQuick) {
    if (delayedAck.setQuick(isQuick, kernel.nowNanos()) && !isOver()) {
      acknowledge();
    }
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

  /** Sends an application's write, which the seed may cut, or join to the one before. */
  public void send(String all, RandomStream random, Labels labels) {
    sendInPieces(passFaults(all, labels), random, labels);
    if (localPeer != null && localPeer.refusesData() && reachesAtOnce(localPeer)) {
      takeSegments(localPeer.inFlight);
      takeSegments(localPeer.unsent);
      localPeer.refuseData();
      fail(Failure.RESET);
    }
  }

  /** On a real loopback, the reset of a peer arrives within the call that causes it. */
  public void meetLocalReset() {
    if (localPeer != null && localPeer.hasSentReset && reachesAtOnce(localPeer)) {
      takeSegments(localPeer.inFlight);
      fail(Failure.RESET);
    }
  }

  private boolean reachesAtOnce(Socket other) {
    return isConnected && !isOver() && delays + other.delays == 0 && !kernel.isDropped(end);
  }

  private void takeSegments(Deque<Segment> ofPeer) {
    List.copyOf(ofPeer).stream().filter(one -> one.number() >= expected).forEach(this::arrived);
  }

  private void sendInPieces(String bytes, RandomStream random, Labels labels) {
    int length = bytes.length();
    if (append(bytes, labels.of(length, true))) {
      transmit(); // they may fill a packet now
      return;
    }
    boolean isCut = !isDirect && (length > MSS_BYTES || (length > 1 && random.chance(CUT_RATIO)));
    int from = isCut ? random.nextInt(1, Math.min(length, SEGMENT_BYTES_MAX)) : 0;
    // Servers choose their protocol by the first read, and no network cuts so early.
    if (from < HTTP2_PREFACE_BYTES && bytes.startsWith(HTTP2_PREFACE)) {
      from = 0;
    }
    if (from > 0) {
      write(Part.PIECE, bytes.substring(0, from), labels.of(from, false));
    }
    for (; from < length; from += SEGMENT_BYTES_MAX) {
      String piece = bytes.substring(from, Math.min(length, from + SEGMENT_BYTES_MAX));
      write(Part.DATA, piece, labels.of(piece.length(), from + piece.length() == length));
    }
  }

  /** Sends a model's bytes as one segment. */
  public void send(String bytes) {
    write(Part.DATA, passFaults(bytes, (length, isLast) -> Label.NONE), Label.NONE);
  }

  /**
   * Lets a fault break or delay it at a write. Returns the bytes that have not left before that.
   */
  private String passFaults(String bytes, Labels labels) {
    hasWrittenLast = true;
    meetOutage();
    int length = bytes.length();
    ProgramFaults.Begun met =
        kernel.faults().isEmpty() || error != null || isBroken || hasSentFin
            ? null
            : kernel
                .faults()
                .atWrite(
                    ownHost(), otherHost(), end.isServer(), length, labels.of(length, true).text());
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
      write(Part.DATA, bytes.substring(0, cut), labels.of(cut, false));
    }
    breakOff(fault instanceof ProgramFault.Drop);
    return bytes.substring(cut);
  }

  /**
   * Lets a fault answer the HTTP request that its client is about to write. It closes then, and a
   * connected pair takes its place.
   *
   * @return null if no fault does
   */
  public Kernel.@Nullable Pair divertRequest(Label request) {
    if (kernel.faults().isEmpty()
        || error != null
        || isBroken
        || hasGotFin
        || unread.size() > 0
        || kernel.isDropped(end)
        || !kernel.faults().answersRequest(ownHost(), otherHost(), request.text())) {
      return null;
    }
    close();
    limitFinWait();
    Kernel.Pair pair = kernel.pair(peer, true);
    pair.client().isConnected = true;
    pair.server().write(Part.ACCEPT, "", Label.NONE);
    return pair;
  }

  /** Breaks it if its server has an outage. */
  void meetOutage() {
    if (!kernel.faults().isEmpty()
        && error == null
        && !isBroken
        && (end.isServer()
            ? kernel.faults().meetsOutage(otherHost(), ownHost())
            : kernel.faults().meetsOutage(ownHost(), otherHost()))) {
      breakOff(false);
    }
  }

  private void awaitEndOf(ProgramFaults.Hit delay) {
    long now = kernel.nowNanos();
    if (error != null || (end.isServer() ? hasGotFin : isClosed)) {
      delay.endBy(now + AFTER_GIVING_UP_NANOS);
    }
    if (now < delay.endNanos()) {
      kernel.after(Math.min(DELAY_POLL_NANOS, delay.endNanos() - now), () -> awaitEndOf(delay));
    } else if (--delays == 0) {
      resume();
    }
  }

  private void passFaultsIfIdle() {
    if (!end.isServer() && !kernel.faults().isEmpty() && isIdle() && !kernel.isDropped(end)) {
      ProgramFault.OnConnection fault = kernel.faults().atIdle(ownHost(), otherHost());
      if (fault != null) {
        breakOff(fault instanceof ProgramFault.Drop);
      }
    }
  }

  /** Breaks it on the way, as a middlebox does. What has left still arrives. */
  void breakOff(boolean isSilent) {
    pushed = written;
    transmit();
    if (isSilent) {
      kernel.drop(end);
      return;
    }
    isBroken = true;
    kernel.after(
        0,
        () -> {
          emit(new Rst(end.other(), written - unsent.size()));
          fail(Failure.RESET);
        });
  }

  String ownHost() {
    return (standsForPeer ? peer : kernel.self()).host();
  }

  String otherHost() {
    return (standsForPeer ? kernel.self() : peer).host();
  }

  /** Whether it is open, and has nothing to send, to read or to wait for. */
  boolean isIdle() {
    return isConnected
        && !isBroken
        && !hasSentFin
        && !hasGotFin
        && !hasWrittenLast
        && isFlushed()
        && unread.size() == 0;
  }

  /** Adds bytes to a small segment that has yet to leave; false if there is none. */
  private boolean append(String bytes, Label label) {
    Segment last = unsent.peekLast();
    if (last == null
        || isBroken
        || last.part() != Part.DATA
        || last.bytes().length() + bytes.length() > MSS_BYTES) {
      return false;
    }
    unconfirmedBytes += bytes.length();
    writtenBytes += bytes.length();
    unsent.removeLast();
    unsent.add(
        new Segment(
            last.to(),
            last.from(),
            last.number(),
            Part.DATA,
            last.bytes() + bytes,
            last.frame().followedBy(label),
            hidesPaths,
            nagle.isOn));
    return true;
  }

  /** Returns the segment that a write would send. */
  public Segment segment(Part part, String bytes, Label label) {
    return new Segment(
        end.other(), kernel.self(), written, part, bytes, label, hidesPaths, nagle.isOn);
  }

  public void write(Part part, String bytes, Label label) {
    if (error == null && !hasSentFin && !isBroken) {
      hasSentFin = part == Part.FIN;
      hidesPaths |=
          (written == 0 && bytes.startsWith(TLS_HELLO)) || bytes.startsWith(HTTP2_PREFACE);
      unconfirmedBytes += bytes.length();
      writtenBytes += bytes.length();
      if (unsent.isEmpty()) {
        nagle.queued(kernel.nowNanos());
      }
      unsent.add(segment(part, bytes, label));
      written++;
      transmit();
    }
  }

  /** A timeout leaves a window of one segment, so new data waits for the next retransmission. */
  private void transmit() {
    if (error != null) {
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
    cancel(release);
    release =
        awaitsBytes() && nagle.releaseNanos() != Long.MAX_VALUE
            ? kernel.after(nagle.releaseNanos() - kernel.nowNanos(), this::resume)
            : null;
    if (retransmission == null && !inFlight.isEmpty()) {
      armedNanos = kernel.nowNanos();
      long wait = TcpTimers.dataWaitNanos(Math.min(resent, TcpTimers.RESENDS), roundTripNanos);
      retransmission = kernel.afterJiffies(Math.min(wait, userTimeLeftNanos()), this::retransmit);
    }
  }

  /** Transmits after a wait, which may make room. */
  private void resume() {
    boolean wasFull = isFull();
    if (!unsent.isEmpty()) {
      transmit();
    }
    if (wasFull && !isFull()) {
      onChange.accept(Change.ROOM);
    }
  }

  /** One segment beyond a closed window probes it. */
  private boolean maySend() {
    return !unsent.isEmpty()
        && !awaitsBytes()
        && !isHeld()
        && (windowBytes() > 0 || inFlight.isEmpty());
  }

  private boolean isHeld() {
    return delays > 0 || inFlight.size() >= WINDOW || resent >= 2;
  }

  /** The free part of the peer's receive window. */
  private long windowBytes() {
    return Math.max(0, Math.max(peerLimit, FIRST_WINDOW_BYTES) - sentBytes);
  }

  /** Whether its unsent bytes wait for further ones. */
  private boolean awaitsBytes() {
    return !unsent.isEmpty()
        && unsent.element().number() >= pushed
        && !hasSentFin
        && unsentBytes() < mssBytes()
        && kernel.nowNanos() < nagle.releaseNanos();
  }

  private Segment sendNext() {
    Segment next = unsent.remove();
    pushed = next.number() < pushed ? pushed : written;
    inFlight.add(next);
    sentBytes += next.bytes().length();
    statistics.sent(next, kernel.nowNanos());
    if (!next.bytes().isEmpty()) {
      delayedAck.sentData(kernel.nowNanos());
    }
    if (next.part() == Part.DATA && next.bytes().length() < mssBytes() && !isAcknowledgedAtOnce()) {
      nagle.sentSmall(next.number());
    }
    emit(next);
    return next;
  }

  /** On a real loopback, an acknowledgement that is not delayed arrives within the write. */
  private boolean isAcknowledgedAtOnce() {
    Socket other = localPeer;
    if (other == null) {
      return false;
    }
    long underWay =
        inFlight.stream()
            .filter(one -> one.part() == Part.DATA && one.number() >= other.expected)
            .count();
    return other.delayedAck.isQuick(underWay - 1, kernel.nowNanos());
  }

  private void retransmit() {
    retransmission = null;
    resent++;
    statistics.repeated(isPeerFull);
    if (stalledNanos < 0 && (resent > 1 || isPeerFull)) { // the tail loss probe does not count
      stalledNanos = kernel.nowNanos();
    }
    if (userTimeoutNanos > 0
        ? userTimeLeftNanos() == 0
        : resent > (isClosed ? TcpTimers.ORPHAN_RESENDS : TcpTimers.RESENDS)) {
      fail(Failure.TIMED_OUT);
    } else {
      emit(inFlight.element());
      transmit();
    }
  }

  /** As tcp_clamp_rto_to_user_timeout in Linux's net/ipv4/tcp_timer.c. */
  private long userTimeLeftNanos() {
    return userTimeoutNanos == 0 || stalledNanos < 0
        ? Long.MAX_VALUE
        : Math.max(0, stalledNanos + userTimeoutNanos - kernel.nowNanos());
  }

  private boolean hears(Packet packet) {
    if (packet instanceof Ack && admission != null && kernel.nowNanos() < deferredUntilNanos) {
      return true;
    } else if (admission != null && !admission.getAsBoolean()) {
      kernel.dropped(packet, "backlog-full");
      return false;
    }
    admission = null;
    heardNanos = kernel.nowNanos();
    statistics.heard(packet, mssBytes(), heardNanos);
    return true;
  }

  void confirmed(Ack ack) {
    if (!hears(ack)) {
      return;
    }
    boolean wasFull = isFull();
    long next = ack.next();
    boolean isFull = ack.isFull();
    peerLimit = Math.max(peerLimit, ack.limit());
    boolean hasRoomAgain = isPeerFull && !isFull;
    isPeerFull = isFull;
    if (isFull) {
      resent = Math.min(resent, TcpTimers.RESENDS - 1); // answered probes never time out
    }
    nagle.confirmed(ack, kernel.nowNanos());
    if (inFlight.isEmpty() || (inFlight.element().number() >= next && !hasRoomAgain)) {
      resume();
      return;
    }
    while (!inFlight.isEmpty() && inFlight.element().number() < next) {
      unconfirmedBytes -= inFlight.remove().bytes().length();
    }
    if (resent == 0 && !hasRoomAgain) {
      // A longer sample has waited through a pause.
      roundTripNanos =
          Math.min(kernel.nowNanos() - armedNanos, TcpTimers.dataWaitNanos(0, roundTripNanos));
    } else {
      inFlight.forEach(lost -> emit(lost));
    }
    resent = 0;
    stalledNanos = -1;
    disarm();
    transmit();
    passFaultsIfIdle();
    forgetIfDone();
    if (hasSentFin && isFlushed()) {
      onChange.accept(Change.STATE);
    } else if (wasFull && !isFull()) {
      onChange.accept(Change.ROOM);
    }
  }

  void arrived(Segment segment) {
    if (!hears(segment)) {
      return;
    }
    if (!isConnected && !end.isPaired()) {
      peer = segment.from(); // a service has passed the SYN on to one of its pods
    }
    if (refusesData() && segment.part() != Part.FIN && segment.number() >= expected) {
      refuseData();
      return;
    }
    if (segment.part() == Part.PROBE && onProbe != null && !hasSentFin) {
      onProbe.run();
      return;
    }
    long before = expected;
    boolean wasConnected = isConnected;
    int readable = unreadBytes();
    boolean isAckDelayed = false;
    if (segment.number() >= expected && unread.size() < receiveBufferBytes) {
      early.put(segment.number(), segment);
    }
    for (Segment next = early.remove(expected); next != null; next = early.remove(expected)) {
      expected++;
      isConnected = true;
      hasGotFin = next.part() == Part.FIN;
      hasWrittenLast &= next.bytes().isEmpty();
      unread.add(next.bytes());
      isAckDelayed = delayedAck.delays(next, mssBytes(), kernel.nowNanos());
      pieceBytes = next.part() == Part.PIECE ? next.bytes().length() : 0;
    }
    acknowledge(isAckDelayed);
    if (expected > before) {
      nagle.answered();
      resume();
    }
    forgetIfDone();
    if (expected >= resetAt) {
      fail(Failure.RESET);
    } else if (expected > before && (hasGotFin || !wasConnected)) {
      onChange.accept(Change.STATE);
    } else if (unreadBytes() > readable) {
      onChange.accept(Change.DATA);
    }
  }

  /** Linux answers new data with a reset once both directions are shut down. */
  private boolean refusesData() {
    return isClosed || (isInputShut && hasSentFin);
  }

  private void refuseData() {
    if (error == null) {
      sendReset();
      fail(isClosed ? Failure.CLOSED : Failure.RESET);
    }
  }

  public void acknowledge() {
    acknowledge(false);
  }

  private void acknowledge(boolean isDelayed) {
    emit(nextAck(isDelayed));
  }

  private Ack nextAck(boolean isDelayed) {
    if (!isDelayed) {
      delayedAck.acknowledged();
    }
    return new Ack(
        end.other(),
        expected,
        unread.size() >= receiveBufferBytes,
        readBytes + receiveBufferBytes,
        isDelayed);
  }

  /** On a real loopback, the acknowledgement that a read releases arrives within that call. */
  private void acknowledgeRead() {
    if (localPeer != null && reachesAtOnce(localPeer)) {
      localPeer.nagle.confirmed(nextAck(false), kernel.nowNanos());
      localPeer.resume();
    } else {
      acknowledge();
    }
  }

  /** A reset that has overtaken data waits for that, unless it is lost. */
  void reset(long next) {
    if (expected >= next || unread.size() >= receiveBufferBytes) {
      fail(Failure.RESET);
    } else {
      resetAt = next;
      kernel.afterJiffies(TcpTimers.dataWaitNanos(0, roundTripNanos), () -> fail(Failure.RESET));
    }
  }

  /** Takes at most this many bytes. */
  public byte[] read(int length) {
    boolean wasFull = unread.size() >= receiveBufferBytes;
    byte[] bytes = unread.take(Math.min(length, unreadBytes()));
    readBytes += bytes.length;
    if (wasFull && unread.size() < receiveBufferBytes) {
      acknowledge();
    } else if (unread.size() == 0 && !isOver() && delayedAck.awaitsRead(kernel.nowNanos())) {
      acknowledgeRead();
    }
    passFaultsIfIdle();
    return bytes;
  }

  /** Copies at most this many bytes, and leaves them unread. */
  public byte[] peek(int length) {
    return unread.peek(Math.min(length, unreadBytes()));
  }

  /** Asks the peer whether it still knows the connection. */
  public void probe() {
    emit(
        new Segment(end.other(), kernel.self(), -1, Part.PROBE, "", Label.NONE, hidesPaths, false));
  }

  /** Lets reads end in place of a wait. Its peer does not learn of that. */
  public void shutdownInput() {
    isInputShut = true;
  }

  public void shutdownOutput() {
    if (!hasSentFin) { // on a real loopback, the peer's FIN or reset would be here already
      hasClosedFirst =
          !hasGotFin
              && (!isLocal()
                  || kernel.find(end.other()).filter(other -> !other.hasSentFin).isPresent());
    }
    write(Part.FIN, "", finLabel.get());
  }

  private boolean isLocal() {
    return peer.equals(kernel.self());
  }

  /** Sets what to call when a closed socket has ended its connection, and its TIME_WAIT. */
  public void onPortFree(Runnable listener) {
    onPortFree = listener;
    freePortIfDone();
  }

  private void freePortIfDone() {
    Runnable listener = onPortFree;
    if (listener == null) {
      return;
    }
    if (error != null || (!hasClosedFirst && (doneNanos >= 0 || isLocal()))) {
      onPortFree = null;
      listener.run();
    } else if (doneNanos >= 0) {
      onPortFree = null;
      kernel.after(Math.max(0, doneNanos + TIME_WAIT_NANOS - kernel.nowNanos()), listener);
    }
  }

  /** The application lets go; the kernel still delivers what it has written. */
  public void close() {
    isClosed = true;
    onChange = _ -> {};
    if (isConnected) {
      shutdownOutput();
      forgetIfDone();
    } else {
      fail(Failure.CLOSED);
    }
  }

  /** Closes as Linux does, with a reset if bytes are unread; returns whether it was orderly. */
  public boolean release(boolean resets) {
    if (error != null) {
      return false;
    } else if (resets || unread.size() > 0) {
      abort();
      return false;
    }
    close();
    limitFinWait();
    return true;
  }

  /** Gives a closed socket up if its peer has all data, but never closes. */
  public void limitFinWait() {
    if (error == null && !hasGotFin) {
      finWait =
          kernel.afterJiffies(
              FIN_WAIT_NANOS,
              () -> {
                if (isFlushed()) {
                  fail(Failure.CLOSED);
                } else {
                  limitFinWait();
                }
              });
    }
  }

  public void abort() {
    onChange = _ -> {};
    sendReset();
    fail(Failure.CLOSED);
  }

  private void sendReset() {
    hasSentReset = true;
    while (nextPiece != null && maySend()) {
      sendNext();
    }
    emit(new Rst(end.other(), hasWindow ? written - unsent.size() : 0));
  }

  public void fail(Failure reason) {
    if (error == null) {
      error = reason;
      disarm();
      cancel(nextPiece);
      nextPiece = null;
      cancel(release);
      cancel(finWait);
      kernel.forget(
          end,
          Stream.concat(inFlight.stream(), unsent.stream())
              .mapToInt(one -> one.frame().ends())
              .sum());
      freePortIfDone();
      onChange.accept(Change.STATE);
    }
  }

  private void forgetIfDone() {
    if (hasSentFin && hasGotFin && isFlushed()) {
      cancel(finWait);
      kernel.forget(end, 0);
      doneNanos = doneNanos < 0 ? kernel.nowNanos() : doneNanos;
      freePortIfDone();
    }
  }

  private void disarm() {
    cancel(retransmission);
    retransmission = null;
  }

  private static void cancel(Timers.@Nullable Timer timer) {
    if (timer != null) {
      timer.cancel();
    }
  }

  /** The free part of the send buffer. Above the limit on unsent bytes, only a packet is filled. */
  public int roomBytes() {
    long free = Math.max(0, sendBufferBytes - unconfirmedBytes);
    long belowLimit = Math.min(free, unsentBytesMax - waitingBytes());
    if (belowLimit <= 0) {
      return 0;
    }
    long leaving = isHeld() ? 0 : Math.min(free, windowBytes());
    return (int) Math.min(free, leaving + Math.ceilDiv(belowLimit, mssBytes()) * mssBytes());
  }

  /** The unsent bytes, and those that only probe a closed window. */
  private long waitingBytes() {
    return isPeerFull ? unconfirmedBytes : unsentBytes();
  }

  public long unsentBytes() {
    return writtenBytes - sentBytes;
  }

  /** Those that are under way, and the unsent ones. */
  public long unconfirmedBytes() {
    return unconfirmedBytes;
  }

  /** The largest payload of a packet. */
  public int mssBytes() {
    return isLocal() ? LOOPBACK_MSS_BYTES : MSS_BYTES;
  }

  /** Whether it has failed, or both FINs have arrived: Linux's state CLOSE. */
  public boolean isOver() {
    return error != null || doneNanos >= 0;
  }

  public TcpInfo info() {
    int unacked =
        isPeerFull
            ? 0
            : inFlight.stream().mapToInt(one -> Statistics.packetsOf(one, mssBytes())).sum();
    int retransmits = isPeerFull ? 0 : resent;
    int window = peerLimit == 0 ? FIRST_WINDOW_BYTES / MSS_BYTES : Math.max(WINDOW, unacked);
    return new TcpInfo(
        state(),
        isLocal(),
        retransmits,
        TcpTimers.dataWaitNanos(Math.min(resent, TcpTimers.RESENDS), roundTripNanos),
        unacked,
        retransmits >= 2 ? 1 : window,
        receiveBufferBytes,
        idleNanos(),
        writtenBytes
            - unconfirmedBytes
            + (isConnected && !end.isServer() ? 1 : 0)
            + (hasSentFin && isFlushed() ? 1 : 0),
        readBytes + unread.size() + (hasGotFin ? 1 : 0),
        statistics.at(kernel.nowNanos()));
  }

  private TcpInfo.State state() {
    if (isOver()) {
      return TcpInfo.State.CLOSE;
    } else if (!isConnected) {
      return TcpInfo.State.SYN_SENT;
    } else if (!hasSentFin) {
      return hasGotFin ? TcpInfo.State.CLOSE_WAIT : TcpInfo.State.ESTABLISHED;
    } else if (hasGotFin) {
      return hasClosedFirst ? TcpInfo.State.CLOSING : TcpInfo.State.LAST_ACK;
    }
    return isFlushed() ? TcpInfo.State.FIN_WAIT2 : TcpInfo.State.FIN_WAIT1;
  }

  /** Whether a poll finds no room. Linux reports it only below half the limit on unsent bytes. */
  public boolean isFull() {
    return unconfirmedBytes >= sendBufferBytes || 2 * waitingBytes() >= unsentBytesMax;
  }

  /** Whether the peer has confirmed everything. */
  public boolean isFlushed() {
    return inFlight.isEmpty() && unsent.isEmpty();
  }

  public boolean isConnected() {
    return isConnected;
  }

  /** Whether its application has let go of it. */
  public boolean isClosed() {
    return isClosed;
  }

  public boolean hasWritten() {
    return written > 0;
  }

  public int unreadBytes() {
    return unread.size() - (joinsPieces && pieceBytes < MSS_BYTES ? pieceBytes : 0);
  }

  /** Lets its reader see a piece of a write only with the rest, unless it fills a packet. */
  public void joinPieces() {
    joinsPieces = true;
  }

  public boolean isInputShut() {
    return isInputShut;
  }

  public boolean hasGotFin() {
    return hasGotFin;
  }

  public boolean hasSentFin() {
    return hasSentFin;
  }

  /** Returns null unless a segment is overdue. A probe of a full peer does not count. */
  public ConnectionState.@Nullable Retransmission retransmission() {
    return retransmission == null || resent == 0 || isPeerFull
        ? null
        : new ConnectionState.Retransmission(resent, retransmission.dueNanos());
  }

  /** The time since the peer's last packet. */
  public long idleNanos() {
    return kernel.nowNanos() - heardNanos;
  }

  public @Nullable Failure error() {
    return error;
  }

  public Address peer() {
    return peer;
  }
}
