package dev.cascade.models.kubernetes;

import dev.cascade.models.http.Headers;
import dev.cascade.models.http.HttpRequest;
import dev.cascade.models.http.HttpResponse;
import dev.cascade.models.program.Redirect;
import dev.cascade.node.ReplyTo;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * A kubelet's GET request to a pod, for a probe or a hook (pkg/probe/http/request.go).
 *
 * @param ip null for a modelled pod, which has no ports and gets only the stated headers
 * @param isTls whether a redirect has asked for HTTPS
 */
record PodCall(
    @Nullable String ip, int port, String path, Map<String, String> headers, boolean isTls) {
  /** The release that a kubelet names in its User-Agent. */
  private static final String VERSION = "1.33";

  /** Redirects at which a kubelet gives up (RedirectChecker in pkg/probe/http/http.go). */
  static final int REDIRECTS_MAX = 10;

  /** The statuses that Go's client follows (redirectBehavior in net/http/client.go). */
  private static final List<Integer> REDIRECTS = List.of(301, 302, 303, 307, 308);

  /**
   * Returns the first request of a probe or a hook.
   *
   * @param agent probe or lifecycle
   * @param port null for the pod's httpPort
   */
  static PodCall of(
      PodSpec pod,
      @Nullable String ip,
      String agent,
      @Nullable Integer port,
      String path,
      Map<String, String> stated) {
    if (ip == null) {
      return new PodCall(null, 0, path, stated, false);
    }
    Map<String, String> all = new TreeMap<>(stated);
    for (String name : List.of("user-agent", Headers.HOST)) { // Go sends only the first of these
      all.computeIfPresent(name, (_, lines) -> lines.split("\n", -1)[0]);
    }
    all.putIfAbsent("user-agent", "kube-%s/%s".formatted(agent, VERSION));
    all.putIfAbsent("accept", "*/*");
    List.of("user-agent", "accept", Headers.HOST).forEach(name -> all.remove(name, ""));
    int number =
        port != null ? port : Objects.requireNonNull(ContainerSettings.httpPortOf(pod.template()));
    return new PodCall(ip, number, path, all, false);
  }

  HttpRequest request(ReplyTo replyTo) {
    SortedMap<String, String> all = new TreeMap<>(headers);
    if (ip != null) {
      all.put(Headers.PORT, Integer.toString(port));
      all.putIfAbsent(Headers.HOST, ip + ":" + port);
    }
    long unknown = HttpRequest.UNKNOWN;
    return new HttpRequest(
        path, replyTo, unknown, unknown, unknown, Collections.unmodifiableSortedMap(all), "");
  }

  /**
   * Returns the request that follows an answer; empty unless that redirects to the pod's address
   * (RedirectChecker in pkg/probe/http/http.go).
   *
   * @throws IllegalArgumentException if its location is no URL
   */
  Optional<PodCall> after(@Nullable HttpResponse answer) {
    String location =
        ip != null && answer != null && REDIRECTS.contains(answer.status())
            ? answer.headers().get("location")
            : null;
    if (location == null) {
      return Optional.empty();
    }
    Redirect next = Redirect.of("http://%s:%d%s".formatted(ip, port, path), location);
    if (next == null || !next.host().equals(ip)) {
      return Optional.empty();
    }
    Map<String, String> kept = new TreeMap<>(headers);
    if (next.isAbsolute()) {
      kept.remove(Headers.HOST);
    }
    return Optional.of(new PodCall(ip, next.port(), next.path(), kept, next.isTls()));
  }
}
