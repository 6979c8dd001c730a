package dev.cascade.models.load;

import static dev.cascade.scenario.Settings.defaultOf;
import static dev.cascade.scenario.Settings.withDefaults;

import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import com.fasterxml.jackson.annotation.JsonUnwrapped;
import dev.cascade.models.call.Call;
import dev.cascade.models.call.ClientPolicy;
import dev.cascade.models.call.Hedging;
import dev.cascade.models.discovery.Dns;
import dev.cascade.models.http.ConnectionReuse;
import dev.cascade.models.http.Headers;
import dev.cascade.models.http.Retries;
import dev.cascade.models.keys.KeyDistribution;
import dev.cascade.node.Durations;
import dev.cascade.node.Guess;
import dev.cascade.node.Meaning;
import dev.cascade.node.Means;
import dev.cascade.node.Rate;
import dev.cascade.node.Scales;
import dev.cascade.node.Scaling;
import dev.cascade.random.DurationDistribution;
import io.soabase.recordbuilder.core.RecordBuilder;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Load on an entry of the topology. Terms and executors follow k6. */
@RecordBuilder
@Scales.Complete
public record LoadConfig(
    @JsonPropertyDescription(
            "Executor that starts the requests: at a rate, by virtual users, by timers, or by real clients of a port (--expose).")
        Executor executor,
    @Means(Meaning.SHAPE)
        @JsonPropertyDescription(
            "Entry of the topology that receives the requests, or a service of a cluster, such as"
                + " cluster/web.")
        String target,
    @JsonPropertyDescription(
            "Path of all requests, which may begin with a method: POST /orders. Omit it for a mix of paths.")
        @Nullable String path,
    @JsonPropertyDescription("Mix of paths, in place of a single path.") List<PathWeight> paths,
    @Means(Meaning.RATE)
        @Scales(Scaling.RATE)
        @JsonPropertyDescription(
            "Number of requests per second of all hosts together, without retries; for"
                + " constant-arrival-rate.")
        @Nullable Rate rate,
    @Scales(Scaling.RATE)
        @JsonPropertyDescription("Rate before the first stage; for ramping-arrival-rate.")
        @Nullable Rate startRate,
    @JsonPropertyDescription(
            "Linear changes of the rate or of the number of users; for ramping-arrival-rate and"
                + " ramping-vus. The last level stays, where k6 would end.")
        List<Stage> stages,
    @JsonProperty(defaultValue = "poisson")
        @JsonPropertyDescription(
            "Pattern in which requests at a rate follow each other: independently, as those of many"
                + " users (poisson), or evenly, as in k6 (constant). With constant, each host has"
                + " its own phase.")
        Arrivals arrivals,
    @Scales(Scaling.SAME)
        @JsonPropertyDescription(
            "Number of virtual users on all hosts together, each with one request at a time; for"
                + " constant-vus.")
        @Nullable Integer vus,
    @JsonProperty(defaultValue = "0s")
        @JsonPropertyDescription(
            "Time that a virtual user waits before each request, the first included; for"
                + " constant-vus and ramping-vus.")
        DurationDistribution thinkTime,
    @Guess("a limit too high to be reached")
        @Scales(Scaling.BUFFER)
        @JsonProperty(value = "maxVUs", defaultValue = "" + LoadConfig.DEFAULT_MAX_VUS)
        @JsonPropertyDescription(
            "Maximum number of open requests on a host. Further requests at a rate or by timers are"
                + " counted, but not sent.")
        int maxVus,
    @Means(Meaning.TIMEOUT)
        @JsonProperty(defaultValue = "60s")
        @JsonPropertyDescription("Timeout after which an attempt is given up. The default is k6's.")
        Duration timeout,
    @Means(Meaning.RETRIES)
        @JsonPropertyDescription(
            "Rules by which failed attempts are repeated; omit them for no retries.")
        @Nullable Retries retries,
    @JsonProperty(defaultValue = "random")
        @JsonPropertyDescription(
            "Rule that chooses one of the target's addresses for each attempt: random or"
                + " round-robin.")
        Pick pick,
    @Scales(Scaling.SAME)
        @JsonProperty("startVUs")
        @JsonPropertyDescription("Number of virtual users before the first stage; for ramping-vus.")
        @Nullable Integer startVus,
    @JsonPropertyDescription(
            "Distribution from which each request draws its key; omit it for requests without"
                + " keys.")
        @Nullable KeyDistribution keys,
    @JsonPropertyDescription(
            "Settings by which each host looks up the name of a target whose addresses change."
                + " Without them, each change reaches the host at once.")
        @Nullable Dns dns,
    @Scales(Scaling.UNFIT)
        @JsonPropertyDescription(
            "Cron jobs or polling agents that send the requests; for the executor timers.")
        @Nullable Timers timers,
    @JsonPropertyDescription(
            "Settings by which each host keeps its connections open; omit them for a connection per attempt.")
        @Nullable ConnectionReuse connections,
    @JsonPropertyDescription(
            "Headers of each request, for the routes of a service. Servers pass them on in their calls, except Host.")
        Map<String, String> headers,
    @Scales(Scaling.UNFIT)
        @JsonPropertyDescription(
            "Makes each virtual user keep a long-lived connection, such as a WebSocket or a gRPC stream; its request is the handshake. For constant-vus and ramping-vus.")
        @Nullable Streaming stream,
    @JsonPropertyDescription(
            "Text of each POST, PUT and PATCH request, in UTF-8, which only a JVM program reads. {request} stands for the request's number, which its retries keep.")
        @Nullable String body,
    @JsonUnwrapped ClientPolicy policy) {
  /** Default limit of open requests per host. */
  public static final int DEFAULT_MAX_VUS = 100_000;

  /** How requests are started. */
  public enum Executor {
    /** At a constant rate, regardless of earlier responses (an open model). */
    CONSTANT_ARRIVAL_RATE,
    /** At a rate that changes in stages. */
    RAMPING_ARRIVAL_RATE,
    /** By a fixed number of users, each awaiting its response, then thinking (a closed model). */
    CONSTANT_VUS,
    /** By users whose number changes in stages. */
    RAMPING_VUS,
    /** By timers that go off at a fixed rate, together or spread. */
    TIMERS,
    /** By real programs, through a port that {@code --expose} opens. */
    REAL_CLIENTS
  }

  /** How requests at a rate follow each other. */
  public enum Arrivals {
    /** Independently, as those of many users do. */
    POISSON,
    /** Evenly spaced, as in k6; each host has its own phase. */
    CONSTANT
  }

  /** How the target address of each attempt is chosen. */
  public enum Pick {
    RANDOM,
    /** In turn, starting at a random address. */
    ROUND_ROBIN
  }

  /** Upper limit of users or timers; more would not fit in a machine's memory. */
  static final int MAX_USERS = 10_000_000;

  public LoadConfig {
    Dns.requireNoLookup(dns, "a load");
    paths = List.copyOf(paths);
    stages = List.copyOf(stages);
    headers = Headers.of(headers);
    if (connections != null && !connections.keeps()) {
      throw new IllegalArgumentException(
          "The connections would not stay open. Maybe idleTimeout: 90s, or protocol: http2?");
    }
    String callKey = policy.firstKey();
    if (stream != null) {
      requireStreamable(
          executor, retries != null ? "retries" : connections != null ? "connections" : callKey);
    }
    boolean isReal = executor == Executor.REAL_CLIENTS;
    if (isReal) {
      requireUnset("paths", path != null || !paths.isEmpty());
      requireUnset("retries", retries != null);
      requireUnset("body", body != null);
      requireUnset("connections", connections != null);
      requireUnset("timeout", !timeout.equals(defaultOf(LoadConfig.class, "timeout")));
      requireUnset("thinkTime", !thinkTime.mean().isZero());
      requireUnset("arrivals", arrivals != Arrivals.POISSON);
    }
    if ((path == null) == paths.isEmpty() && !isReal) {
      throw new IllegalArgumentException(
          "A load needs either path or paths"
              + (path == null ? "." : ", not both.")
              + " Maybe path: /?");
    }
    if (path != null) {
      new PathWeight(path, 1); // validates the path
    }
    if (body != null
        && !(path == null
            ? paths.stream().map(PathWeight::path).anyMatch(RequestBody::isSentTo)
            : RequestBody.isSentTo(path))) {
      throw new IllegalArgumentException(
          "The body needs a path with POST, PUT or PATCH. Maybe path: POST /orders?");
    }
    Durations.requirePositive("timeout", timeout);
    if (callKey != null) {
      requireUnset(callKey, isReal);
      if (pick != Pick.RANDOM) {
        throw new IllegalArgumentException(
            "The pick cannot be set with %s. Maybe lbPolicy: round-robin?".formatted(callKey));
      }
      if (connections != null && policy.connectionPool() != null) {
        throw new IllegalArgumentException(
            "The connections cannot be set with a connectionPool. Maybe move their keys into it?");
      }
      policy.applyTo(
          LoadCalls.plain(target, "/", timeout, retries, connections),
          headers); // validates the call
    }
    if (maxVus < 1) {
      throw new IllegalArgumentException(
          "The maxVUs (" + maxVus + ") must be at least 1: no request would be sent.");
    }
    if (vus != null && vus < 1) {
      throw new IllegalArgumentException("The vus (" + vus + ") must be at least 1.");
    }
    requireGiven(executor, Executor.CONSTANT_ARRIVAL_RATE, "rate", rate);
    requireGiven(executor, Executor.RAMPING_ARRIVAL_RATE, "startRate", startRate);
    requireGiven(executor, Executor.CONSTANT_VUS, "vus", vus);
    requireGiven(executor, Executor.RAMPING_VUS, "startVUs", startVus);
    requireGiven(executor, Executor.TIMERS, "timers", timers);
    if (startVus != null && startVus < 0) {
      throw new IllegalArgumentException("The startVUs (" + startVus + ") cannot be negative.");
    }
    requireFeasible("vus", vus);
    requireFeasible("startVUs", startVus);
    Executor ramp = executor == Executor.RAMPING_VUS ? executor : Executor.RAMPING_ARRIVAL_RATE;
    requireGiven(executor, ramp, "stages", stages.isEmpty() ? null : stages);
    for (Stage stage : stages) {
      if (!stage.target().isRate()) {
        requireFeasible("target", (int) stage.target().level());
      }
      if (stage.target().isRate() != (ramp == Executor.RAMPING_ARRIVAL_RATE)) {
        throw new IllegalArgumentException(
            "The stages of "
                + word(ramp)
                + " lead to "
                + (ramp == Executor.RAMPING_VUS ? "numbers of users" : "rates")
                + ", not to ("
                + stage.target()
                + "). Maybe "
                + (ramp == Executor.RAMPING_VUS ? "target: 50?" : "target: 50/s?"));
      }
    }
  }

  private static void requireStreamable(Executor executor, @Nullable String otherKey) {
    if (executor != Executor.CONSTANT_VUS && executor != Executor.RAMPING_VUS) {
      throw new IllegalArgumentException(
          "The stream needs a number of clients, which the executor (%s) does not have. Maybe constant-vus or ramping-vus?"
              .formatted(word(executor)));
    }
    if (otherKey != null) {
      throw new IllegalArgumentException(
          "The %s cannot be set with stream: each client has its own connection, and follows stream.reconnect. Maybe leave the key out?"
              .formatted(otherKey));
    }
  }

  private static void requireUnset(String key, boolean isSet) {
    if (isSet) {
      throw new IllegalArgumentException(
          "The %s cannot be set for real clients, which have their own. Maybe leave the key out?"
              .formatted(key));
    }
  }

  private static void requireFeasible(String key, @Nullable Integer users) {
    if (users != null && users > MAX_USERS) {
      throw new IllegalArgumentException(
          "The %s (%d) must be at most %d.".formatted(key, users, MAX_USERS));
    }
  }

  /** Checks that a key is set if and only if the executor that owns it is selected. */
  private static void requireGiven(
      Executor executor, Executor owner, String key, @Nullable Object value) {
    if (executor == owner && value == null) {
      throw new IllegalArgumentException(
          "The executor (" + word(executor) + ") needs the key " + key + ".");
    }
    if (executor != owner && value != null) {
      throw new IllegalArgumentException(
          "The "
              + key
              + " ("
              + value
              + ") belongs to the executor "
              + word(owner)
              + ". Maybe leave it out?");
    }
  }

  private static String word(Executor executor) {
    return executor.name().toLowerCase(java.util.Locale.ROOT).replace('_', '-');
  }

  /** Poisson arrivals at a rate, for one path, without retries. */
  public static LoadConfig atRate(String target, String path, double perSecond) {
    return of(
        Executor.CONSTANT_ARRIVAL_RATE, target, path, new Rate(perSecond), null, List.of(), null);
  }

  /** Poisson arrivals at a rate that changes, for one path, without retries. */
  public static LoadConfig ramping(
      String target, String path, double startPerSecond, List<Stage> stages) {
    return of(
        Executor.RAMPING_ARRIVAL_RATE, target, path, null, new Rate(startPerSecond), stages, null);
  }

  /** A fixed number of users who think between requests, for one path, without retries. */
  public static LoadConfig users(
      String target, String path, int vus, DurationDistribution thinkTime) {
    return of(Executor.CONSTANT_VUS, target, path, null, null, List.of(), vus).thinkTime(thinkTime);
  }

  /** Timers that ask for one path, without retries. */
  public static LoadConfig timers(String target, String path, Timers timers) {
    return LoadConfigCopy.of(atRate(target, path, 0))
        .executor(Executor.TIMERS)
        .rate(null)
        .timers(timers)
        .build();
  }

  /** Users who come and go in stages and think between requests, for one path. */
  public static LoadConfig rampingUsers(
      String target, String path, int startVus, List<Stage> stages, DurationDistribution think) {
    return LoadConfigCopy.of(atRate(target, path, 0))
        .executor(Executor.RAMPING_VUS)
        .rate(null)
        .stages(stages)
        .thinkTime(think)
        .startVus(startVus)
        .build();
  }

  private static LoadConfig of(
      Executor executor,
      String target,
      String path,
      @Nullable Rate rate,
      @Nullable Rate startRate,
      List<Stage> stages,
      @Nullable Integer vus) {
    return withDefaults(LoadConfigCopy.builder())
        .executor(executor)
        .target(target)
        .path(path)
        .rate(rate)
        .startRate(startRate)
        .stages(stages)
        .vus(vus)
        .build();
  }

  /** Returns a copy with another time-out and other retries. */
  public LoadConfig patience(Duration newTimeout, Retries newRetries) {
    return LoadConfigCopy.of(this).timeout(newTimeout).retries(newRetries).build();
  }

  /** Returns a copy with other arrivals. */
  public LoadConfig arrivals(Arrivals newArrivals) {
    return LoadConfigCopy.of(this).arrivals(newArrivals).build();
  }

  /** Returns a copy with a rate that changes in stages. */
  public LoadConfig inStages(Rate newStart, List<Stage> newStages) {
    return LoadConfigCopy.of(this)
        .executor(Executor.RAMPING_ARRIVAL_RATE)
        .rate(null)
        .startRate(newStart)
        .stages(newStages)
        .vus(null)
        .startVus(null)
        .build();
  }

  /** Returns a copy with a mix of paths. */
  public LoadConfig paths(List<PathWeight> newPaths) {
    return LoadConfigCopy.of(this).path(null).paths(newPaths).build();
  }

  /** Returns a copy with another choice of addresses. */
  public LoadConfig pick(Pick newPick) {
    return LoadConfigCopy.of(this).pick(newPick).build();
  }

  /** Returns a copy with keys. */
  public LoadConfig keys(KeyDistribution newKeys) {
    return LoadConfigCopy.of(this).keys(newKeys).build();
  }

  /** Returns a copy that resolves its target through DNS. */
  public LoadConfig dns(Dns newDns) {
    return LoadConfigCopy.of(this).dns(newDns).build();
  }

  /** Returns a copy with another think time. */
  public LoadConfig thinkTime(DurationDistribution newThinkTime) {
    return LoadConfigCopy.of(this).thinkTime(newThinkTime).build();
  }

  /** The paths that are asked for, with their weights; at least one. */
  public List<PathWeight> mix() {
    return path == null ? paths : List.of(new PathWeight(path, 1));
  }

  List<String> pathNames() {
    return mix().stream().map(PathWeight::path).toList();
  }

  boolean isReal() {
    return executor == Executor.REAL_CLIENTS;
  }

  /** Refuses an action that would steer real clients. */
  void requireEmulated() {
    if (isReal()) {
      throw new IllegalArgumentException(
          "The target is a load of real clients, which no step can steer. Maybe another load?");
    }
  }

  /** Whether it has keys of a call, so that the client of a call makes its requests. */
  boolean makesCalls() {
    return policy.firstKey() != null;
  }

  /** Returns its requests for a path as a call. */
  Call call(String asked) {
    Call plain = LoadCalls.plain(target, asked, timeout, retries, connections);
    return policy.applyTo(dns == null ? plain : plain.dns(dns), headers);
  }

  double attemptsIfAllFail() {
    Hedging hedging = policy.hedging();
    if (hedging != null) {
      return hedging.maxAttempts();
    }
    return retries == null ? 1 : retries.attemptsIfAllFail();
  }

  ConnectionReuse reuse() {
    return connections == null ? ConnectionReuse.NONE : connections;
  }

  /** Whether requests come at a rate: an open model. */
  boolean isOpen() {
    return executor == Executor.CONSTANT_ARRIVAL_RATE || executor == Executor.RAMPING_ARRIVAL_RATE;
  }

  /** Returns the request rate schedule, starting now. */
  RateSchedule schedule(long nowNanos) {
    Rate first = rate == null ? startRate : rate;
    return new RateSchedule(
        nowNanos, first == null ? 0 : first.perSecond(), isOpen() ? stages : List.of());
  }

  /** Returns the peak request rate; the mean rate for timers, 0 for virtual users. */
  double peakPerSecond() {
    if (timers != null) {
      return timers.perSecond();
    }
    Rate first = rate == null ? startRate : rate;
    return isOpen() ? peak(first == null ? 0 : first.perSecond()) : 0;
  }

  /** Returns the peak number of virtual users; 0 for a rate or timers. */
  int peakUsers() {
    if (vus != null) {
      return vus;
    }
    return startVus == null ? 0 : (int) peak(startVus);
  }

  private double peak(double first) {
    double peak = first;
    for (Stage stage : stages) {
      peak = Math.max(peak, stage.target().level());
    }
    return peak;
  }
}
