package dev.cascade.models.jvm;

import dev.cascade.engine.LowLevel;
import dev.cascade.jvm.process.GuestJvm;
import dev.cascade.models.http.Connect;
import dev.cascade.models.http.Ending;
import dev.cascade.models.http.HttpRequest;
import dev.cascade.models.http.HttpResponse;
import dev.cascade.models.http.KeptRequest;
import dev.cascade.models.http.PortCheck;
import dev.cascade.node.Address;
import dev.cascade.node.Env;
import dev.cascade.node.Handshake;
import dev.cascade.node.MetricInfo;
import dev.cascade.node.Outcome;
import dev.cascade.node.Purpose;
import dev.cascade.node.ReplyTo;
import dev.cascade.node.WireMessage;
import dev.cascade.node.WireRequest;
import dev.cascade.node.internal.Hangup;
import dev.cascade.os.Step;
import dev.cascade.os.Timers;
import dev.cascade.os.net.HostNetwork;
import dev.cascade.os.tcp.Kernel;
import dev.cascade.os.tcp.Label;
import dev.cascade.os.tcp.Packet;
import dev.cascade.os.tcp.Socket;
import dev.cascade.port.HttpCodec;
import java.net.ProtocolException;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.function.Consumer;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * A program's connection to a modelled server. A {@link Handshake} decides its connect. If the
 * server keeps connections, a {@link Connect} follows, whose end is the server's close.
 */
final class ModelConnection {
  static final MetricInfo CALLS =
      MetricInfo.counter(
              "jvm_http_calls_total",
              "The program's requests and failed connects to models, by outcome: success, error, timeout if it gave up, refused or reset.",
              "service",
              "target",
              "outcome")
          .role(MetricInfo.Role.CALLS);

  /** Only the program knows its timeouts. */
  private static final Duration UNTIL_CLOSED = Duration.ofDays(365);

  private final HostNetwork network;
  private final Env<Object> env;
  private final Timers timers;
  private final String target;
  private final Address server;
  private final Socket program;
  private final Socket socket;
  private final HttpSocket http;
  private final boolean isKept;

  /** The handshake or request that is under way. */
  private @Nullable ReplyTo open;

  private @Nullable ReplyTo connection;
  private boolean isFirst = true;
  private boolean isClosedByServer;
  private boolean isClosed;
  private boolean isReset;

  ModelConnection(
      HostNetwork network,
      Timers timers,
      String target,
      Address server,
      Kernel.Pair pair,
      boolean isKept) {
    this.network = network;
    this.env = network.env();
    this.timers = timers;
    this.target = target;
    this.server = server;
    this.program = pair.client();
    this.socket = pair.server();
    this.http = new HttpSocket(socket, HttpCodec.ofServer());
    this.isKept = isKept;
  }

  /** Connects to a service of a cluster, which refuses that while it has no ready pod. */
  void openThroughService() {
    ask(Purpose.CONNECTION, replyTo -> new PortCheck(null, replyTo), reply -> open());
  }

  void open() {
    ask(Purpose.CONNECTION, Handshake::new, reply -> connected());
    http.relayProbes(env, Objects.requireNonNull(open), this::isForgotten, this::reset);
    socket.onChange(this::advance);
    advance();
  }

  /**
   * Sends a request. Without a reply, it breaks the program's connection or refuses its connect.
   */
  private void ask(
      Purpose purpose, Function<ReplyTo, WireRequest> request, Consumer<WireMessage> onReply) {
    env.request(
        purpose,
        server,
        replyTo -> {
          open = replyTo;
          return request.apply(replyTo);
        },
        UNTIL_CLOSED,
        outcome -> new Step(() -> ended(purpose, afterOutage(purpose, outcome), onReply)));
  }

  /** The model knows nothing of its outage, so its consent to a connect becomes a refusal here. */
  private Outcome afterOutage(Purpose purpose, Outcome outcome) {
    return purpose == Purpose.CONNECTION
            && outcome instanceof Outcome.Reply
            && network.meetsOutage(env.self(), server)
        ? new Outcome.Refused()
        : outcome;
  }

  private void ended(Purpose purpose, Outcome outcome, Consumer<WireMessage> onReply) {
    open = null;
    if (purpose == Purpose.REQUEST || !(outcome instanceof Outcome.Reply)) {
      env.metrics()
          .counter(
              CALLS.name(),
              "service",
              ((LowLevel) env).programHost().entry(),
              "target",
              target,
              "outcome",
              (isReset ? Ending.RESET : Ending.of(outcome)).label())
          .increment();
    }
    if (isClosed) {
      return;
    }
    if (outcome instanceof Outcome.Reply reply) {
      onReply.accept(reply.message());
    } else if (outcome instanceof Outcome.TimedOut) {
      program.fail(Socket.Failure.TIMED_OUT);
      close();
    } else {
      reset();
    }
  }

  private boolean isForgotten() {
    return (open != null && network.isForgotten(open))
        || (connection != null && network.isForgotten(connection));
  }

  private void reset() {
    isReset = true;
    socket.abort();
    close();
  }

  private void connected() {
    socket.write(Packet.Part.ACCEPT, "", Label.NONE);
    if (isKept) {
      env.request(
          Purpose.CONNECTION,
          server,
          replyTo -> {
            connection = replyTo;
            return new Connect(replyTo);
          },
          UNTIL_CLOSED,
          outcome -> new Step(this::closedByServer));
    }
  }

  /** The server's FIN may overtake its last response, so an open request keeps its own outcome. */
  private void closedByServer() {
    isClosedByServer = true;
    if (open == null && !isClosed) {
      close();
    }
  }

  private void advance() {
    if (open != null && !isClosed && socket.unreadBytes() > 0 && isForgotten()) {
      throw GuestJvm.refusal(
          "The program pipelines a request to (%s), which has given that connection up. The reset for it is not emulated. Maybe a shorter partition?"
              .formatted(target),
          List.of());
    }
    if (open == null && !socket.isFull()) {
      HttpCodec.Message request = read();
      if (request != null) {
        ask(
            Purpose.REQUEST,
            replyTo -> translate(request, replyTo),
            reply -> answer((HttpResponse) reply, request.keepsAlive()));
      }
    }
    boolean awaitsAnswer =
        (open != null || socket.isFull()) && !program.isClosed() && socket.error() == null;
    if (http.hasEnded() && !awaitsAnswer) {
      close();
    }
  }

  private HttpCodec.@Nullable Message read() {
    try {
      return http.read();
    } catch (ProtocolException unreadable) {
      throw GuestJvm.refusal(
          "The program sends %s to (%s), which a model cannot take. Maybe plain HTTP/1.1 with http://, or run that server as a JVM program too?"
              .formatted(unreadable.getMessage(), target),
          List.of());
    }
  }

  private WireRequest translate(HttpCodec.Message message, ReplyTo replyTo) {
    HttpRequest request =
        HttpMessages.toRequest(message, replyTo, ((LowLevel) env).programHost().entry());
    return connection == null ? request : new KeptRequest(request, connection, isFirst);
  }

  private void answer(HttpResponse response, boolean isWanted) {
    boolean stays = isWanted && isKept && !isClosedByServer;
    isFirst = false;
    http.write(HttpMessages.of(response, stays));
    if (stays) {
      advance();
    } else {
      close();
    }
  }

  private void close() {
    isClosed = true;
    http.close();
    if (open != null) {
      env.giveUp(open);
      if (program.isConnected()) {
        env.send(server, new Hangup(open));
      }
    }
    ReplyTo kept = connection;
    if (kept != null && !isClosedByServer) {
      env.send(server, new Connect.Close(kept));
      timers.after(Socket.FIN_WAIT_NANOS, () -> env.giveUp(kept));
    }
  }
}
