package dev.cascade.os.decode;

import dev.cascade.engine.check.Meaning;
import dev.cascade.os.tcp.Label;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The bytes of one read or write, as a {@link Conversation} understands them.
 *
 * @param name null if no decoder knows them
 * @param httpRequestsBegun a connection's first request begins only as its first line ends
 * @param httpRequestsEnded the requests whose last byte is here; one that was answered before its
 *     body ends with the head of the next
 * @param httpStatuses those of the final responses whose head ends here
 */
public record Passage(
    @Nullable Label name,
    Meaning meaning,
    int httpRequestsBegun,
    int httpRequestsEnded,
    List<Integer> httpStatuses) {

  public boolean beginsHttpRequest() {
    return httpRequestsBegun > 0;
  }

  public boolean completesHttpRequest() {
    return httpRequestsEnded > 0;
  }
}
