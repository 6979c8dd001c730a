package dev.cascade.models.load;

import dev.cascade.models.http.Headers;
import dev.cascade.node.PathPattern;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** The bodies of a load's requests. */
final class RequestBody {
  private static final List<String> METHODS = List.of("POST", "PUT", "PATCH");

  private RequestBody() {}

  static boolean isSentTo(String path) {
    String method = PathPattern.method(path);
    return method != null && METHODS.contains(method);
  }

  /** Returns the header that carries a request's body; empty if it has none. */
  static Map<String, String> of(@Nullable String body, String path, long request) {
    return body == null || !isSentTo(path)
        ? Collections.emptyMap()
        : Collections.singletonMap(Headers.BODY, body.replace("{request}", Long.toString(request)));
  }
}
