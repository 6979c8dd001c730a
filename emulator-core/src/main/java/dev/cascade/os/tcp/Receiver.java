package dev.cascade.os.tcp;

import dev.cascade.os.tcp.Packet.Ack;
import dev.cascade.os.tcp.Packet.Part;
import dev.cascade.os.tcp.Packet.Segment;
import java.util.Map;
import java.util.TreeMap;

/** The receive buffer of a socket. It puts segments in order, and acknowledges them. */
public final class Receiver {
  final DelayedAck delayedAck = new DelayedAck();
  int bufferBytes = Socket.BUFFER_BYTES;

  private final Socket socket;
  private final Kernel kernel;
  private final Map<Long, Segment> early = new TreeMap<>();
  private final ByteQueue unread = new ByteQueue();
  private long readBytes;
  private long expected;
  private boolean hasFin;
  private boolean joinsPieces;

  /** The length of the last segment that has arrived, if the rest of its write is under way. */
  private int pieceBytes;

  Receiver(Socket socket, Kernel kernel) {
    this.socket = socket;
    this.kernel = kernel;
  }

  /** Lets its reader see a piece of a write only with the rest, unless it fills a packet. */
  public void joinPieces() {
    joinsPieces = true;
  }

  /**
   * Ends or begins the delay of acknowledgements, until the traffic changes that (TCP_QUICKACK).
   */
  public void setQuickAck(boolean isQuick) {
    if (delayedAck.setQuick(isQuick, kernel.nowNanos()) && !socket.isOver()) {
      acknowledge();
    }
  }

  /** Returns whether the segment was the next one, and has found room. */
  boolean take(Segment segment) {
    long before = expected;
    boolean isAckDelayed = false;
    if (isNew(segment) && !isFull()) {
      early.put(segment.number(), segment);
    }
    for (Segment next = early.remove(expected); next != null; next = early.remove(expected)) {
      expected++;
      hasFin = next.part() == Part.FIN;
      unread.add(next.bytes());
      socket.middlebox.received(next);
      isAckDelayed = delayedAck.delays(next, socket.mssBytes(), kernel.nowNanos());
      pieceBytes = next.part() == Part.PIECE ? next.bytes().length() : 0;
    }
    socket.emit(nextAck(isAckDelayed));
    return expected > before;
  }

  void acknowledge() {
    socket.emit(nextAck(false));
  }

  Ack nextAck(boolean isDelayed) {
    if (!isDelayed) {
      delayedAck.acknowledged();
    }
    return new Ack(socket.end.other(), expected, isFull(), readBytes + bufferBytes, isDelayed);
  }

  byte[] read(int length) {
    boolean wasFull = isFull();
    byte[] bytes = unread.take(Math.min(length, readableBytes()));
    readBytes += bytes.length;
    if (wasFull && !isFull()) {
      acknowledge();
    } else if (isEmpty() && !socket.isOver() && delayedAck.awaitsRead(kernel.nowNanos())) {
      socket.loopback.acknowledgeRead();
    }
    return bytes;
  }

  /** Copies at most this many bytes, and leaves them unread. */
  public byte[] peek(int length) {
    return unread.peek(Math.min(length, readableBytes()));
  }

  int readableBytes() {
    return unread.size() - (joinsPieces && pieceBytes < Socket.MSS_BYTES ? pieceBytes : 0);
  }

  long receivedBytes() {
    return readBytes + unread.size();
  }

  /** Whether it has all segments before a number. */
  boolean hasAllBefore(long number) {
    return expected >= number;
  }

  boolean isNew(Segment segment) {
    return segment.number() >= expected;
  }

  boolean isEmpty() {
    return unread.size() == 0;
  }

  boolean isFull() {
    return unread.size() >= bufferBytes;
  }

  boolean hasFin() {
    return hasFin;
  }
}
