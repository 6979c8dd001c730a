package dev.cascade.models.call;

import java.util.Collections;
import java.util.Map;

/** A caller that chooses the path of one call, and counts its attempts for itself. */
public interface Asker {
  /** The path, in place of the configured one. */
  String path();

  /** Headers beside the configured ones. */
  default Map<String, String> headers() {
    return Collections.emptyMap();
  }

  /** An attempt is sent. */
  void attempted();

  /** An attempt was answered with 429. */
  void rateLimited();

  /** The budget has denied a retry. */
  void retryDenied();
}
