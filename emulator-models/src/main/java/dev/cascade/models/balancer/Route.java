package dev.cascade.models.balancer;

import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import com.fasterxml.jackson.annotation.JsonUnwrapped;
import dev.cascade.node.Durations;
import dev.cascade.node.Meaning;
import dev.cascade.node.Means;
import dev.cascade.node.PathPattern;
import dev.cascade.node.Timeout;
import java.util.Locale;
import java.util.Objects;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Sends the requests for some paths, or for a virtual host, to one target. */
public record Route(
    @JsonPropertyDescription(
            "Path or pattern of the requests, such as /orders/{id} or /orders/**. If it and the"
                + " prefix are absent, all paths match.")
        @Nullable String path,
    @JsonPropertyDescription(
            "Text with which the path begins, as in nginx's location: /ship takes /ship/1 and"
                + " /shipping. Set either path or prefix.")
        @Nullable String prefix,
    @JsonPropertyDescription(
            "Host header of the requests, compared without case and port; *.example.org takes all"
                + " its subdomains. If absent, all hosts match.")
        @Nullable String host,
    @Means(Meaning.SHAPE)
        @JsonPropertyDescription("Name of the topology entry that gets these requests.")
        String target,
    @Means(Meaning.TIMEOUT)
        @JsonPropertyDescription("Timeout of these requests, or none; the balancer's if absent.")
        @Nullable Timeout timeout,
    @JsonUnwrapped RouteExtras extras) {
  private static final String SUBDOMAINS = "*.";

  public Route {
    if (path != null && prefix != null) {
      throw new IllegalArgumentException(
          "The route to (%s) has a path (%s) and a prefix (%s). Maybe make two routes?"
              .formatted(target, path, prefix));
    }
    requireSlash("path", path);
    requireSlash("prefix", prefix);
    if (prefix != null && !PathPattern.isLiteral(prefix)) {
      throw new IllegalArgumentException(
          "The prefix (%s) is plain text, not a pattern. Maybe write it as the path?"
              .formatted(prefix));
    }
    if (host != null && !host.matches("(\\*\\.)?[A-Za-z0-9_][A-Za-z0-9_.-]*")) {
      throw new IllegalArgumentException(
          "The host (%s) must be a name without scheme, port or path. Maybe shop.example, or *.shop.example?"
              .formatted(host));
    }
    if (timeout != null) {
      Durations.requirePositive("timeout", timeout.duration());
    }
  }

  private static void requireSlash(String key, @Nullable String text) {
    if (text != null && !text.startsWith("/")) {
      throw new IllegalArgumentException(
          "The %s (%s) of a route must begin with a slash. Maybe /%s?".formatted(key, text, text));
    }
  }

  /** Returns the route that takes every request. */
  static Route toAll(String target) {
    return new Route(null, null, null, target, null, RouteExtras.NONE);
  }

  boolean takesPath(String asked) {
    return prefix != null
        ? PathPattern.withoutMethod(asked).startsWith(prefix)
        : path == null || PathPattern.matches(path, asked);
  }

  /** Whether it takes requests with this Host header, which is empty if they have none. */
  boolean takesHost(String header) {
    if (host == null) {
      return true;
    }
    int port = header.indexOf(':');
    String asked = (port < 0 ? header : header.substring(0, port)).toLowerCase(Locale.ROOT);
    String wanted = host.toLowerCase(Locale.ROOT);
    return wanted.startsWith(SUBDOMAINS)
        ? asked.endsWith(wanted.substring(1))
        : asked.equals(wanted);
  }

  /** Whether it takes some path that matches a pattern. */
  boolean mayTake(String pattern) {
    return prefix != null
        ? PathPattern.mayStartWith(pattern, prefix)
        : path == null || PathPattern.overlaps(path, pattern);
  }

  /** Whether it is certain to take every path that matches a pattern. */
  boolean takesAll(String pattern) {
    if (path != null) {
      return includes(path, pattern);
    }
    // /a/** also matches /a, which the prefix /a/ does not take.
    String bare = PathPattern.withoutMethod(pattern);
    return takesPath(bare) && (bare.equals("/**") || !bare.equals(prefix + "**"));
  }

  /** Whether a pattern matches every path that another does. */
  static boolean includes(String wide, String narrow) {
    return PathPattern.matches(wide, narrow)
        && (!narrow.endsWith("/**")
            || (wide.endsWith("/**") && wide.split("/").length <= narrow.split("/").length));
  }

  /** Whether it is certain to take every request that a later route would. */
  boolean covers(Route later) {
    if (!takesHost(Objects.requireNonNullElse(later.host, ""))) {
      return false;
    }
    if (later.path != null) {
      return takesAll(later.path);
    }
    String start = Objects.requireNonNullElse(later.prefix, "/");
    return path == null
        ? takesPath(start)
        : includes(path, start.substring(0, start.lastIndexOf('/')) + "/**");
  }

  /** Its conditions, for messages. */
  String words() {
    String words =
        Stream.of(host, path, prefix).filter(Objects::nonNull).collect(Collectors.joining());
    return words.isEmpty() ? "/**" : words;
  }
}
