package dev.cascade.models.http;

import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import dev.cascade.node.Meaning;
import dev.cascade.node.Means;
import dev.cascade.node.Scales;
import dev.cascade.node.Scaling;
import io.soabase.recordbuilder.core.RecordBuilder;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** A client's retry policy. */
@RecordBuilder
public record Retries(
    @Means(Meaning.RETRIES)
        @Scales(Scaling.SAME)
        @JsonPropertyDescription(
            "Maximum number of retries of a request, the first attempt not counted.")
        int max,
    @JsonPropertyDescription("Wait before each retry; requests are repeated at once if absent.")
        @Nullable Backoff backoff,
    @JsonPropertyDescription(
            "Limit of all retries of a client in proportion to its requests; none if absent.")
        @Nullable RetryBudget budget,
    @Means(Meaning.RETRIES)
        @JsonPropertyDescription(
            "Failures after which a request is repeated: timeout, connect-failure, reset, 5xx,"
                + " disconnect, 5xx-answer, circuit-open or 429; all but 429 if absent. A retry after 429 waits at least for the response's Retry-After.")
        List<RetryOn> retryOn) {
  /** No request is sent twice. */
  public static final Retries NONE = new Retries(0, null, null, List.of());

  public Retries {
    if (max < 0) {
      throw new IllegalArgumentException(
          "The max (" + max + ") cannot be negative. Maybe 0 for no retries?");
    }
    retryOn = List.copyOf(retryOn);
  }

  /** Returns a policy that retries any failure immediately, up to {@code max} times. */
  public static Retries atOnce(int max) {
    return new Retries(max, null, null, List.of());
  }

  /** Returns a copy with the given backoff. */
  public Retries backoff(Backoff newBackoff) {
    return RetriesCopy.of(this).backoff(newBackoff).build();
  }

  /** Returns a copy with the given budget. */
  public Retries budget(RetryBudget newBudget) {
    return RetriesCopy.of(this).budget(newBudget).build();
  }

  /** Attempts that each request makes in the long run if all fail. */
  public double attemptsIfAllFail() {
    return 1 + (budget == null ? max : Math.min(max, budget.ratio().value()));
  }

  /** Whether the policy retries this failure. */
  public boolean retriesOn(RetryOn failure) {
    return retryOn.isEmpty()
        ? failure != RetryOn.TOO_MANY_REQUESTS
        : retryOn.stream().anyMatch(setting -> setting.covers(failure));
  }
}
