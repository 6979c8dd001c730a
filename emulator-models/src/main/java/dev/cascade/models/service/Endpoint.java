package dev.cascade.models.service;

import static dev.cascade.scenario.Settings.defaultOf;
import static dev.cascade.scenario.Settings.withDefaults;

import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import dev.cascade.models.call.Call;
import dev.cascade.models.call.CallList;
import dev.cascade.models.http.HttpResponse;
import dev.cascade.models.http.Methods;
import dev.cascade.models.http.RateLimit;
import dev.cascade.models.limit.Take;
import dev.cascade.node.Guess;
import dev.cascade.node.Meaning;
import dev.cascade.node.Means;
import dev.cascade.node.MemoryUse;
import dev.cascade.node.PathPattern;
import dev.cascade.node.Ratio;
import dev.cascade.node.SameAs;
import dev.cascade.node.Scales;
import dev.cascade.node.Scaling;
import dev.cascade.node.Size;
import dev.cascade.random.DurationDistribution;
import io.soabase.recordbuilder.core.RecordBuilder;
import java.util.List;
import java.util.function.ToDoubleBiFunction;
import org.jspecify.annotations.Nullable;

/** A path that a server serves, with its costs and downstream calls. */
@RecordBuilder
public record Endpoint(
    @JsonPropertyDescription("Name of the endpoint in the paths of overlays, such as health.")
        @SameAs("path")
        String name,
    @JsonPropertyDescription(
            "HTTP path of the requests that the endpoint answers, such as /health. In a pattern, {id} stands for one segment and a last ** for the rest; an exact path comes before patterns, and these are tried in order.")
        String path,
    @Means(Meaning.WORK)
        @Scales(Scaling.COST)
        @JsonProperty(defaultValue = "0s")
        @JsonPropertyDescription(
            "CPU time of a request; it takes longer while others use the cores.")
        DurationDistribution cpu,
    @Means(Meaning.WORK)
        @JsonProperty(defaultValue = "0s")
        @JsonPropertyDescription(
            "Additional time of a request without CPU, for I/O and remote calls. It keeps its"
                + " thread meanwhile, except with style: async.")
        DurationDistribution hold,
    @Scales(Scaling.LIMIT)
        @JsonPropertyDescription(
            "Maximum number of requests that the endpoint serves at once (a bulkhead); further ones"
                + " wait, and requests for other endpoints pass them. Only the server limits them"
                + " if absent.")
        @Nullable Integer maxConcurrency,
    @Means(Meaning.CALLS)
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
        @Nullable String transaction,
    @JsonProperty(defaultValue = "0%")
        @JsonPropertyDescription(
            "Share of the requests that are answered with 500 although all their work and calls"
                + " succeeded.")
        Ratio errorRate,
    @JsonPropertyDescription("Rate limit of this endpoint, beside the server's; none if absent.")
        @Nullable RateLimit rateLimit,
    @Scales(Scaling.BYTES)
        @JsonProperty(defaultValue = "0B")
        @JsonPropertyDescription(
            "Memory that a request uses while it is served, on top of the server's"
                + " memory.perRequest.")
        Size extraMemory,
    @JsonProperty(defaultValue = "false")
        @JsonPropertyDescription(
            "Keeps the request's event loop during its hold time and calls, as synchronous code does; for style: async.")
        boolean blocking,
    @Means(Meaning.JOBS)
        @JsonPropertyDescription(
            "Job of which each served request leaves one more copy running until the program ends, like a timer or a watch that is never stopped; none if absent.")
        @Nullable Job leakedJob,
    @JsonPropertyDescription(
            "Status, headers and body of its answers; 200 without content if absent.")
        @Nullable Response response,
    @JsonPropertyDescription(Handler.TAKES) List<Take> takes,
    @JsonPropertyDescription(
            "HTTP method that the endpoint answers, such as POST; any if absent. GET also takes HEAD, and callers that name no method.")
        @Nullable String method) {

  public Endpoint {
    takes = List.copyOf(takes);
    Methods.requireValid(method);
    Take.requireNoCallee(takes);
    calls = List.copyOf(calls);
    if (name.equals(path)) {
      name = PathPattern.withMethod(method, path);
    }
    if (PathPattern.method(path) != null) {
      throw new IllegalArgumentException(
          "The path (%s) of an endpoint takes no method. Maybe method: %s, path: %s?"
              .formatted(path, PathPattern.method(path), PathPattern.withoutMethod(path)));
    }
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
    MemoryUse.requirePlausible("extraMemory", extraMemory);
    new CallList(calls).checkFlow();
    if (transaction != null) {
      new CallList(calls).requireHeld(transaction);
    }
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
        defaultOf(Endpoint.class, "responseBody"),
        null,
        defaultOf(Endpoint.class, "errorRate"),
        null,
        defaultOf(Endpoint.class, "extraMemory"),
        false,
        null,
        null,
        List.of(),
        null);
  }

  /** Its path, after its method if it has one; metrics and callers know it by this text. */
  String route() {
    return PathPattern.withMethod(method, path);
  }

  /** The answer to a request that has succeeded. */
  HttpResponse answer() {
    return response == null
        ? new HttpResponse(HttpResponse.OK.status(), (int) responseBody.bytes())
        : response.message(responseBody);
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

  /** Returns the mean CPU seconds of a request, the work between its calls included. */
  public double cpuSeconds() {
    return cpu.mean().toNanos() / 1e9 + new CallList(calls).cpuSeconds();
  }

  /**
   * Returns the mean seconds that a request occupies its thread if nothing queues.
   *
   * @param answers seconds until a target answers a request for a path
   */
  public double seconds(ToDoubleBiFunction<String, String> answers) {
    return cpu.mean().plus(hold.mean()).toNanos() / 1e9 + new CallList(calls).seconds(answers);
  }
}
