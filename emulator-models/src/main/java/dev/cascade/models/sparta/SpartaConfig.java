package dev.cascade.models.sparta;

import static dev.cascade.scenario.Settings.withDefaults;

import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import dev.cascade.models.logs.LogConfig;
import dev.cascade.node.Durations;
import dev.cascade.node.Guess;
import dev.cascade.node.QueueSpec;
import io.soabase.recordbuilder.core.RecordBuilder;
import java.time.Duration;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** A cluster of allocators. Sparta's internals are unpublished; terms follow its post-mortem. */
@RecordBuilder
public record SpartaConfig(
    @JsonPropertyDescription(
            "Entries to whose replicas the cluster allocates work. It knows all of them from the start.")
        List<String> services,
    @Guess("gives the post-mortem's two dozen alarms in minutes")
        @JsonProperty(defaultValue = "10s")
        @JsonPropertyDescription("Base time unit, of which the allocation's delays are multiples.")
        Duration unit,
    @Guess("calibrated with the other delays, so that about half of all moves lose a version")
        @JsonProperty(defaultValue = "{mean: 0.45, sigma: 0.6}")
        @JsonPropertyDescription(
            "CPU time, in units and lognormal, that a worker needs to compute a share of the"
                + " work.")
        WorkTime work,
    @Guess("calibrated with the other delays, so that about half of all moves lose a version")
        @JsonProperty(defaultValue = "0.25")
        @JsonPropertyDescription(
            "Delay, in units, between the commit of one stage of a move and the work on the next stage.")
        double settleGap,
    @Guess("two workers settle the load after a move")
        @JsonProperty(defaultValue = "3")
        @JsonPropertyDescription(
            "Number of stages, 1 to 100, in which load moves when a service that has load changes its session.")
        int stages,
    @Guess("calibrated with the other delays, so that about half of all moves lose a version")
        @JsonProperty(defaultValue = "{min: 0.02, max: 0.2}")
        @JsonPropertyDescription(
            "Delay, in units, before a commit is sent to a peer; commits are sent in order.")
        Span replicationDelay,
    @Guess("ZooKeeper's: 15 ticks of 2 s")
        @JsonProperty(defaultValue = "30s")
        @JsonPropertyDescription("Time after which the session of a silent client ends.")
        Duration sessionTtl,
    @JsonProperty(defaultValue = "2s")
        @JsonPropertyDescription(
            "Interval between two checks for expired sessions. The default is ZooKeeper's tick.")
        Duration tick,
    @Guess("Tomcat's default")
        @JsonProperty(defaultValue = "200")
        @JsonPropertyDescription("Number of threads that serve clients.")
        int handlers,
    @Guess("Tomcat's default accept queue")
        @JsonProperty(defaultValue = "{capacity: 100}")
        @JsonPropertyDescription("Queue in which clients' requests wait for a thread.")
        QueueSpec queue,
    @Guess("a small request")
        @JsonProperty(defaultValue = "500us")
        @JsonPropertyDescription("CPU time that a request takes.")
        Duration handlerCpu,
    @Guess("4 MB at 200 MB/s")
        @JsonProperty(defaultValue = "20ms")
        @JsonPropertyDescription(
            "CPU time that a request takes in addition if its answer holds the whole allocation.")
        Duration snapshotCpu,
    @Guess("twenty kilobytes to a dozen clients")
        @JsonProperty(defaultValue = "2ms")
        @JsonPropertyDescription("CPU time for a commit, and for applying a peer's commit.")
        Duration commitCpu,
    @JsonProperty(defaultValue = "last-writer-wins")
        @JsonPropertyDescription(
            "Policy by which workers commit their results: last-writer-wins, compare-and-set or"
                + " single-writer.")
        CommitPolicy commit,
    @JsonProperty(defaultValue = "none")
        @JsonPropertyDescription(
            "Reaction of handlers to a client that knows of a newer version than their instance:"
                + " none, tight-loop or retry.")
        Recovery recovery,
    @JsonProperty(defaultValue = "true")
        @JsonPropertyDescription(
            "Whether a cluster that exists from the start of the run begins with every service allocated and in session, spread over the instances in turn.")
        boolean settled,
    @JsonPropertyDescription(
            "Logging configuration of the cluster. If absent, log lines go nowhere.")
        @Nullable LogConfig log,
    @Guess("few enough that many workers slow each other down")
        @JsonProperty(defaultValue = "16")
        @JsonPropertyDescription("Number of CPU cores of each host.")
        int cores) {
  public SpartaConfig {
    services = List.copyOf(services);
    if (services.isEmpty()) {
      throw new IllegalArgumentException(
          "The services (none) must be at least one entry. Maybe [payments]?");
    }
    Durations.requirePositive("unit", unit);
    Durations.requirePositive("sessionTtl", sessionTtl);
    Durations.requirePositive("tick", tick);
    if (tick.compareTo(sessionTtl) >= 0) {
      throw new IllegalArgumentException(
          "The tick (%s) must be shorter than the sessionTtl (%s).".formatted(tick, sessionTtl));
    }
    if (!(settleGap >= 0 && settleGap < 1e6)) {
      throw new IllegalArgumentException(
          "The settleGap (" + settleGap + ") must be a number of units. Maybe 0.25?");
    }
    if (stages < 1 || stages > 100) {
      throw new IllegalArgumentException("The stages (" + stages + ") must be 1 to 100. Maybe 3?");
    }
    if (handlers < 1) {
      throw new IllegalArgumentException(
          "The handlers (" + handlers + ") must be at least 1. Maybe 200?");
    }
    if (cores < 1) {
      throw new IllegalArgumentException("The cores (" + cores + ") must be at least 1. Maybe 16?");
    }
  }

  /** Returns the defaults with the given base time unit. */
  public static SpartaConfig of(Duration unit, CommitPolicy commit, String... services) {
    return withDefaults(SpartaConfigCopy.builder())
        .services(List.of(services))
        .unit(unit)
        .commit(commit)
        .build();
  }

  /** Converts a number of base time units to a duration. */
  Duration units(double count) {
    return Duration.ofNanos(Math.round(count * unit.toNanos()));
  }
}
