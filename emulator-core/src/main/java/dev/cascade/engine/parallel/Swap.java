package dev.cascade.engine.parallel;

import dev.cascade.mesh.Mesh;
import java.util.Arrays;

/**
 * Sends and receives the messages that end a window. Large ones go in pieces, in turn with those
 * that arrive: a mesh makes a sender wait for its reader, so two JVMs that both sent all first
 * would wait for each other.
 */
public final class Swap {
  /** Two pieces may be unread, which is well below the 4 MiB at which a cluster's sender waits. */
  private static final int PIECE_BYTES = 512 * 1024;

  private final Mesh mesh;
  private final long[] waitedNanos;

  /** Takes an array to which it adds the time spent waiting for each member. */
  public Swap(Mesh mesh, long[] waitedNanos) {
    this.mesh = mesh;
    this.waitedNanos = waitedNanos;
  }

  /**
   * Returns the message of each other member that speaks. A piece that is not full ends a message.
   *
   * @param outgoing a message for each other member, if this one speaks
   */
  public byte[][] run(byte[][] outgoing, boolean[] speaks) {
    int self = mesh.self();
    byte[][] incoming = new byte[speaks.length][];
    boolean hasMore = true;
    for (int from = 0; hasMore; from += PIECE_BYTES) {
      hasMore = false;
      for (int member = 0; member < speaks.length; member++) {
        if (member != self && speaks[self] && from <= outgoing[member].length) {
          int to = Math.min(outgoing[member].length, from + PIECE_BYTES);
          mesh.send(member, Arrays.copyOfRange(outgoing[member], from, to));
          hasMore |= to - from == PIECE_BYTES;
        }
      }
      for (int member = 0; member < speaks.length; member++) {
        if (member != self && speaks[member] && (from == 0 || incoming[member].length == from)) {
          long begunNanos = System.nanoTime();
          byte[] piece = mesh.receive(member);
          waitedNanos[member] += System.nanoTime() - begunNanos;
          incoming[member] = from == 0 ? piece : joined(incoming[member], piece);
          hasMore |= piece.length == PIECE_BYTES;
        }
      }
    }
    return incoming;
  }

  private static byte[] joined(byte[] first, byte[] second) {
    byte[] both = Arrays.copyOf(first, first.length + second.length);
    System.arraycopy(second, 0, both, first.length, second.length);
    return both;
  }
}
