package dev.cascade.os.tcp;

import dev.cascade.os.tcp.Packet.Part;
import dev.cascade.os.tcp.Packet.Segment;
import java.util.Deque;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A socket's shortcuts to a peer in the same kernel. On a real loopback, resets and
 * acknowledgements arrive within the call that causes them; the engine's loopback takes time.
 */
final class Loopback {
  private final Socket socket;
  private final Kernel kernel;
  private @Nullable Socket peer;

  Loopback(Socket socket, Kernel kernel) {
    this.socket = socket;
    this.kernel = kernel;
  }

  void join(Socket other) {
    peer = other;
  }

  /** Lets a peer that takes no more data answer a write. */
  void meetRefusal() {
    if (peer != null && peer.refusesData() && reachesAtOnce(peer)) {
      take(peer.output.inFlight);
      take(peer.output.unsent);
      peer.refuseData();
      socket.fail(Socket.Failure.RESET);
    }
  }

  /** Takes a reset that is under way. */
  void meetReset() {
    if (peer != null && peer.hasSentReset() && reachesAtOnce(peer)) {
      take(peer.output.inFlight);
      socket.fail(Socket.Failure.RESET);
    }
  }

  private void take(Deque<Segment> ofPeer) {
    List.copyOf(ofPeer).stream().filter(socket.input::isNew).forEach(socket::arrived);
  }

  /** Whether the peer would not delay its acknowledgement of the small segment that just leaves. */
  boolean acknowledgesAtOnce() {
    if (peer == null) {
      return false;
    }
    long underWay =
        socket.output.inFlight.stream()
            .filter(one -> one.part() == Part.DATA)
            .filter(peer.input::isNew)
            .count();
    return peer.input.delayedAck.isQuick(underWay - 1, kernel.nowNanos());
  }

  /** Sends the acknowledgement that a read releases. */
  void acknowledgeRead() {
    if (peer != null && reachesAtOnce(peer)) {
      peer.output.nagle.confirmed(socket.input.nextAck(false), kernel.nowNanos());
      peer.output.resume();
    } else {
      socket.acknowledge();
    }
  }

  private boolean reachesAtOnce(Socket other) {
    return socket.isConnected()
        && !socket.isOver()
        && !socket.middlebox.isDelaying()
        && !other.middlebox.isDelaying()
        && !kernel.isDropped(socket.end);
  }
}
