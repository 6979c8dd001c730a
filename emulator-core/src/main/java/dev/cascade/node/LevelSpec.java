package dev.cascade.node;

import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** An amount that work adds to and that time or work drains, and the costs that follow from it. */
public record LevelSpec(
    @JsonPropertyDescription("Name of the level in metrics and events, such as dead-rows.")
        String name,
    @JsonPropertyDescription(
            "Amount at which the level is full; it stays between 0 and this. No limit if absent.")
        @Nullable Double capacity,
    @JsonProperty(defaultValue = "0") @JsonPropertyDescription("Amount when the program starts.")
        double initial,
    @JsonPropertyDescription(
            "Amount that a served request adds, by its path, or by \"*\" for all others. A negative one drains.")
        Map<String, Double> perRequest,
    @JsonProperty(defaultValue = "0")
        @JsonPropertyDescription(
            "Amount that each kept connection or stream adds while it is open; at a broker, each client.")
        double perConnection,
    @JsonProperty(defaultValue = "0")
        @JsonPropertyDescription(
            "Amount that each message of a work queue, or item of a cache, adds while it is stored.")
        double perItem,
    @JsonProperty(defaultValue = "0")
        @JsonPropertyDescription("Amount that each second adds. A negative one drains.")
        double perSecond,
    @JsonProperty(defaultValue = "false")
        @JsonPropertyDescription("Whether the amount is on the disk, and outlasts a restart.")
        boolean durable,
    @JsonProperty(defaultValue = "1")
        @JsonPropertyDescription(
            "Factor, 1 to 1000, on the cpu and hold time of requests when the level is full; it falls linearly to 1.")
        double slowdown,
    @JsonPropertyDescription("Paths that the slowdown concerns; all if empty.") List<String> slows,
    @JsonProperty(defaultValue = "0B")
        @JsonPropertyDescription("Memory that each unit of the amount takes.")
        Size memory,
    @JsonPropertyDescription(
            "Time for which the whole program is stopped when the level is full, which empties it.")
        @Nullable Duration pause,
    @JsonPropertyDescription(
            "Paths, or \"*\" for all that do not drain it, whose requests fail while the level is full or has no room for their amount.")
        List<String> rejects) {
  /** The description of the key {@code levels}. */
  public static final String DESCRIPTION =
      "Amounts that work adds to, and from which a slowdown, memory, a pause or rejections follow (docs/reference/scenario/levels.md).";

  static final String ANY_PATH = "*";

  // Sanity limits, which keep times and bytes within a long.
  private static final int MAX_SLOWDOWN = 1000;
  private static final double MAX_AMOUNT = 1e15;

  public LevelSpec {
    perRequest = Collections.unmodifiableSortedMap(new TreeMap<>(perRequest));
    slows = List.copyOf(slows);
    rejects = List.copyOf(rejects);
    require(
        name.matches("[a-z][a-z0-9-]*"),
        name,
        "needs a name of lower-case letters, digits and hyphens");
    require(
        Stream.concat(
                perRequest.values().stream(), Stream.of(initial, perConnection, perItem, perSecond))
            .allMatch(amount -> amount != null && Math.abs(amount) <= MAX_AMOUNT),
        name,
        "needs amounts between -1e15 and 1e15");
    require(
        capacity == null || (capacity > 0 && capacity <= MAX_AMOUNT),
        name,
        "needs a capacity above 0, and of at most 1e15");
    require(
        initial >= 0 && (capacity == null || initial <= capacity),
        name,
        "needs an initial amount from 0 to its capacity");
    require(
        Math.min(perConnection, perItem) >= 0 && (perConnection + perItem == 0 || pause == null),
        name,
        "cannot have a perConnection or perItem that is negative, or that a pause would have to empty");
    requireSlowdown(slowdown, "the level (" + name + ")");
    require(
        capacity != null || (slowdown == 1 && pause == null && rejects.isEmpty()),
        name,
        "needs a capacity, at which its slowdown, pause or rejections apply");
    require(
        pause == null || rejects.isEmpty(),
        name,
        "is emptied by its pause, so it cannot have rejects");
    require(slows.isEmpty() || slowdown > 1, name, "needs a slowdown for the paths in slows");
    require(
        slowdown > 1 || memory.bytes() > 0 || pause != null || !rejects.isEmpty(),
        name,
        "has no effect: give it a slowdown, memory, a pause or rejects");
    require(
        pause == null || capacity == null || perSecond <= capacity,
        name,
        "is read once a second, so with a pause its perSecond cannot exceed its capacity");
    require(
        initial > 0 || perConnection > 0 || perItem > 0 || perSecond > 0 || !perRequest.isEmpty(),
        name,
        "stays empty: give it a perRequest, perConnection, perItem, perSecond or initial amount");
    MemoryUse.requirePlausible("memory", memory);
    if (pause != null) {
      Durations.requirePositive("pause", pause);
    }
  }

  private static void require(boolean holds, String name, String problem) {
    if (!holds) {
      throw new IllegalArgumentException("The level (%s) %s.".formatted(name, problem));
    }
  }

  static void requireSlowdown(double slowdown, String owner) {
    if (!(slowdown >= 1 && slowdown <= MAX_SLOWDOWN)) {
      throw new IllegalArgumentException(
          "The slowdown (%s) of %s must range from 1 to %d. Maybe 5?"
              .formatted(slowdown, owner, MAX_SLOWDOWN));
    }
  }

  /**
   * Checks the levels of a program that serves these paths.
   *
   * @throws IllegalArgumentException if two have one name, or one names another path
   */
  public static void check(List<LevelSpec> levels, List<String> paths) {
    checkNames(levels);
    for (LevelSpec level : levels) {
      require(
          level.perItem == 0,
          level.name,
          "has a perItem, which only work queues and caches count: use perRequest");
      for (String path : level.namedPaths()) {
        if (!paths.contains(path)) {
          throw new IllegalArgumentException(
              "The level (%s) names a path (%s) that the program does not serve.%s"
                  .formatted(level.name, path, Suggestion.maybe(path, paths)));
        }
      }
    }
  }

  private List<String> namedPaths() {
    return Stream.concat(
            Stream.concat(perRequest.keySet().stream(), rejects.stream())
                .filter(key -> !key.equals(ANY_PATH)),
            slows.stream())
        .distinct()
        .toList();
  }

  /** Warns of the paths in the levels of a store that no caller sends to it. */
  public static void warnOfUnsentPaths(String entry, List<LevelSpec> levels, Surroundings others) {
    if (levels.stream().allMatch(level -> level.namedPaths().isEmpty())) {
      return;
    }
    List<String> sent =
        others.requestedPaths(entry).stream().map(PathPattern::withoutMethod).distinct().toList();
    for (LevelSpec level : levels) {
      for (String path : level.namedPaths()) {
        if (!sent.contains(path)) {
          String hint = Suggestion.maybe(path, sent);
          others.warning(
              entry,
              path,
              "The level (%s) names a path (%s) that no load or call sends to (%s).%s"
                  .formatted(
                      level.name,
                      path,
                      entry,
                      hint.isEmpty() ? " Maybe add a load for it?" : hint));
        }
      }
    }
  }

  /** Checks the levels of a store, which serves any path. */
  public static void checkNames(List<LevelSpec> levels) {
    Set<String> names = new TreeSet<>();
    levels.forEach(level -> require(names.add(level.name), level.name, "is given twice"));
  }

  /** The names of a program's levels, and of its heap, for {@link Forecast#uncountedLimits}. */
  public static List<String> names(List<LevelSpec> levels, @Nullable MemoryUse memory) {
    return Stream.concat(
            levels.stream().map(LevelSpec::name),
            Stream.ofNullable(memory == null || memory.heap() == null ? null : Heap.NAME))
        .toList();
  }
}
