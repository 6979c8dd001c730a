package dev.cascade.models.service;

import static dev.cascade.scenario.Settings.defaultOf;
import static dev.cascade.scenario.Settings.withDefaults;

import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import dev.cascade.models.call.Call;
import dev.cascade.node.Guess;
import dev.cascade.node.SameAs;
import dev.cascade.node.Size;
import dev.cascade.node.WorkerPool;
import dev.cascade.random.DurationDistribution;
import io.soabase.recordbuilder.core.RecordBuilder;
import java.time.Duration;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** A path that a server serves, with its costs and downstream calls. */
@RecordBuilder
public record Endpoint(
    @JsonPropertyDescription("Name of the endpoint in the paths of overlays, such as health.")
        @SameAs("path")
        String name,
    @JsonPropertyDescription(
            "HTTP path of the requests that the endpoint answers, such as /health.")
        String path,
    @JsonProperty(defaultValue = "0s")
        @JsonPropertyDescription(
            "CPU time of a request; it takes longer while others use the cores.")
        DurationDistribution cpu,
    @JsonProperty(defaultValue = "0s")
        @JsonPropertyDescription(
            "Additional time of a request without CPU, for I/O and remote calls. It keeps its"
                + " thread meanwhile, except with style: async.")
        DurationDistribution hold,
    @JsonPropertyDescription(
            "Maximum number of requests that the endpoint serves at once (a bulkhead); further ones"
                + " wait, and requests for other endpoints pass them. Only the server limits them"
                + " if absent.")
        @Nullable Integer maxConcurrency,
    @JsonPropertyDescription(
            "Calls that a request makes in turn after its cpu and hold time. It keeps its thread"
                + " meanwhile, except with style: async.")
        List<Call> calls,
    @Guess("no source")
        @JsonProperty(defaultValue = "2kB")
        @JsonPropertyDescription("Size of a response's body, which takes time on narrow links.")
        Size responseBody,
    @JsonPropertyDescription(
            "Name of the connectionPool of which a request holds one connection from its first"
                + " call to its last, like a database transaction; each call has its own"
                + " connection if absent.")
        @Nullable String transaction) {

  /** Maximum number of calls per endpoint, all of which may be parallel. */
  private static final int MAX_PARALLEL = WorkerPool.MAX_AWAITED;

  public Endpoint {
    calls = List.copyOf(calls);
    if (!path.startsWith("/")) {
      throw new IllegalArgumentException(
          "The path (" + path + ") must begin with '/'. Maybe /" + path + "?");
    }
    if (responseBody.bytes() > Integer.MAX_VALUE / 2) {
      throw new IllegalArgumentException(
          "The responseBody (" + responseBody + ") must be smaller than 1Gi.");
    }
    if (maxConcurrency != null && maxConcurrency < 1) {
      throw new IllegalArgumentException(
          "The maxConcurrency ("
              + maxConcurrency
              + ") must be at least 1: nothing would be served. Maybe leave the endpoint out?");
    }
    if (calls.size() > MAX_PARALLEL) {
      throw new IllegalArgumentException(
          "The calls (" + calls.size() + ") of an endpoint must not exceed " + MAX_PARALLEL + ".");
    }
    if (!calls.isEmpty() && calls.get(0).parallel()) {
      throw new IllegalArgumentException(
          "The call ("
              + calls.get(0).name()
              + ") is the first, and cannot be parallel to the one before it. Maybe set that"
              + " on the next one?");
    }
    if (transaction != null) {
      requireHeld(transaction, calls);
    }
  }

  /**
   * Checks that a transaction's pool has calls, and that they can share one connection in sequence.
   */
  private static void requireHeld(String transaction, List<Call> calls) {
    List<Call> held = calls.stream().filter(call -> call.uses(transaction)).toList();
    if (held.isEmpty()) {
      throw new IllegalArgumentException(
          "The transaction ("
              + transaction
              + ") must be the name of a connectionPool of one of the endpoint's calls.");
    }
    for (Call call : held) {
      if (call.parallel() || call.hedging() != null || call.cache() != null) {
        throw new IllegalArgumentException(
            "The call ("
                + call.name()
                + ") uses the connection that its transaction ("
                + transaction
                + ") holds, and cannot be parallel, hedged or cached. Maybe another pool?");
      }
    }
  }

  /** An endpoint whose calls have a connection each. */
  public Endpoint(
      String name,
      String path,
      DurationDistribution cpu,
      DurationDistribution hold,
      @Nullable Integer maxConcurrency,
      List<Call> calls,
      Size responseBody) {
    this(name, path, cpu, hold, maxConcurrency, calls, responseBody, null);
  }

  /** Creates an endpoint with no calls and the default response size. */
  public Endpoint(
      String name,
      String path,
      DurationDistribution cpu,
      DurationDistribution hold,
      @Nullable Integer maxConcurrency) {
    this(
        name,
        path,
        cpu,
        hold,
        maxConcurrency,
        List.of(),
        defaultOf(Endpoint.class, "responseBody"));
  }

  /** Returns a copy with calls. */
  public Endpoint calls(Call... newCalls) {
    return EndpointCopy.of(this).calls(List.of(newCalls)).build();
  }

  /** Returns a copy that holds one connection of the named pool during all calls. */
  public Endpoint transaction(String newTransaction) {
    return EndpointCopy.of(this).transaction(newTransaction).build();
  }

  /** An endpoint that only uses CPU, and may use all threads. */
  public static Endpoint cpu(String path, DurationDistribution cpu) {
    return withDefaults(EndpointCopy.builder()).name(path).path(path).cpu(cpu).build();
  }

  /** The expected time that a request occupies a thread, if there is CPU enough, without calls. */
  public Duration mean() {
    return cpu.mean().plus(hold.mean());
  }
}
