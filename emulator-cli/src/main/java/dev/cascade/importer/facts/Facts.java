package dev.cascade.importer.facts;

import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import com.fasterxml.jackson.annotation.JsonUnwrapped;
import dev.cascade.scenario.config.ByName;
import dev.cascade.scenario.config.Located;
import dev.cascade.scenario.guide.ScenarioSchema;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The content of system.yaml. */
public record Facts(
    @JsonPropertyDescription("All services that get requests from outside.")
        @Nullable List<Located<String>> users,
    @JsonProperty(defaultValue = "{}")
        @JsonPropertyDescription("Services that import does not find.")
        ByName<Part> add,
    @JsonPropertyDescription("Services, and paths such as web/old, to leave out.")
        List<Located<String>> remove,
    @JsonProperty(defaultValue = "{}")
        @JsonPropertyDescription("Facts about services that import finds.")
        ByName<Part> services) {

  /** The JSON Schema of the file. */
  public static String schema() {
    return ScenarioSchema.ofRecord("Cascade facts", Facts.class);
  }

  /** The added services, then the others. */
  public List<ByName.Item<Part>> parts() {
    return Stream.concat(add.items().stream(), services.items().stream()).toList();
  }

  /** The facts of a service. */
  public record Part(
      @JsonPropertyDescription("A kind, such as server, worker or database, or a product.")
          @Nullable Located<String> kind,
      @JsonPropertyDescription("Whether others run it; true for an added service.")
          @Nullable Boolean outside,
      @JsonPropertyDescription("Folder with its source.") @Nullable Located<String> folder,
      @JsonPropertyDescription("Number of replicas.") @Nullable Located<Value> replicas,
      @JsonPropertyDescription("Number of worker processes of each replica.")
          @Nullable Located<Value> processes,
      @JsonPropertyDescription("Requests or jobs that each process serves at once.")
          @Nullable Located<Value> threads,
      @JsonPropertyDescription("Time of a request after which its process is killed, or none.")
          @Nullable Located<Value> workerTimeout,
      @JsonPropertyDescription("Queue, broker or database from which it takes jobs.")
          @Nullable Located<String> consumes,
      @JsonProperty(defaultValue = "{}")
          @JsonPropertyDescription("Facts about single paths, also of health checks.")
          ByName<Requests> paths,
      @JsonUnwrapped Requests all) {}

  /** The facts of all requests to a service, or of those to one path. */
  public record Requests(
      @JsonPropertyDescription("Rate of requests from outside, such as about 20/s.")
          @Nullable Located<Value> rate,
      @JsonPropertyDescription("CPU time of a request.") @Nullable Located<Value> cpu,
      @JsonPropertyDescription("Further time of a request, without CPU and calls.")
          @Nullable Located<Value> hold,
      @JsonProperty(defaultValue = "{}")
          @JsonPropertyDescription("Calls to add or change, by their targets.")
          ByName<Callee> calls,
      @JsonPropertyDescription("As calls, and removes all other calls.")
          @Nullable ByName<Callee> onlyCalls,
      @JsonPropertyDescription("Targets whose calls to remove.") List<Located<String>> neverCalls,
      @JsonPropertyDescription("File and line that show this; import warns if the file is gone.")
          @Nullable Located<String> source) {
    /** The calls under both keys. */
    public List<ByName.Item<Callee>> callees() {
      return Stream.concat(Stream.ofNullable(onlyCalls), Stream.of(calls))
          .flatMap(named -> named.items().stream())
          .toList();
    }
  }

  /** The facts of the calls to one target. */
  public record Callee(
      @JsonPropertyDescription("Path that it asks of the target.") @Nullable Located<String> path,
      @JsonPropertyDescription("Timeout of each attempt, or none.")
          @Nullable Located<Value> timeout,
      @JsonPropertyDescription("Number of attempts after the first.")
          @Nullable Located<Value> retries,
      @JsonPropertyDescription("Share of the requests that make the call, such as 10%.")
          @Nullable Located<Value> share,
      @JsonPropertyDescription("Number of times that a request makes the call.")
          @Nullable Located<Value> repeat,
      @JsonPropertyDescription("Whether the request succeeds if the call fails.")
          @Nullable Located<Boolean> optional,
      @JsonPropertyDescription("Connections of each process to this target.")
          @Nullable Located<Value> pool,
      @JsonPropertyDescription("Circuit breaker; {} has the defaults.")
          @Nullable Located<Breaker> breaker,
      @JsonPropertyDescription("File and line that show this; import warns if the file is gone.")
          @Nullable Located<String> source) {}

  /** A circuit breaker; omitted keys have the defaults of Resilience4j. */
  public record Breaker(
      @JsonPropertyDescription("Name under which calls of a service share it.")
          @Nullable String name,
      @JsonPropertyDescription("Share of failed calls at which it opens.")
          @Nullable Located<Value> failures,
      @JsonPropertyDescription("Number of latest calls that it judges.")
          @Nullable Located<Value> window,
      @JsonPropertyDescription("Time for which it stays open.") @Nullable Located<Value> openFor) {}
}
