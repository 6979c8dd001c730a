package dev.cascade.cluster;

import dev.cascade.cluster.Envelope.Chunk;
import dev.cascade.mesh.MeshBrokenException;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/**
 * The messages between this JVM and one other member of a mesh, in both directions.
 *
 * <p>A message travels as numbered chunks. The sender may be {@link #CHUNKS_MAX} chunks or {@link
 * #BYTES_MAX} bytes ahead of the reader, which reports its progress from time to time. So neither
 * the reader's memory nor Artery's queue, which drops what it has no room for, can overflow.
 */
final class Lane {
  /** Bytes in one chunk. Artery's frames hold 256 KiB with their header. */
  static final int CHUNK_BYTES = 128 * 1024;

  /**
   * Chunks that may be unread. Artery's queue (outbound-message-queue-size) holds eight times it.
   */
  static final int CHUNKS_MAX = 1_024;

  /** Unread bytes at which a sender waits. */
  static final int BYTES_MAX = 4 * 1024 * 1024;

  /** The transport to the other member. */
  interface Wire {
    void chunk(long number, boolean isLast, Slice bytes);

    void read(long chunks);
  }

  private final String peer;
  private final Wire wire;

  /** Keeps the chunks of one message together. Held while a chunk is handed to Pekko. */
  private final Object sender = new Object();

  private final Object sending = new Object();
  private final ArrayDeque<Integer> unreadSizes = new ArrayDeque<>();
  private long sent;
  private volatile long handedOver; // chunks passed to Pekko; may lag behind sent
  private long readByPeer;
  private long unreadBytes;

  private final Object receiving = new Object();
  private final ArrayDeque<Chunk> inbox = new ArrayDeque<>();
  private volatile long received;
  private long taken;
  private long reported;
  private long unreportedBytes;

  private volatile boolean peerHasFinished;
  private volatile @Nullable String ended;

  Lane(String peer, Wire wire) {
    this.peer = peer;
    this.wire = wire;
  }

  void send(byte[] message) {
    synchronized (sender) {
      int offset = 0;
      do {
        int length = Math.min(CHUNK_BYTES, message.length - offset);
        long number = awaitRoom(length);
        if (number < 0) {
          return;
        }
        boolean isLast = offset + length == message.length;
        wire.chunk(number, isLast, new Slice(message, offset, length));
        handedOver = number + 1;
        offset += length;
      } while (offset < message.length);
    }
  }

  /** Waits for room and returns the next chunk's number; negative if the peer has finished. */
  private long awaitRoom(int length) {
    synchronized (sending) {
      await(sending, () -> peerHasFinished || hasRoom());
      if (peerHasFinished) {
        return -1;
      }
      unreadSizes.add(length);
      unreadBytes += length;
      return sent++;
    }
  }

  private boolean hasRoom() {
    return unreadBytes < BYTES_MAX && sent - readByPeer < CHUNKS_MAX;
  }

  /** Returns the number of chunks sent; any later envelope follows them. */
  long sent() {
    return handedOver;
  }

  /** Records the total number of chunks that the peer has read. */
  void readByPeer(long chunks) {
    synchronized (sending) {
      while (readByPeer < chunks && !unreadSizes.isEmpty()) {
        unreadBytes -= unreadSizes.remove();
        readByPeer++;
      }
      sending.notifyAll();
    }
  }

  byte[] receive() {
    Chunk first = take();
    if (first.isLast()) {
      return first.bytes().bytes();
    }
    List<Slice> slices = new ArrayList<>();
    slices.add(first.bytes());
    Chunk next;
    do {
      next = take();
      slices.add(next.bytes());
    } while (!next.isLast());
    return Slice.join(slices);
  }

  private Chunk take() {
    Chunk chunk;
    long report = 0;
    synchronized (receiving) {
      await(receiving, () -> peerHasFinished || !inbox.isEmpty());
      chunk = inbox.poll();
      if (chunk == null) {
        throw new MeshBrokenException(peer + " has ended its work and sends nothing more.");
      }
      taken++;
      unreportedBytes += chunk.bytes().length();
      if (taken - reported >= CHUNKS_MAX / 4 || unreportedBytes >= BYTES_MAX / 4) {
        report = taken;
        reported = taken;
        unreportedBytes = 0;
      }
    }
    if (report > 0) {
      wire.read(report);
    }
    return chunk;
  }

  /**
   * Takes in a chunk.
   *
   * @return whether it is the next one; if not, some were lost
   */
  boolean arrived(Chunk chunk) {
    synchronized (receiving) {
      if (chunk.number() != received) {
        return false;
      }
      inbox.add(chunk);
      received = chunk.number() + 1;
      receiving.notifyAll();
      return true;
    }
  }

  boolean hasUnread() {
    synchronized (receiving) {
      return !inbox.isEmpty();
    }
  }

  /** Whether at least this many chunks have arrived from the peer. */
  boolean hasReceived(long chunks) {
    return received >= chunks;
  }

  /** The other member neither reads nor sends any more; what it has sent can still be read. */
  void peerHasFinished() {
    peerHasFinished = true;
    wakeAll();
  }

  boolean hasPeerFinished() {
    return peerHasFinished;
  }

  /** Fails all current and future sends and receives with this reason. */
  void end(String why) {
    ended = why;
    wakeAll();
  }

  private void wakeAll() {
    synchronized (sending) {
      sending.notifyAll();
    }
    synchronized (receiving) {
      receiving.notifyAll();
    }
  }

  private void await(Object monitor, BooleanSupplier ready) {
    while (ended == null && !ready.getAsBoolean()) {
      try {
        monitor.wait();
      } catch (InterruptedException interrupted) {
        Thread.currentThread().interrupt();
        throw new MeshBrokenException(
            "The thread was interrupted while it waited for " + peer + ".");
      }
    }
    String why = ended;
    if (why != null) {
      throw new MeshBrokenException(why);
    }
  }
}
