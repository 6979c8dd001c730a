package dev.cascade.models.http;

import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import dev.cascade.node.Durations;
import dev.cascade.node.IdleKey;
import dev.cascade.node.Meaning;
import dev.cascade.node.Means;
import dev.cascade.node.Offer;
import dev.cascade.node.Reference;
import dev.cascade.node.Surroundings;
import dev.cascade.node.Timeout;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/** Settings by which a client keeps connections open for further requests. */
public record ConnectionReuse(
    @JsonProperty(defaultValue = "http1")
        @JsonPropertyDescription(
            "Protocol of the connections: with http1 each carries one request at a time; with http2 or grpc one stays open and carries all requests of a process to the target.")
        Protocol protocol,
    @Means(Meaning.TIME_LIMIT)
        @JsonPropertyDescription(
            "Time after which the client closes an idle connection. With http1 and no maxConnectionAge, each request opens its own connection if this is absent, except for a pool to a pooler or to a database with a preset. Go's http.Transport has 90s, Envoy 1h.")
        @Nullable Duration idleTimeout,
    @JsonPropertyDescription(
            "Age from which the client starts no request on a connection, and closes it once it is idle; Envoy's max_connection_duration. If absent, nginx's 1h with http1, and no limit with http2 or grpc.")
        @Nullable Duration maxConnectionAge,
    @Means(Meaning.TIME_LIMIT)
        @JsonPropertyDescription(
            "Time without any answer after which a request's timeout also closes an http2 or grpc connection, as gRPC's keepalive pings would. If absent, 925s, after which Linux gives up (tcp_retries2).")
        @Nullable Duration silenceTimeout) {

  /** Each request has a connection of its own. */
  public static final ConnectionReuse NONE = new ConnectionReuse(Protocol.HTTP1, null, null, null);

  /** keepalive_time of nginx 1.19.10. */
  private static final Duration HTTP1_MAX_AGE = Duration.ofHours(1);

  /** The 15 retransmissions of tcp_retries2 take 924.6 s (Linux 6.1, ip-sysctl.rst). */
  private static final Duration TCP_GIVES_UP = Duration.ofSeconds(925);

  /** The protocol of a connection. */
  public enum Protocol {
    /** One request at a time. */
    HTTP1,
    /** Any number of requests side by side. */
    HTTP2,
    /** The same as HTTP/2, on which it runs. */
    GRPC
  }

  public ConnectionReuse {
    if (idleTimeout != null) {
      Durations.requirePositive("idleTimeout", idleTimeout);
    }
    if (maxConnectionAge != null) {
      Durations.requirePositive("maxConnectionAge", maxConnectionAge);
    }
    if (silenceTimeout != null) {
      Durations.requirePositive("silenceTimeout", silenceTimeout);
      if (protocol == Protocol.HTTP1) {
        throw new IllegalArgumentException(
            "The silenceTimeout ("
                + silenceTimeout
                + ") has no effect with http1, where each timeout closes its connection. Maybe protocol: grpc?");
      }
    }
  }

  /** Returns HTTP/1.1 with this idle timeout; a connection for each request if it is null. */
  public static ConnectionReuse idleFor(@Nullable Duration idleTimeout) {
    return new ConnectionReuse(Protocol.HTTP1, idleTimeout, null, null);
  }

  /** Whether a connection carries requests side by side. */
  public boolean multiplexes() {
    return protocol != Protocol.HTTP1;
  }

  /** Whether connections stay open. */
  public boolean keeps() {
    return multiplexes() || idleTimeout != null || maxConnectionAge != null;
  }

  /** The key because of which connections stay open, for messages. */
  public String cause() {
    if (multiplexes()) {
      return "protocol";
    }
    return idleTimeout == null ? "maxConnectionAge" : "idleTimeout";
  }

  /** Returns the reference to a target, whose model must keep connections if the client does. */
  public Reference reference(String target) {
    if (multiplexes()) {
      return Reference.to(target, "service", "balancer", "kubernetes").becauseOf(cause());
    }
    return keeps()
        ? Reference.to(
                target,
                "service",
                "balancer",
                "kubernetes",
                "database",
                "pooler",
                "cache",
                "work-queue",
                "jvm")
            .becauseOf(cause())
        : Reference.to(target);
  }

  /** Warns if the target closes the connections that an entry would keep. */
  public void check(String entry, String target, Surroundings others) {
    check(entry, cause(), target, others);
  }

  /** Like {@link #check(String, String, Surroundings)}, for a setting under another key. */
  public void check(String entry, String key, String target, Surroundings others) {
    Offer offer = others.offer(target);
    if (keeps() && !multiplexes() && offer.closesConnections() && offer.sessions() == null) {
      others.warning(
          entry,
          new IdleKey(
              key,
              target,
              "The %s has no effect: (%s) closes each connection after one request. Maybe give it a keepAliveTimeout?"
                  .formatted(key, target)));
    }
  }

  /** Returns a copy that keeps connections open, for ever unless a setting limits them. */
  public ConnectionReuse withoutDefaultAge() {
    return maxConnectionAge == null
        ? new ConnectionReuse(protocol, idleTimeout, Timeout.NONE.duration(), silenceTimeout)
        : this;
  }

  Duration lifetime() {
    if (maxConnectionAge != null) {
      return maxConnectionAge;
    }
    return multiplexes() ? Timeout.NONE.duration() : HTTP1_MAX_AGE;
  }

  Duration silenceLimit() {
    return silenceTimeout == null ? TCP_GIVES_UP : silenceTimeout;
  }
}
