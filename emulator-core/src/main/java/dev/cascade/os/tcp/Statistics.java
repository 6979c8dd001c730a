package dev.cascade.os.tcp;

import dev.cascade.os.tcp.Packet.Ack;
import dev.cascade.os.tcp.Packet.Part;
import dev.cascade.os.tcp.Packet.Segment;

/** The counters and times of a connection that only TCP_INFO reports; none steers its packets. */
final class Statistics {
  private long packetsOut;
  private long packetsIn;
  private int retransmits;
  private long dataSentNanos;
  private long dataReceivedNanos;
  private long smoothedNanos;
  private long deviationNanos;

  /** The segment whose round trip it measures; -1 for none. */
  private long timedNumber = -1;

  private long timedNanos;

  /** Begins with the SYN. */
  Statistics(boolean isServer, long nowNanos) {
    packetsIn = isServer ? 1 : 0;
    packetsOut = 1 - packetsIn;
    dataSentNanos = nowNanos;
    dataReceivedNanos = nowNanos;
    timedNanos = nowNanos;
  }

  /** Linux sends a delayed acknowledgement with the answer, so that counts as no packet. */
  static int packetsOf(Packet packet, int mssBytes) {
    return switch (packet) {
      case Segment segment -> Math.max(1, Math.ceilDiv(segment.bytes().length(), mssBytes));
      case Ack ack when ack.isDelayed() -> 0;
      default -> 1;
    };
  }

  void emitted(Packet packet, int mssBytes) {
    packetsOut += packetsOf(packet, mssBytes);
  }

  /** Notes the first transmission of a segment. */
  void sent(Segment segment, long nowNanos) {
    dataSentNanos = segment.bytes().isEmpty() ? dataSentNanos : nowNanos;
    if (timedNumber < 0) {
      timedNumber = segment.number();
      timedNanos = nowNanos;
    }
  }

  /** A repeated segment gives no round trip (Karn's rule). */
  void repeated(boolean isProbe) {
    retransmits += isProbe ? 0 : 1;
    timedNumber = -1;
  }

  void heard(Packet packet, int mssBytes, long nowNanos) {
    packetsIn += packetsOf(packet, mssBytes);
    if (packet instanceof Ack ack && timedNumber >= 0 && ack.next() > timedNumber) {
      timedNumber = -1;
      measured(nowNanos - timedNanos);
    } else if (packet instanceof Segment segment && !segment.bytes().isEmpty()) {
      dataReceivedNanos = nowNanos;
    } else if (packet instanceof Segment one && one.part() == Part.ACCEPT && smoothedNanos == 0) {
      measured(nowNanos - timedNanos);
    }
  }

  /** As in RFC 6298, 2. Linux counts at least 1 µs. */
  private void measured(long nanos) {
    long sample = Math.max(1_000, nanos);
    if (smoothedNanos == 0) {
      smoothedNanos = sample;
      deviationNanos = sample / 2;
    } else {
      deviationNanos += (Math.abs(sample - smoothedNanos) - deviationNanos) / 4;
      smoothedNanos += (sample - smoothedNanos) / 8;
    }
  }

  TcpInfo.Counts at(long nowNanos) {
    return new TcpInfo.Counts(
        packetsOut,
        packetsIn,
        retransmits,
        nowNanos - dataSentNanos,
        nowNanos - dataReceivedNanos,
        smoothedNanos,
        deviationNanos);
  }
}
