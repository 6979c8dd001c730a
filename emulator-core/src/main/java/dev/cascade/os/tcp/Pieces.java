package dev.cascade.os.tcp;

import dev.cascade.os.tcp.Packet.Part;
import dev.cascade.random.RandomStream;

/** Cuts a write into segments, the first at a place that the seed picks. */
final class Pieces {
  /** The first bytes of an HTTP/2 client, also after an upgrade (RFC 9113, 3.4). */
  static final String HTTP2_PREFACE = "PRI * ";

  private static final int HTTP2_PREFACE_BYTES = 24;

  /** The largest segment that Linux hands to a network card (GSO_LEGACY_MAX_SIZE). */
  private static final int SEGMENT_BYTES_MAX = 65_536;

  /**
   * The share of small writes that are cut in two. More find careless readers sooner, at two
   * packets each.
   */
  private static final double CUT_RATIO = 0.125;

  private Pieces() {}

  /** Returns the length of the first piece; 0 for a write that is not cut. */
  static int drawCut(String bytes, RandomStream random) {
    int length = bytes.length();
    boolean isCut = length > Socket.MSS_BYTES || (length > 1 && random.chance(CUT_RATIO));
    int cut = isCut ? random.nextInt(1, Math.min(length, SEGMENT_BYTES_MAX)) : 0;
    // Servers choose their protocol by the first read, and no network cuts so early.
    return cut < HTTP2_PREFACE_BYTES && bytes.startsWith(HTTP2_PREFACE) ? 0 : cut;
  }

  static void write(Sender output, String bytes, int cut, Socket.Labels labels) {
    int length = bytes.length();
    if (cut > 0) {
      output.write(Part.PIECE, bytes.substring(0, cut), labels.of(cut, false));
    }
    for (int from = cut; from < length; from += SEGMENT_BYTES_MAX) {
      int to = Math.min(length, from + SEGMENT_BYTES_MAX);
      output.write(Part.DATA, bytes.substring(from, to), labels.of(to - from, to == length));
    }
  }
}
