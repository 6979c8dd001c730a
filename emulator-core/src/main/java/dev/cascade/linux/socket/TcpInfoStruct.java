package dev.cascade.linux.socket;

import static java.util.concurrent.TimeUnit.NANOSECONDS;
import static java.util.concurrent.TimeUnit.SECONDS;

import dev.cascade.linux.ptrace.Struct;
import dev.cascade.os.net.TcpSocket;
import dev.cascade.os.tcp.TcpInfo;
import java.nio.ByteBuffer;

/** The struct tcp_info of Linux 4.4. The comments name its fields, without their prefix. */
final class TcpInfoStruct {
  private static final int BYTES = 144;

  /** The headers of IPv4 and of TCP with time stamps. */
  private static final int HEADER_BYTES = 52;

  private static final int ETHERNET_MTU = 1500;
  private static final int LOOPBACK_MTU = 65_535;

  private TcpInfoStruct() {}

  static byte[] of(TcpSocket socket, int mssBytes) {
    ByteBuffer all =
        Struct.ofSize(BYTES)
            .putInt(80, 10) // snd_cwnd: TCP_INIT_CWND
            .putInt(88, 3) // reordering: the default of tcp_reordering
            .putLong(104, -1) // pacing_rate
            .putLong(112, -1); // max_pacing_rate
    if (socket.isListening()) {
      all.put(0, (byte) TcpInfo.State.LISTEN.number)
          .putInt(24, socket.waitingConnections()) // unacked
          .putInt(28, socket.backlogLength()); // sacked
    } else {
      all.put(0, (byte) TcpInfo.State.CLOSE.number)
          .putInt(8, 1_000_000) // rto: TCP_TIMEOUT_INIT
          .putInt(16, mssBytes) // snd_mss
          .putInt(72, 250_000) // rttvar: a quarter of that timeout
          .putInt(76, Integer.MAX_VALUE); // snd_ssthresh: TCP_INFINITE_SSTHRESH
      socket.findConnection().ifPresent(connection -> put(all, connection.info(), mssBytes));
    }
    return Struct.bytesOf(all);
  }

  private static void put(ByteBuffer all, TcpInfo info, int mssBytes) {
    TcpInfo.Counts counts = info.counts();
    int mtu = info.isLoopback() ? LOOPBACK_MTU : ETHERNET_MTU;
    int timeouts = Math.max(0, info.retransmits() - 1); // the first is the tail loss probe
    all.put(0, (byte) info.state().number)
        .put(1, (byte) (timeouts > 0 ? 4 : 0)) // ca_state: TCP_CA_Loss or TCP_CA_Open
        .put(2, (byte) timeouts) // retransmits
        .put(4, (byte) timeouts) // backoff
        .putInt(12, info.bytesReceived() > 0 ? 40_000 : 0) // ato: TCP_ATO_MIN
        .putInt(20, mssBytes) // rcv_mss
        .putInt(24, info.state() == TcpInfo.State.SYN_SENT ? 1 : info.unacked())
        .putInt(32, timeouts > 0 ? info.unacked() : 0) // lost
        .putInt(36, Math.min(1, info.retransmits())) // retrans
        .putInt(44, (int) NANOSECONDS.toMillis(counts.dataSentNanos()))
        .putInt(52, (int) NANOSECONDS.toMillis(counts.dataReceivedNanos()))
        .putInt(56, (int) NANOSECONDS.toMillis(info.heardNanos()))
        .putInt(60, mtu)
        .putInt(64, info.receiveBufferBytes()) // rcv_ssthresh
        .putInt(80, info.window())
        .putInt(84, mtu - HEADER_BYTES) // advmss
        .putInt(96, info.receiveBufferBytes()) // rcv_space
        .putInt(100, counts.retransmits())
        .putLong(120, info.bytesAcked())
        .putLong(128, info.bytesReceived())
        .putInt(136, (int) counts.packetsOut())
        .putInt(140, (int) counts.packetsIn());
    if (counts.roundTripNanos() > 0) {
      long windowBytes = (long) info.window() * mssBytes;
      all.put(5, (byte) 7) // options: time stamps, SACK and window scaling
          .put(6, (byte) 0x77) // both scales, for the default of tcp_rmem
          .putInt(8, (int) NANOSECONDS.toMicros(info.timeoutNanos()))
          .putInt(68, (int) NANOSECONDS.toMicros(counts.roundTripNanos()))
          .putInt(72, (int) NANOSECONDS.toMicros(counts.deviationNanos()))
          // pacing_rate: two windows for each round trip (tcp_update_pacing_rate)
          .putLong(104, 2 * windowBytes * SECONDS.toNanos(1) / counts.roundTripNanos());
    }
  }
}
