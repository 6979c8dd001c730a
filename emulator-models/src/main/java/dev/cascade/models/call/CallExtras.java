package dev.cascade.models.call;

import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import dev.cascade.models.limit.Take;
import dev.cascade.node.Durations;
import dev.cascade.node.Meaning;
import dev.cascade.node.Means;
import dev.cascade.node.Scales;
import dev.cascade.node.Scaling;
import dev.cascade.node.Surroundings;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** Further keys of a {@link Call}. */
record CallExtras(
    @Means(Meaning.TIME_LIMIT)
        @JsonPropertyDescription(
            "Time after which the client gives up a connection that is not yet made, as to a dead machine or a full listen queue; retryOn counts it as a connect-failure. Only the timeout limits it if absent. Linux itself gives up after 131s.")
        @Nullable Duration connectTimeout,
    @JsonPropertyDescription(
            "Reactions by the outcome of an attempt, as in {read-only: close-connection, timeout: leak-connection, 429: wait}. Outcomes: success, failure, timeout, refused, reset, read-only, 4xx, 5xx or a status; the most specific one counts.")
        Map<String, Reaction> reactions,
    @Scales(Scaling.SAME)
        @JsonPropertyDescription(
            "Number of different replicas or pods of the target that get the call at once, or all if it has fewer; the request's key selects them. One if absent.")
        @Nullable Integer replicas,
    @Scales(Scaling.SAME)
        @JsonPropertyDescription(
            "Number of the replicas whose success suffices, as in a quorum. The calls to the others go on, and keep the memory of a request. If absent, the value of replicas, so the call fails while the target has fewer.")
        @Nullable Integer need,
    @JsonPropertyDescription(
            "Named limits from which each attempt takes, in this order, before it gets a connection: locks, semaphores or token buckets.")
        List<Take> takes,
    @JsonPropertyDescription(
            "Name of an earlier call in the same list; this call is made only if that one failed. The request still fails afterwards, unless that one has a fallback. No such condition if absent.")
        @Nullable String ifFailed,
    @JsonPropertyDescription(
            "Name of an earlier call in the same list; this call is made only if that one was made and succeeded. No such condition if absent.")
        @Nullable String ifSucceeded) {
  CallExtras {
    reactions = Collections.unmodifiableMap(new TreeMap<>(reactions));
    takes = List.copyOf(takes);
    if (connectTimeout != null) {
      Durations.requirePositive("connectTimeout", connectTimeout);
    }
    reactions.forEach(Reaction::check);
    if (ifFailed != null && ifSucceeded != null) {
      throw new IllegalArgumentException(
          "The ifFailed (%s) and the ifSucceeded (%s) exclude each other. Maybe leave one out?"
              .formatted(ifFailed, ifSucceeded));
    }
    if (replicas != null && (replicas < 1 || replicas > CallList.MAX_OPEN)) {
      throw new IllegalArgumentException(
          "The replicas (%d) must range from 1 to %d. Maybe 3?"
              .formatted(replicas, CallList.MAX_OPEN));
    }
    if (need != null && (replicas == null || need < 1 || need > replicas)) {
      throw new IllegalArgumentException(
          "The need (%d) must range from 1 to the call's replicas (%s). Maybe replicas: 3, need: 2?"
              .formatted(need, replicas == null ? "absent" : replicas));
    }
  }

  /** Returns a copy whose condition is on a call of another name. */
  CallExtras dependingOn(String name) {
    return new CallExtras(
        connectTimeout,
        reactions,
        replicas,
        need,
        takes,
        ifFailed == null ? null : name,
        ifSucceeded == null ? null : name);
  }

  /** Whether a limit depends on the server of an attempt. */
  boolean takesByCallee() {
    return takes.stream().anyMatch(take -> take.scope() == Take.Scope.CALLEE);
  }

  /** The sum of the waits that its limits name. */
  Duration maxWait() {
    Duration sum = Duration.ZERO;
    for (Take take : takes) {
      sum = take.maxWait() == null ? sum : sum.plus(take.maxWait());
    }
    return sum;
  }

  /**
   * Checks these keys against the others of their call.
   *
   * @param chooses whether the call has a rule for choosing one server
   */
  void requireFit(@Nullable ConnectionPool pool, boolean hedges, boolean chooses) {
    if (replicas != null && (hedges || chooses)) {
      throw new IllegalArgumentException(
          "The replicas (%d) are selected by the key, which excludes hedging, lbPolicy and outlierDetection. Maybe leave those out?"
              .formatted(replicas));
    }
    if (hedges && reactions.containsValue(Reaction.WAIT)) {
      throw new IllegalArgumentException(
          "The reactions cannot wait in a call with hedging, which asks again at once. Maybe leave one out?");
    }
    if ((reactions.containsValue(Reaction.LEAK_CONNECTION)
            || reactions.containsValue(Reaction.SPOIL_CONNECTION)
            || reactions.containsValue(Reaction.CLOSE_CONNECTION))
        && (pool == null || pool.extras().offlineQueue() != null)) {
      throw new IllegalArgumentException(
          "The reactions can spoil, close or leak only the connections of a connectionPool without an offlineQueue. Maybe connectionPool: {maxConnections: 10}?");
    }
  }

  /** Reports the keys that do not fit a call's target or its shared limits. */
  void check(String entry, Call call, Surroundings others) {
    takes.forEach(take -> take.check(entry, others));
    boolean spoils = reactions.containsValue(Reaction.SPOIL_CONNECTION);
    if ((spoils || reactions.containsValue(Reaction.CLOSE_CONNECTION))
        && !call.keepsConnections(others)) {
      others.problem(
          entry,
          "reactions",
          "The reaction (%s-connection) has no effect: each connection to (%s) is closed after one request. Maybe give the connectionPool an idleTimeout?"
              .formatted(spoils ? "spoil" : "close", call.target()));
    }
    int present = others.replicas(call.target());
    if (call.path().startsWith(LookAside.DELETE_PREFIX)
        && call.copies() < present
        && others.model(call.target()).filter("cache"::equals).isPresent()) {
      others.warning(
          entry,
          "path",
          "The call (%s) reaches %d of the %d servers of (%s), so it may miss the item to delete. Maybe replicas: %d?"
              .formatted(call.name(), call.copies(), present, call.target(), present));
    }
    if (present > 0 && present < call.needed()) {
      others.warning(
          entry,
          need == null ? "replicas" : "need",
          "The need (%d) exceeds the replicas (%d) of (%s), so each call fails until there are more. Maybe a lower need?"
              .formatted(call.needed(), present, call.target()));
    }
  }
}
