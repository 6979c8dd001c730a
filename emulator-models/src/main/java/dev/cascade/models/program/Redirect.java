package dev.cascade.models.program;

import java.net.URI;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * The place to which a program's answer sends its client. No API.
 *
 * @param path includes any query
 * @param isAbsolute whether the answer has named a scheme
 */
public record Redirect(String host, int port, String path, boolean isTls, boolean isAbsolute) {
  /** Characters that Go accepts in a URL, and Java does not. */
  private static final Pattern UNESCAPED = Pattern.compile("[ \"<>\\\\^`{|}]");

  /**
   * Resolves a location against the request's URL; null if it has no host.
   *
   * @throws IllegalArgumentException if one of them is no URL
   */
  public static @Nullable Redirect of(String requested, String location) {
    URI given = uriOf(location);
    URI next = uriOf(requested).resolve(given);
    if (next.getHost() == null) {
      return null;
    }
    boolean isTls = next.getScheme().equalsIgnoreCase("https");
    return new Redirect(
        next.getHost(),
        next.getPort() >= 0 ? next.getPort() : isTls ? 443 : 80,
        (next.getRawPath().isEmpty() ? "/" : next.getRawPath())
            + (next.getRawQuery() == null ? "" : "?" + next.getRawQuery()),
        isTls,
        given.isAbsolute());
  }

  private static URI uriOf(String text) {
    return URI.create(
        UNESCAPED.matcher(text).replaceAll(one -> "%%%02X".formatted((int) one.group().charAt(0))));
  }
}
