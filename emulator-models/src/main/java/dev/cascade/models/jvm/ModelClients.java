package dev.cascade.models.jvm;

import dev.cascade.engine.LowLevel;
import dev.cascade.jvm.process.GuestJvm;
import dev.cascade.models.http.ClientConnections;
import dev.cascade.models.http.Connect;
import dev.cascade.models.http.Ending;
import dev.cascade.models.http.Headers;
import dev.cascade.models.http.HttpRequest;
import dev.cascade.models.http.HttpResponse;
import dev.cascade.models.http.KeptRequest;
import dev.cascade.models.http.PortCheck;
import dev.cascade.models.http.StreamId;
import dev.cascade.node.Env;
import dev.cascade.node.Handshake;
import dev.cascade.node.MetricInfo;
import dev.cascade.node.ReplyTo;
import dev.cascade.node.TcpRequest;
import dev.cascade.node.WireMessage;
import dev.cascade.node.internal.ProgramEnv;
import dev.cascade.os.Step;
import dev.cascade.os.Timers;
import dev.cascade.os.net.HostNetwork;
import dev.cascade.os.tcp.Socket;
import dev.cascade.port.HttpCodec;
import java.net.ProtocolException;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.apache.pekko.actor.typed.ActorRef;
import org.jspecify.annotations.Nullable;

/**
 * The connections of modelled clients to a program's HTTP port, and of a kubelet to any port of a
 * pod. A model sends its {@link Connect} and its first request side by side, so only the request
 * takes a place in the backlog.
 */
final class ModelClients {
  static final MetricInfo REQUESTS =
      MetricInfo.counter(
          "jvm_http_requests_total",
          "Requests of models that reached the httpPort, health checks too, by outcome: success, error, reset, or timeout if the caller had left.",
          "node",
          "outcome");

  static final MetricInfo CROSSED =
      MetricInfo.counter(
          "jvm_http_requests_reset_total",
          "Requests of models that were reset, as the program had closed their kept connection.",
          "node");

  /** Time until a write to a caller that has left draws a reset; a guess at a round trip. */
  private static final long RESET_NANOS = 1_000_000;

  private final HostNetwork network;
  private final Env<Object> env;
  private final Timers timers;
  private final @Nullable Integer httpPort;
  private final Set<String> withoutBodies;

  /** The unanswered {@link Connect}s, which the engine bounds. */
  private final Set<ReplyTo> held = new LinkedHashSet<>();

  /** The kept connections; the program's backlog and descriptors bound them. */
  private final Map<ReplyTo, Link> links = new LinkedHashMap<>();

  /** The kept connections that have ended in the last minute. */
  private final Map<ReplyTo, End> ended = new LinkedHashMap<>();

  private enum End {
    /** A real client would know of it, so a request that crosses it gets a new connection. */
    ANNOUNCED,
    /** A request that crosses it is reset. */
    SUDDEN
  }

  /**
   * Creates the port's side without connections.
   *
   * @param withoutBodies the entries whose requests have lost their real bodies and queries
   */
  ModelClients(
      HostNetwork network, Timers timers, @Nullable Integer httpPort, Set<String> withoutBodies) {
    this.network = network;
    this.env = network.env();
    this.timers = timers;
    this.httpPort = httpPort;
    this.withoutBodies = withoutBodies;
  }

  static boolean takes(Object message) {
    return message instanceof HttpRequest
        || message instanceof Handshake
        || message instanceof PortCheck
        || (message instanceof WireMessage wire && ClientConnections.isKept(wire));
  }

  boolean isClosedTo(TcpRequest request) {
    return request.opens()
        && !links.containsKey(request.socket())
        && !network.isOpenToOthers(portOf(request));
  }

  /** Returns 0, at which nobody listens, if neither the request nor the program names a port. */
  private int portOf(TcpRequest request) {
    if (request instanceof PortCheck check && check.port() != null) {
      return check.port();
    } else if (request instanceof HttpRequest http && http.headers().containsKey(Headers.PORT)) {
      return Integer.parseInt(http.headers().get(Headers.PORT));
    }
    return Objects.requireNonNullElse(httpPort, 0);
  }

  void handle(Object message) {
    env.serve(null); // the program that this wakes may work for any request

    if (message instanceof HttpRequest request) {
      connect(request, null, link -> link.send(request, request));
    } else if (message instanceof KeptRequest kept) {
      request(kept);
    } else if (message instanceof Handshake || message instanceof PortCheck) {
      TcpRequest handshake = (TcpRequest) message;
      connect(
          handshake,
          null,
          link -> {
            env.reply(handshake.replyTo(), new Handshake.Completed());
            link.leave();
          });
    } else if (message instanceof Connect connect) {
      if (ended.containsKey(connect.replyTo())) {
        env.reply(connect.replyTo(), new Connect.Closed());
      } else {
        held.add(connect.replyTo());
      }
    } else if (message instanceof Connect.Close close) {
      Optional.ofNullable(links.get(close.connection())).ifPresent(Link::leave);
      end(close.connection(), End.ANNOUNCED);
    }
  }

  private void request(KeptRequest kept) {
    ReplyTo id = kept.connection();
    Link link = links.get(id);
    End end = ended.get(id);
    Consumer<Link> send = one -> one.send(kept, kept.request());
    if (kept.multiplexed() || (link != null && link.open != null)) {
      throw refusal(
          "A model (%s) sends requests side by side on one connection, as in HTTP/2. Maybe protocol: http1?"
              .formatted(id.client().host()));
    } else if (link != null) {
      send.accept(link);
    } else if (end == End.ANNOUNCED) {
      connect(kept, null, send);
    } else if (end == null && (kept.first() || held.contains(id))) {
      connect(kept, id, send);
    } else {
      env.metrics()
          .counter(CROSSED.name(), "node", ((LowLevel) env).programHost().name())
          .increment();
      env.reset(kept, "connection-closed");
    }
  }

  private void connect(TcpRequest request, @Nullable ReplyTo kept, Consumer<Link> then) {
    if (network.meetsOutage(request.socket().client(), env.self())) {
      env.refuse(request, "closed");
      return;
    }
    int port = portOf(request);
    Socket socket = network.connectFromModel(request.socket(), port);
    if (socket != null) {
      Link link = new Link(socket, port, kept);
      socket.onChange(link::changed);
      link.http.relayProbes(env, kept == null ? request.replyTo() : kept, () -> false, link::reset);
      if (kept != null) {
        links.put(kept, link);
      }
      then.accept(link);
    } else if (network.isOpenToOthers(port)) {
      env.discard(request, "backlog-full");
    } else {
      env.refuse(request, "closed");
    }
  }

  private void end(ReplyTo kept, End end) {
    links.remove(kept);
    if (held.remove(kept)) {
      env.reply(kept, new Connect.Closed());
    }
    if (ended.putIfAbsent(kept, end) == null) {
      timers.after(Socket.FIN_WAIT_NANOS, () -> ended.remove(kept));
    }
  }

  private static RuntimeException refusal(String reason) {
    return GuestJvm.refusal(reason, List.of());
  }

  /** One socket to the program, with at most one open request. */
  private final class Link {
    private final Socket socket;
    private final HttpSocket http;
    private final int port;
    private final @Nullable ReplyTo kept;
    private @Nullable TcpRequest open;
    private Timers.@Nullable Timer timer;
    private Timers.@Nullable Timer callerTimeout;

    Link(Socket socket, int port, @Nullable ReplyTo kept) {
      this.port = port;
      this.socket = socket;
      this.http = new HttpSocket(socket, HttpCodec.ofClient());
      this.kept = kept;
    }

    void send(TcpRequest carrier, HttpRequest request) {
      if (StreamId.isAskedBy(request)) {
        throw refusal(
            "The load (%s) asks a program for a stream. Maybe leave the stream out?"
                .formatted(request.client()));
      } else if (withoutBodies.contains(request.client())) {
        throw refusal(
            "The requests of (%s) would reach a program without their bodies and queries. Maybe run that client as a JVM program too?"
                .formatted(request.client()));
      }
      try {
        http.write(
            HttpMessages.of(
                request, ((LowLevel) env).programHost().entry() + ":" + port, kept != null));
      } catch (IllegalArgumentException invalid) {
        throw refusal(
            "HTTP cannot carry the path or a header of the request (%s). Maybe write a space as %%20?\n%s"
                .formatted(request.route(), invalid.getMessage()));
      }
      open = carrier;
      if (kept == null) {
        ActorRef<Object> kernel = env.context().getSelf();
        ((ProgramEnv) env).onHangup(carrier.replyTo(), () -> kernel.tell(new Step(this::leave)));
      }
      long closesAt = env.closesAtNanos(carrier.replyTo());
      if (kept == null && network.pod() != null && closesAt != Long.MAX_VALUE) {
        // A service passes no hangup on.
        callerTimeout = timers.after(Math.max(0, closesAt - env.monotonicNanos()), this::leave);
      }
    }

    /** Sends the caller's FIN. It reads on, so that an answer counts as late. */
    void leave() {
      socket.shutdownOutput();
    }

    void changed() {
      TcpRequest request = open;
      boolean hasBytes = socket.unreadBytes() > 0;
      if (request != null) {
        if (hasBytes && socket.hasSentFin() && timer == null) {
          timer = timers.after(RESET_NANOS, this::reset);
        }
        readAnswer(request);
      } else if (hasBytes || http.hasEnded()) {
        close(End.SUDDEN);
      }
    }

    private void reset() {
      socket.abort();
      changed();
    }

    private void readAnswer(TcpRequest request) {
      HttpCodec.Message answer;
      try {
        answer = http.read();
      } catch (ProtocolException unreadable) {
        throw refusal(
            "The program answers (%s) with %s, which a model cannot take. Maybe another httpPort than %d, or another path?"
                .formatted(request.route(), unreadable.getMessage(), port));
      }
      if (answer != null) {
        HttpResponse response = HttpMessages.toResponse(answer);
        finish(response.succeeded() ? Ending.SUCCESS : Ending.ERROR);
        env.reply(request.replyTo(), response);
        if (kept == null || !answer.keepsAlive() || socket.hasSentFin()) {
          close(End.ANNOUNCED);
        } else {
          changed();
        }
      } else if (http.hasEnded()) {
        finish(Ending.RESET);
        env.reset(request, "connection-closed");
        close(End.SUDDEN);
      }
    }

    private void finish(Ending ending) {
      open = null;
      Stream.of(timer, callerTimeout).filter(Objects::nonNull).forEach(Timers.Timer::cancel);
      env.metrics()
          .counter(
              REQUESTS.name(),
              "node",
              ((LowLevel) env).programHost().name(),
              "outcome",
              (socket.hasSentFin() ? Ending.TIMEOUT : ending).label())
          .increment();
    }

    private void close(End end) {
      http.close();
      if (kept != null) {
        end(kept, end);
      }
    }
  }
}
