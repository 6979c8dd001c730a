package dev.cascade.models.service;

import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import dev.cascade.models.http.Content;
import dev.cascade.models.http.Headers;
import dev.cascade.models.http.HttpResponse;
import dev.cascade.node.HeaderRules;
import dev.cascade.node.Scales;
import dev.cascade.node.Scaling;
import dev.cascade.node.Size;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** An endpoint's answer to the requests that it has served. */
public record Response(
    @Scales(Scaling.SAME)
        @JsonProperty(defaultValue = "200")
        @JsonPropertyDescription("Status, from 200 to 599; callers count 400 and above as failed.")
        int status,
    @JsonPropertyDescription(
            "Headers that real clients get; {id} stands for that variable of the path. Emulated callers read only Retry-After, in seconds.")
        Map<String, String> headers,
    @JsonPropertyDescription(
            "Text that real clients get, in UTF-8; {id} stands for that variable of the path. Its size as written replaces the responseBody. They get an empty body if absent.")
        @Nullable String body) {
  private static final List<Integer> WITHOUT_BODY = List.of(204, 205, 304);

  public Response {
    headers = HeaderRules.ofResponse(headers);
    if (status < 200 || status > 599) {
      throw new IllegalArgumentException(
          "The status (" + status + ") must be from 200 to 599. Maybe 200?");
    }
    if (body != null && WITHOUT_BODY.contains(status)) {
      throw new IllegalArgumentException(
          "The body cannot be sent with the status (" + status + "). Maybe leave it out?");
    }
  }

  /** Returns it as a message, of the given size unless it has a body. */
  HttpResponse message(Size size) {
    Content content = new Content(Headers.of(headers), body == null ? "" : body);
    return body == null ? content.response(status, (int) size.bytes()) : content.response(status);
  }
}
