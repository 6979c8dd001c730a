package dev.cascade.linux;

import static java.util.concurrent.TimeUnit.NANOSECONDS;

import dev.cascade.linux.ptrace.Struct;
import dev.cascade.os.net.TcpSocket;
import dev.cascade.os.tcp.TcpInfo;
import java.nio.ByteBuffer;

/** The struct tcp_info of Linux 4.4. The figures of congestion control are 0. */
final class TcpInfoStruct {
  private static final int BYTES = 144;

  private TcpInfoStruct() {}

  static byte[] of(TcpSocket socket, int mssBytes) {
    ByteBuffer all = Struct.ofSize(BYTES).put(0, (byte) TcpInfo.State.CLOSE.number);
    if (socket.isListening()) {
      all.put(0, (byte) TcpInfo.State.LISTEN.number)
          .putInt(24, socket.waitingConnections()) // tcpi_unacked
          .putInt(28, socket.backlogLength()); // tcpi_sacked
    }
    socket.findConnection().ifPresent(connection -> put(all, connection.info(), mssBytes));
    return Struct.bytesOf(all);
  }

  private static void put(ByteBuffer all, TcpInfo info, int mssBytes) {
    all.put(0, (byte) info.state().number)
        .put(2, (byte) info.retransmits())
        .putInt(8, (int) NANOSECONDS.toMicros(info.timeoutNanos()))
        .putInt(16, mssBytes) // tcpi_snd_mss
        .putInt(20, mssBytes) // tcpi_rcv_mss
        .putInt(24, info.unacked())
        .putInt(44, (int) NANOSECONDS.toMillis(info.dataSentNanos()))
        .putInt(52, (int) NANOSECONDS.toMillis(info.dataReceivedNanos()))
        .putInt(56, (int) NANOSECONDS.toMillis(info.heardNanos()))
        .putInt(68, (int) NANOSECONDS.toMicros(info.roundTripNanos()))
        .putInt(100, info.totalRetransmits())
        .putLong(120, info.bytesAcked())
        .putLong(128, info.bytesReceived());
  }
}
