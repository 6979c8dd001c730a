package dev.cascade.models.limit;

import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import dev.cascade.node.Awaited;
import dev.cascade.node.Durations;
import dev.cascade.node.Meaning;
import dev.cascade.node.Means;
import dev.cascade.node.Occupancy;
import dev.cascade.node.Rate;
import dev.cascade.node.Reference;
import dev.cascade.node.Scales;
import dev.cascade.node.Scaling;
import dev.cascade.node.Surroundings;
import dev.cascade.node.Timeout;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** The use of a named limit by a handler or a call. */
public record Take(
    @JsonPropertyDescription(
            "Name of the limit. Handlers and calls that name it share it, and must give it the same scope, size, refill, perKey and maxWaiting.")
        String name,
    @JsonProperty(defaultValue = "process")
        @JsonPropertyDescription(
            "Extent of the limit: process; callee, for one in each process for each replica that it calls; or shared, for the topology entry of this name, with model: limit, which all replicas and services ask.")
        Scope scope,
    @Means(Meaning.SLOTS)
        @Scales(Scaling.LIMIT)
        @JsonPropertyDescription(
            "Number of permits; with a refill, the burst. If absent 1, which makes a lock.")
        @Nullable Integer size,
    @Scales(Scaling.RATE)
        @JsonPropertyDescription(
            "Rate of new permits, which makes a token bucket. If absent, holders give their permits back.")
        @Nullable Rate refill,
    @JsonProperty(defaultValue = "false")
        @JsonPropertyDescription(
            "Gives each request key, such as a tenant or a row, permits of its own.")
        boolean perKey,
    @Scales(Scaling.BUFFER)
        @JsonPropertyDescription(
            "Maximum number of waiters; further ones fail at once. If absent 100000.")
        @Nullable Integer maxWaiting,
    @Scales(Scaling.SAME)
        @JsonProperty(defaultValue = "1")
        @JsonPropertyDescription(
            "Number of permits taken. The writer of a read-write lock takes all.")
        int permits,
    @JsonProperty(defaultValue = "wait")
        @JsonPropertyDescription(
            "Behavior if too few permits are free: wait, in the order of arrival, or fail at once.")
        WhenEmpty whenEmpty,
    @JsonPropertyDescription(
            "Longest wait for the permits. If absent, a call waits until its totalTimeout, and a handler until its deadline, if it has one.")
        @Nullable Duration maxWait,
    @JsonProperty(defaultValue = "false")
        @JsonPropertyDescription(
            "Goes on without permits if the server of a shared limit does not answer.")
        boolean failOpen) {
  /** The takers that share the permits. */
  public enum Scope {
    /** Those of one process. */
    PROCESS,
    /** The calls of one process to one replica or pod. */
    CALLEE,
    /** All that ask the limit's server. */
    SHARED
  }

  /** The behavior of a taker that finds too few permits. */
  public enum WhenEmpty {
    /** It waits behind earlier takers. */
    WAIT,
    /** It fails at once. */
    FAIL
  }

  public Take {
    if (!name.matches("[A-Za-z0-9]([A-Za-z0-9_-]*[A-Za-z0-9])?")) {
      throw new IllegalArgumentException(
          "The name (%s) of a limit may hold only letters, digits and, inside, - and _."
              .formatted(name));
    }
    if (scope == Scope.SHARED && (size != null || refill != null || perKey || maxWaiting != null)) {
      throw new IllegalArgumentException(
          "The scope (shared) takes size, refill, perKey and maxWaiting from an entry. Maybe move them to {name: %s, model: limit, config: {...}} in the topology?"
              .formatted(name));
    }
    if (permits < 1) {
      throw new IllegalArgumentException("The permits (%d) must be at least 1.".formatted(permits));
    }
    int most = limit(size, refill, perKey, maxWaiting).size();
    if (scope != Scope.SHARED && permits > most) {
      throw new IllegalArgumentException(tooMany(permits, most, name));
    }
    if (maxWait != null) {
      Durations.requirePositive("maxWait", maxWait);
      if (whenEmpty == WhenEmpty.FAIL) {
        throw new IllegalArgumentException(
            "The maxWait has no effect with whenEmpty (fail). Maybe leave one out?");
      }
    }
    if (failOpen && scope != Scope.SHARED) {
      throw new IllegalArgumentException(
          "The failOpen has no effect, as the limit (%s) has no server. Maybe scope: shared?"
              .formatted(name));
    }
  }

  private static String tooMany(int permits, int size, String name) {
    return "The permits (%d) exceed the size (%d) of the limit (%s), and would never be free. Maybe a larger size?"
        .formatted(permits, size, name);
  }

  private static LimitConfig limit(
      @Nullable Integer size, @Nullable Rate refill, boolean perKey, @Nullable Integer maxWaiting) {
    return new LimitConfig(
        size == null ? 1 : size,
        refill,
        perKey,
        maxWaiting == null ? LimitConfig.MAX_WAITING : maxWaiting,
        null);
  }

  /** The settings of a limit that is not shared. */
  LimitConfig limit() {
    return limit(size, refill, perKey, maxWaiting);
  }

  /** The limit in the reports of a service's waiters. Only its server knows a shared one's kind. */
  Awaited awaited(String service) {
    return scope == Scope.SHARED
        ? new Awaited.Limit(name, Occupancy.Kind.PERMITS, name)
        : new Awaited.Limit(service, limit().kind(), name);
  }

  /** Returns the longest wait of a taker that has this much time left. */
  long waitNanos(long leftNanos) {
    Duration most = maxWait == null ? Timeout.NONE.duration() : maxWait;
    return whenEmpty == WhenEmpty.FAIL ? 0 : Math.max(0, Math.min(leftNanos, most.toNanos()));
  }

  /** Reports a scope or permits that do not fit the entry of this name. */
  public void check(String entry, Surroundings others) {
    LimitConfig shared = others.configs(LimitConfig.class).get(name);
    if (shared != null && scope != Scope.SHARED) {
      others.problem(
          entry,
          "takes",
          "The limit (%s) is also an entry of the topology. Maybe scope: shared, or another name?"
              .formatted(name));
    } else if (shared != null && permits > shared.size()) {
      others.problem(entry, "permits", tooMany(permits, shared.size(), name));
    }
  }

  /** Returns references to the entries of the shared limits. */
  public static List<Reference> references(List<Take> takes) {
    return takes.stream()
        .filter(take -> take.scope == Scope.SHARED)
        .map(take -> Reference.to(take.name, "limit"))
        .distinct()
        .toList();
  }

  /**
   * Checks all takes of one program.
   *
   * @throws IllegalArgumentException if they describe one limit in two ways
   */
  public static void requireEqualLimits(List<Take> takes) {
    Map<String, Take> seen = new TreeMap<>();
    for (Take take : takes) {
      Take before = seen.putIfAbsent(take.name, take);
      if (before != null && (before.scope != take.scope || !before.limit().equals(take.limit()))) {
        throw new IllegalArgumentException(
            "The limit (%s) must have the same scope, size, refill, perKey and maxWaiting wherever it is taken. Maybe repeat them, or use another name?"
                .formatted(take.name));
      }
    }
  }

  /**
   * Checks the takes of a handler.
   *
   * @throws IllegalArgumentException if one needs a callee
   */
  public static void requireNoCallee(List<Take> takes) {
    if (takes.stream().anyMatch(take -> take.scope == Scope.CALLEE)) {
      throw new IllegalArgumentException(
          "The scope (callee) is for the takes of a call. Maybe move the limit there?");
    }
  }
}
