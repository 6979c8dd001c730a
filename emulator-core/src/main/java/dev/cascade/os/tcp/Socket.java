package dev.cascade.os.tcp;

import dev.cascade.node.Address;
import dev.cascade.os.Timers;
import dev.cascade.os.tcp.Packet.Ack;
import dev.cascade.os.tcp.Packet.End;
import dev.cascade.os.tcp.Packet.Part;
import dev.cascade.os.tcp.Packet.Rst;
import dev.cascade.os.tcp.Packet.Segment;
import dev.cascade.random.RandomStream;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * One end of a connection, from its handshake to its TIME_WAIT. Its {@link Sender} and {@link
 * Receiver} move the bytes.
 */
public final class Socket {
  /** Bytes in each buffer: the maximum of tcp_wmem in Linux 6.12. */
  public static final int BUFFER_BYTES = 4 << 20;

  /** The payload of an Ethernet frame with TCP's time stamps. */
  public static final int MSS_BYTES = 1448;

  /** The same on loopback, where Linux begins with half of the peer's first window. */
  private static final int LOOPBACK_MSS_BYTES = 32_768;

  /** The time for which a closed socket waits for its peer's FIN (tcp_fin_timeout). */
  public static final long FIN_WAIT_NANOS = 60_000_000_000L;

  /** The time for which the end that closed first keeps its port (TCP_TIMEWAIT_LEN). */
  private static final long TIME_WAIT_NANOS = 60_000_000_000L;

  /** The default of rmem_max, wmem_max and rmem_default. */
  public static final int OPTION_BYTES_MAX = 212_992;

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

  public final Sender output;
  public final Receiver input;

  final End end;
  final Middlebox middlebox;
  final Loopback loopback;
  final Statistics statistics;

  private final Kernel kernel;
  private Address peer;
  private Consumer<Change> onChange = _ -> {};
  private @Nullable BooleanSupplier admission;
  private long deferredUntilNanos;
  private @Nullable Runnable onPortFree;
  private @Nullable Runnable onProbe;
  private Supplier<Label> finLabel = () -> Label.NONE;
  private Timers.@Nullable Timer finWait;
  private long heardNanos;
  private long resetAt = Long.MAX_VALUE;
  private long doneNanos = -1;
  private boolean isConnected;
  private boolean hasSentReset;
  private boolean isInputShut;
  private boolean hasClosedFirst;
  private boolean isClosed;
  private @Nullable Failure error;

  Socket(Kernel kernel, End end, Address peer) {
    this.kernel = kernel;
    this.end = end;
    this.peer = peer;
    this.isConnected = end.isServer();
    this.heardNanos = kernel.nowNanos();
    this.output = new Sender(this, kernel);
    this.input = new Receiver(this, kernel);
    this.middlebox = new Middlebox(this, kernel);
    this.loopback = new Loopback(this, kernel);
    this.statistics = new Statistics(end.isServer(), heardNanos);
  }

  /** Sets what to call, outside the JVM's turns, when the application has something to learn. */
  public void onChange(Runnable listener) {
    watch(_ -> listener.run());
  }

  /** Does the same as {@link #onChange}, for a listener that needs the reason. */
  public void watch(Consumer<Change> listener) {
    onChange = listener;
  }

  void changed(Change change) {
    onChange.accept(change);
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
    output.setBuffer(sendBytes);
    input.bufferBytes = receiveBytes;
  }

  /** Sends an application's write, which the seed may cut, or join to the one before. */
  public void send(String all, RandomStream random, Labels labels) {
    String bytes = middlebox.passWrite(all, labels);
    if (!output.append(bytes, labels.of(bytes.length(), true))) {
      Pieces.write(output, bytes, isDirect() ? 0 : Pieces.drawCut(bytes, random), labels);
    }
    loopback.meetRefusal();
  }

  /** Sends a model's bytes as one segment. */
  public void send(String bytes) {
    write(Part.DATA, middlebox.passWrite(bytes, (_, _) -> Label.NONE), Label.NONE);
  }

  /** Sends a segment that no fault strikes at. */
  public void write(Part part, String bytes, Label label) {
    output.write(part, bytes, label);
  }

  /** Takes at most this many bytes. */
  public byte[] read(int length) {
    byte[] bytes = input.read(length);
    middlebox.passIfIdle();
    return bytes;
  }

  public void acknowledge() {
    input.acknowledge();
  }

  /** Asks the peer whether it still knows the connection. */
  public void probe() {
    emit(output.segment(-1, Part.PROBE, "", Label.NONE));
  }

  /** On a real loopback, the reset of a peer arrives within the call that causes it. */
  public void meetLocalReset() {
    loopback.meetReset();
  }

  /**
   * Lets a fault answer the HTTP request that its client is about to write. It closes then, and a
   * connected pair takes its place.
   *
   * @return null if no fault does
   */
  public Kernel.@Nullable Pair divertRequest(Label request) {
    if (!middlebox.answers(request)) {
      return null;
    }
    close();
    Kernel.Pair pair = kernel.pair(peer, true);
    pair.client().isConnected = true;
    pair.server().write(Part.ACCEPT, "", Label.NONE);
    return pair;
  }

  void emit(Packet.Connected packet) {
    statistics.emitted(packet, mssBytes());
    kernel.send(peer, packet);
  }

  private boolean hears(Packet.Connected packet) {
    if (packet instanceof Ack && admission != null && kernel.nowNanos() < deferredUntilNanos) {
      return true;
    } else if (admission != null && !admission.getAsBoolean()) {
      kernel.discard(packet);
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
    if (!output.confirmed(ack)) {
      return;
    }
    middlebox.passIfIdle();
    forgetIfDone();
    if (isFinConfirmed()) {
      changed(Change.STATE);
    } else if (wasFull && !isFull()) {
      changed(Change.ROOM);
    }
  }

  void arrived(Segment segment) {
    if (!hears(segment)) {
      return;
    }
    if (!isConnected && !end.isPaired()) {
      peer = segment.from(); // a service has passed the SYN on to one of its pods
    }
    if (refusesData() && segment.part() != Part.FIN && input.isNew(segment)) {
      refuseData();
      return;
    }
    if (segment.part() == Part.PROBE && onProbe != null && !hasSentFin()) {
      onProbe.run();
      return;
    }
    boolean wasConnected = isConnected;
    int readable = unreadBytes();
    boolean isTaken = input.take(segment);
    if (isTaken) {
      isConnected = true;
      output.nagle.answered();
      output.resume();
    }
    forgetIfDone();
    if (input.hasAllBefore(resetAt)) {
      fail(Failure.RESET);
    } else if (isTaken && (hasGotFin() || !wasConnected)) {
      changed(Change.STATE);
    } else if (unreadBytes() > readable) {
      changed(Change.DATA);
    }
  }

  /** Linux answers new data with a reset once both directions are shut down. */
  boolean refusesData() {
    return isClosed || (isInputShut && hasSentFin());
  }

  void refuseData() {
    if (error == null) {
      sendReset();
      fail(isClosed ? Failure.CLOSED : Failure.RESET);
    }
  }

  /** A reset that has overtaken data waits for that, unless it is lost. */
  void reset(long next) {
    if (input.hasAllBefore(next) || input.isFull()) {
      fail(Failure.RESET);
    } else {
      resetAt = next;
      kernel.afterJiffies(output.firstTimeoutNanos(), () -> fail(Failure.RESET));
    }
  }

  /** Lets reads end in place of a wait. Its peer does not learn of that. */
  public void shutdownInput() {
    isInputShut = true;
  }

  public void shutdownOutput() {
    if (!hasSentFin()) { // on a real loopback, the peer's FIN or reset would be here already
      hasClosedFirst =
          !hasGotFin()
              && (!isLocal()
                  || kernel.find(end.other()).filter(other -> !other.hasSentFin()).isPresent());
    }
    write(Part.FIN, "", finLabel.get());
  }

  /** Whether it connects a program to itself, so that its packets take no time. */
  public boolean isDirect() {
    return kernel.isDirect(end);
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
      limitFinWait();
    } else {
      fail(Failure.CLOSED);
    }
  }

  /** Closes as Linux does, with a reset if bytes are unread; returns whether it was orderly. */
  public boolean release(boolean resets) {
    if (error != null) {
      return false;
    } else if (resets || !input.isEmpty()) {
      abort();
      return false;
    }
    close();
    return true;
  }

  /** Gives a closed socket up if its peer has all data, but never closes. */
  private void limitFinWait() {
    if (error == null && !hasGotFin()) {
      finWait =
          kernel.afterJiffies(
              FIN_WAIT_NANOS,
              () -> {
                if (output.isFlushed()) {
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
    output.sendPieces();
    emit(new Rst(end.other(), output.hasWindow() ? output.sentSegments() : 0));
  }

  public void fail(Failure reason) {
    if (error == null) {
      error = reason;
      forget(output.giveUp());
      freePortIfDone();
      changed(Change.STATE);
    }
  }

  private void forgetIfDone() {
    if (isFinConfirmed() && hasGotFin()) {
      forget(0);
      doneNanos = doneNanos < 0 ? kernel.nowNanos() : doneNanos;
      freePortIfDone();
    }
  }

  private void forget(int unconfirmedMessages) {
    Kernel.cancel(finWait);
    kernel.forget(end, unconfirmedMessages);
  }

  public TcpInfo info() {
    return new TcpInfo(
        state(),
        isLocal(),
        output.retransmits(),
        output.timeoutNanos(),
        output.packetsUnderWay(),
        output.windowPackets(),
        input.bufferBytes,
        idleNanos(),
        output.confirmedBytes()
            + (isConnected && !end.isServer() ? 1 : 0)
            + (isFinConfirmed() ? 1 : 0),
        input.receivedBytes() + (hasGotFin() ? 1 : 0),
        statistics.at(kernel.nowNanos()));
  }

  private TcpInfo.State state() {
    if (isOver()) {
      return TcpInfo.State.CLOSE;
    } else if (!isConnected) {
      return TcpInfo.State.SYN_SENT;
    } else if (!hasSentFin()) {
      return hasGotFin() ? TcpInfo.State.CLOSE_WAIT : TcpInfo.State.ESTABLISHED;
    } else if (hasGotFin()) {
      return hasClosedFirst ? TcpInfo.State.CLOSING : TcpInfo.State.LAST_ACK;
    }
    return isFinConfirmed() ? TcpInfo.State.FIN_WAIT2 : TcpInfo.State.FIN_WAIT1;
  }

  /** The largest payload of a packet. */
  public int mssBytes() {
    return isLocal() ? LOOPBACK_MSS_BYTES : MSS_BYTES;
  }

  /** Whether it has failed, or both FINs have arrived: Linux's state CLOSE. */
  public boolean isOver() {
    return error != null || doneNanos >= 0;
  }

  /** Whether it has not failed, and no fault is about to reset it. */
  boolean isIntact() {
    return error == null && !middlebox.hasBroken();
  }

  /** Whether a poll finds no room. */
  public boolean isFull() {
    return output.isFull();
  }

  public boolean isConnected() {
    return isConnected;
  }

  /** Whether its application has let go of it. */
  public boolean isClosed() {
    return isClosed;
  }

  public int unreadBytes() {
    return input.readableBytes();
  }

  public boolean isInputShut() {
    return isInputShut;
  }

  public boolean hasGotFin() {
    return input.hasFin();
  }

  public boolean hasSentFin() {
    return output.hasFin();
  }

  private boolean isFinConfirmed() {
    return hasSentFin() && output.isFlushed();
  }

  boolean hasSentReset() {
    return hasSentReset;
  }

  /** The time since the peer's last packet. */
  long idleNanos() {
    return kernel.nowNanos() - heardNanos;
  }

  public @Nullable Failure error() {
    return error;
  }

  public Address peer() {
    return peer;
  }
}
