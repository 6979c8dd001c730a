package dev.cascade.models.jvm;

import dev.cascade.node.Env;
import dev.cascade.node.KeepaliveProbe;
import dev.cascade.node.Outcome;
import dev.cascade.node.Purpose;
import dev.cascade.node.ReplyTo;
import dev.cascade.os.Step;
import dev.cascade.os.tcp.Socket;
import dev.cascade.port.HttpCodec;
import java.net.ProtocolException;
import java.time.Duration;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/** A model's end of a connection with the program, which carries whole messages. */
final class HttpSocket {
  /** Bytes that the codec gets at once. Further pipelined requests stay in the socket's buffer. */
  private static final int READ_BYTES = Socket.MSS_BYTES;

  /** Bytes of a segment, by which a small receive buffer may overflow; a guess. */
  private static final int WRITE_BYTES = 16_384;

  /** Time after which the answer to a probe is ignored; a guess at the longest round trip. */
  private static final Duration PROBE_TIMEOUT = Duration.ofSeconds(30);

  private final Socket socket;
  private final HttpCodec codec;

  HttpSocket(Socket socket, HttpCodec codec) {
    this.socket = socket;
    this.codec = codec;
    socket.setBuffers(Socket.BUFFER_BYTES, Socket.BUFFER_BYTES);
  }

  /** Returns the program's next message; null if none is complete. */
  HttpCodec.@Nullable Message read() throws ProtocolException {
    HttpCodec.Message message = codec.next();
    while (message == null && socket.unreadBytes() > 0) {
      codec.receive(socket.read(READ_BYTES));
      message = codec.next();
    }
    flush();
    if (message == null && socket.hasGotFin()) {
      codec.receiveEnd();
      return codec.next();
    }
    return message;
  }

  void write(HttpCodec.Message message) {
    codec.send(message);
    flush();
  }

  private void flush() {
    String bytes = codec.output();
    for (int from = 0; from < bytes.length(); from += WRITE_BYTES) {
      socket.send(bytes.substring(from, Math.min(bytes.length(), from + WRITE_BYTES)));
    }
  }

  /**
   * Passes the program's keepalive probes on to the model's host.
   *
   * @param isForgotten whether that host has dropped the connection, though the model still runs
   */
  void relayProbes(
      Env<Object> env, ReplyTo connection, BooleanSupplier isForgotten, Runnable reset) {
    socket.onProbe(
        () ->
            env.request(
                Purpose.CONNECTION,
                socket.peer(),
                replyTo -> new KeepaliveProbe(replyTo, connection),
                PROBE_TIMEOUT,
                outcome -> new Step(() -> probed(outcome, isForgotten.getAsBoolean(), reset))));
  }

  private void probed(Outcome outcome, boolean isForgotten, Runnable reset) {
    if (outcome instanceof Outcome.Reply && !isForgotten) {
      socket.acknowledge();
    } else if (!(outcome instanceof Outcome.TimedOut)
        && !socket.isClosed()
        && !socket.hasSentFin()) {
      reset.run();
    }
  }

  /** Whether the program sends no more. */
  boolean hasEnded() {
    return socket.hasGotFin() || socket.error() != null;
  }

  void close() {
    socket.close();
  }
}
