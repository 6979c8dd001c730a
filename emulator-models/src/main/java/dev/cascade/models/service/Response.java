package dev.cascade.models.service;

import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import dev.cascade.models.http.Content;
import dev.cascade.models.http.Headers;
import dev.cascade.models.http.HttpResponse;
import dev.cascade.node.Size;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** An endpoint's answer to the requests that it has served. */
public record Response(
    @JsonProperty(defaultValue = "200")
        @JsonPropertyDescription("Status, from 200 to 599; callers count 400 and above as failed.")
        int status,
    @JsonPropertyDescription(
            "Headers that real clients get. Emulated callers read only Retry-After, in seconds.")
        Map<String, String> headers,
    @JsonPropertyDescription(
            "Text that real clients get, in UTF-8; its size replaces the responseBody. They get an empty body if absent.")
        @Nullable String body) {
  /** A token of RFC 9110, section 5.6.2. */
  private static final Pattern NAME = Pattern.compile("[-!#$%&'*+.^_`|~0-9a-z]+");

  private static final Pattern VALUE = Pattern.compile("([!-~]([ \t!-~]*[!-~])?)?");
  private static final Pattern SECONDS = Pattern.compile("[0-9]{1,9}");
  private static final List<String> FRAMING =
      List.of("connection", "content-length", "transfer-encoding");
  private static final List<Integer> WITHOUT_BODY = List.of(204, 205, 304);

  public Response {
    headers = Headers.of(headers);
    if (status < 200 || status > 599) {
      throw new IllegalArgumentException(
          "The status (" + status + ") must be from 200 to 599. Maybe 200?");
    }
    if (body != null && WITHOUT_BODY.contains(status)) {
      throw new IllegalArgumentException(
          "The body cannot be sent with the status (" + status + "). Maybe leave it out?");
    }
    headers.forEach(Response::check);
  }

  private static void check(String name, String value) {
    if (!NAME.matcher(name).matches() || !VALUE.matcher(value).matches()) {
      throw new IllegalArgumentException(
          "The headers have (%s), which HTTP cannot carry. Maybe remove spaces from its name, and line breaks or letters beyond ASCII from its value?"
              .formatted(name));
    }
    if (FRAMING.contains(name)) {
      throw new IllegalArgumentException(
          "The headers have (%s), which the server sets itself. Maybe leave it out?"
              .formatted(name));
    }
  }

  private static int utf8Bytes(int character) {
    return character < 0x80 ? 1 : character < 0x800 ? 2 : character < 0x10000 ? 3 : 4;
  }

  /** Returns it as a message, of the given size unless it has a body. */
  HttpResponse message(Size size) {
    String wait = headers.getOrDefault("retry-after", "");
    return new HttpResponse(
        status,
        body == null ? (int) size.bytes() : body.codePoints().map(Response::utf8Bytes).sum(),
        SECONDS.matcher(wait).matches() ? Duration.ofSeconds(Long.parseLong(wait)).toNanos() : 0,
        new Content(Headers.of(headers), body == null ? "" : body));
  }
}
