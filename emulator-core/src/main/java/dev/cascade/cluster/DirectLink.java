package dev.cascade.cluster;

import java.io.EOFException;
import java.io.IOException;
import java.net.StandardSocketOptions;
import java.nio.ByteBuffer;
import java.nio.channels.SelectionKey;
import java.nio.channels.Selector;
import java.nio.channels.SocketChannel;
import org.jspecify.annotations.Nullable;

/** A socket to another JVM that carries messages with their lengths, and never blocks. */
final class DirectLink {
  /** The JDK copies all of a buffer for each call, however little the socket takes. */
  private static final int TRANSFER_MAX = 128 * 1024;

  private final SocketChannel channel;
  private final SelectionKey key;
  private ByteBuffer unread = ByteBuffer.allocate(TRANSFER_MAX).flip();

  DirectLink(SocketChannel channel, Selector selector) throws IOException {
    this.channel = channel;
    channel.setOption(StandardSocketOptions.TCP_NODELAY, true);
    this.key = channel.configureBlocking(false).register(selector, 0);
  }

  static ByteBuffer frame(byte[] message) {
    return ByteBuffer.allocate(Integer.BYTES + message.length)
        .putInt(message.length)
        .put(message)
        .flip();
  }

  /** Writes a part of a frame; returns whether all is written. */
  boolean write(ByteBuffer frame) throws IOException {
    channel.write(frame.limit(Math.min(frame.capacity(), frame.position() + TRANSFER_MAX)));
    return frame.position() == frame.capacity();
  }

  /** Returns the next message if all of it has arrived. */
  byte @Nullable [] poll() throws IOException {
    while (unread.remaining() < Integer.BYTES
        || unread.remaining() - Integer.BYTES < unread.getInt(unread.position())) {
      if (!fill()) {
        return null;
      }
    }
    byte[] message = new byte[unread.getInt()];
    unread.get(message);
    return message;
  }

  /** Takes bytes out of the socket; returns whether there were any. */
  boolean fill() throws IOException {
    if (unread.position() > 0) {
      unread.compact().flip();
    } else if (unread.limit() == unread.capacity()) {
      unread = ByteBuffer.allocate(2 * unread.capacity()).put(unread).flip();
    }
    int end = unread.limit();
    int count =
        channel.read(unread.limit(Math.min(unread.capacity(), end + TRANSFER_MAX)).position(end));
    unread.flip();
    if (count < 0) {
      throw new EOFException("closed by the other side");
    }
    return count > 0;
  }

  /** Sets the operations that wake the selector. */
  void wakeOn(int operations) {
    key.interestOps(operations);
  }
}
