package dev.cascade.models.call;

import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import dev.cascade.node.Meaning;
import dev.cascade.node.Means;
import dev.cascade.node.Scales;
import dev.cascade.node.Scaling;
import dev.cascade.scenario.Settings;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The keys of a call that say how often it is made, who waits for it, and what follows it. */
public record Flow(
    @Scales(Scaling.SAME)
        @JsonProperty(defaultValue = "1")
        @JsonPropertyDescription(
            "Number of times that a request makes the call, or the mean: 2.3 is 3 times for 30% of"
                + " the requests and 2 for the others. A failure without a fallback ends the"
                + " repetitions.")
        double repeat,
    @Scales(Scaling.SAME)
        @JsonProperty(defaultValue = "1")
        @JsonPropertyDescription(
            "Number of a request's repetitions that run at once; 1 makes them in sequence.")
        int concurrency,
    @JsonProperty(defaultValue = "true")
        @JsonPropertyDescription(
            "Makes the request wait for the call. If false, the request goes on at once, and"
                + " neither its deadline nor the call's failure affects the other.")
        boolean await,
    @Scales(Scaling.BUFFER)
        @JsonPropertyDescription(
            "Maximum number of requests whose call is in progress in one process, with await:"
                + " false; further calls are dropped. If absent 1000, an assumption.")
        @Nullable Integer maxUnawaited,
    @JsonPropertyDescription("Work of the caller after each successful answer; none if absent.")
        @Nullable Work work,
    @Means(Meaning.CALLS)
        @JsonPropertyDescription(
            "Calls that follow this one as part of it: its share, parallel, repeat and await apply"
                + " to the whole sequence.")
        List<Call> then) {
  /** A call that is made once and awaited, with nothing after it. */
  public static final Flow ONCE = Settings.defaults(Flow.class);

  /** A guess: a goroutine or a future has no limit of its own. */
  private static final int DEFAULT_UNAWAITED = 1000;

  /** Sanity limit of repetitions, those of the calls that follow multiplied in. */
  private static final int MAX_REPEAT = 10_000;

  /** Sanity limit, the same as that of a server's requests in flight. */
  private static final int MAX_UNAWAITED = 100_000;

  public Flow {
    then = List.copyOf(then);
    if (!(repeat >= 1)) {
      throw new IllegalArgumentException(
          "The repeat (%s) must be at least 1. Maybe a share, for a call that only some requests make?"
              .formatted(shown(repeat)));
    }
    if (mostRepetitions(repeat, then) > MAX_REPEAT) {
      throw new IllegalArgumentException(
          "The repeat (%s), times that of any call under then, must not exceed %s."
              .formatted(shown(repeat), MAX_REPEAT));
    }
    if (concurrency < 1 || concurrency > Math.ceil(repeat)) {
      throw new IllegalArgumentException(
          "The concurrency (%s) must range from 1 to the repeat (%s). Maybe a connectionPool, to limit the calls of all requests?"
              .formatted(concurrency, shown(repeat)));
    }
    if (maxUnawaited != null && await) {
      throw new IllegalArgumentException(
          "The maxUnawaited (%s) applies only to a call that nobody awaits. Maybe await: false?"
              .formatted(maxUnawaited));
    }
    if (maxUnawaited != null && (maxUnawaited < 1 || maxUnawaited > MAX_UNAWAITED)) {
      throw new IllegalArgumentException(
          "The maxUnawaited (%s) must range from 1 to %s.".formatted(maxUnawaited, MAX_UNAWAITED));
    }
  }

  private static double mostRepetitions(double repeat, List<Call> then) {
    return Math.ceil(repeat)
        * then.stream()
            .map(Call::flow)
            .mapToDouble(flow -> mostRepetitions(flow.repeat, flow.then))
            .max()
            .orElse(1);
  }

  private static String shown(double number) {
    return String.valueOf(number).replaceFirst("\\.0$", "");
  }

  /** Returns the maximum number of unawaited calls in progress. */
  int unawaitedLimit() {
    return maxUnawaited == null ? DEFAULT_UNAWAITED : maxUnawaited;
  }

  /** Returns the mean number of rounds that the repetitions take if all are equally fast. */
  double meanRounds() {
    double fewer = Math.floor(repeat);
    double more = repeat - fewer;
    return (1 - more) * Math.ceil(fewer / concurrency)
        + more * Math.ceil((fewer + 1) / concurrency);
  }
}
