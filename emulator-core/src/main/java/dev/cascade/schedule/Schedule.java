package dev.cascade.schedule;

import com.fasterxml.jackson.annotation.JsonCreator;
import com.fasterxml.jackson.annotation.JsonValue;
import dev.cascade.node.Suggestion;
import dev.cascade.random.DurationText;
import io.soabase.recordbuilder.core.RecordBuilder;
import java.time.Duration;
import java.util.Arrays;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * Selects one ordering of concurrent messages, such as {@code pct:depth=3,steps=400,seed=7}.
 * Together with the scenario and its seed it defines a reproducible run.
 *
 * @param strategy the ordering strategy
 * @param depth for PCT, the number of lowered chains plus one; for delay, the number of delayed
 *     messages; 0 for random
 * @param steps number of messages from which the lowered or delayed ones are picked; 0 for random
 * @param seed seed for the schedule's choices; the run's seed if null
 * @param scope the messages that it may reorder
 * @param branches the moments from which a run draws its faults anew, in the order of time
 */
@RecordBuilder
public record Schedule(
    Strategy strategy,
    int depth,
    int steps,
    @Nullable Long seed,
    Scope scope,
    List<Branch> branches) {
  /**
   * The order drawn from the run's seed: the same run as without a schedule, with choices tracked.
   */
  public static final Schedule RANDOM = new Schedule(Strategy.RANDOM, 0, 0, null, Scope.ALL);

  /** Few bugs need more orderings than this (Burckhardt et al. 2010, table 4: 1 to 3). */
  public static final int DEPTH = 3;

  /** Default number of steps, a guess; {@code explore} counts them in a run. */
  public static final int STEPS = 1_000;

  private static final int DEPTH_MAX = 100;

  private static final List<String> KEYS =
      List.of("depth", "steps", "seed", "among", "after", "until", "branches");

  /**
   * The messages that a schedule may reorder.
   *
   * @param among topology entries that must include both sender and receiver; all if empty
   * @param after earliest send time, in emulated time since the start
   * @param until end of the send times, exclusive; null for the end of the run
   */
  public record Scope(List<String> among, Duration after, @Nullable Duration until) {
    /** Every message of the run. */
    public static final Scope ALL = new Scope(List.of(), Duration.ZERO, null);

    public Scope {
      among = List.copyOf(new TreeSet<>(among));
    }

    /** Whether messages of an entry may belong to it. */
    public boolean isAmong(String entry) {
      return among.isEmpty() || among.contains(entry);
    }

    /** Whether a message belongs to it. */
    public boolean contains(long nowNanos, String from, String to) {
      return nowNanos >= after.toNanos()
          && (until == null || nowNanos < until.toNanos())
          && (among.isEmpty() || (among.contains(from) && among.contains(to)));
    }
  }

  public Schedule {
    branches = List.copyOf(branches);
    if (branches.size() > Branch.MAX
        || !branches.equals(branches.stream().sorted(Comparator.comparing(Branch::at)).toList())) {
      throw new IllegalArgumentException(
          "A schedule has at most %d branches, in the order of their times.".formatted(Branch.MAX));
    }
    if (strategy != Strategy.RANDOM && (depth < 1 || depth > DEPTH_MAX)) {
      throw new IllegalArgumentException(
          "The depth (%d) of a schedule must be 1 to %d.".formatted(depth, DEPTH_MAX));
    }
    if (strategy != Strategy.RANDOM && steps < 1) {
      throw new IllegalArgumentException(
          "The steps (%d) of a schedule must be at least 1.".formatted(steps));
    }
    if (strategy == Strategy.RANDOM && (depth != 0 || steps != 0 || seed != null)) {
      throw new IllegalArgumentException(
          "The schedule (random) takes no depth, steps or seed: the run's seed determines its"
              + " order.");
    }
  }

  /** A schedule without branches. */
  public Schedule(Strategy strategy, int depth, int steps, @Nullable Long seed, Scope scope) {
    this(strategy, depth, steps, seed, scope, List.of());
  }

  /** A schedule of all messages. */
  public Schedule(Strategy strategy, int depth, int steps, @Nullable Long seed) {
    this(strategy, depth, steps, seed, Scope.ALL);
  }

  /**
   * Reads {@code random}, {@code pct:depth=3,steps=400,seed=7,among=ledger+tellers,after=2m} or
   * {@code delay:…}; omitted parts default to {@link #DEPTH}, {@link #STEPS}, the seed of the run,
   * and all messages.
   *
   * @throws IllegalArgumentException if it is none of these
   */
  @JsonCreator
  public static Schedule parse(String text) {
    int colon = text.indexOf(':');
    Strategy strategy = strategy(colon < 0 ? text : text.substring(0, colon));
    Map<String, String> parts = new LinkedHashMap<>();
    for (String part : colon < 0 ? new String[0] : text.substring(colon + 1).split(",", -1)) {
      int equals = part.indexOf('=');
      String key = equals < 0 ? part : part.substring(0, equals).strip();
      if (equals < 0 || !KEYS.contains(key)) {
        throw new IllegalArgumentException(
            "The part (%s) of the schedule (%s) cannot be read. Maybe pct:depth=3,steps=400,seed=7?"
                .formatted(part.strip(), text));
      }
      parts.put(key, part.substring(equals + 1).strip());
    }
    boolean random = strategy == Strategy.RANDOM;
    String among = parts.getOrDefault("among", "");
    String until = parts.get("until");
    Scope scope =
        new Scope(
            among.isEmpty() ? List.of() : List.of(among.split("\\+", -1)),
            DurationText.parse(parts.getOrDefault("after", "0s")),
            until == null ? null : DurationText.parse(until));
    String seed = parts.get("seed");
    String branches = parts.get("branches");
    return new Schedule(
        strategy,
        whole(parts, "depth", random ? 0 : DEPTH),
        whole(parts, "steps", random ? 0 : STEPS),
        seed == null ? null : number("seed", seed),
        scope,
        branches == null ? List.of() : Branch.parseAll(branches));
  }

  private static int whole(Map<String, String> parts, String key, int otherwise) {
    String text = parts.get(key);
    long value = text == null ? otherwise : number(key, text);
    return (int) Math.max(-1, Math.min(Integer.MAX_VALUE, value));
  }

  private static long number(String key, String text) {
    if (!text.matches("-?[0-9]{1,18}")) {
      throw new IllegalArgumentException(
          "The %s (%s) of a schedule must be a whole number.".formatted(key, text));
    }
    return Long.parseLong(text);
  }

  private static Strategy strategy(String word) {
    for (Strategy strategy : Strategy.values()) {
      if (strategy.word().equals(word.strip())) {
        return strategy;
      }
    }
    List<String> words = Arrays.stream(Strategy.values()).map(Strategy::word).toList();
    throw new IllegalArgumentException(
        "The strategy (%s) is unknown.%s".formatted(word, Suggestion.maybe(word, words)));
  }

  /** Returns a copy with another number of steps. */
  public Schedule steps(int newSteps) {
    return ScheduleCopy.of(this).steps(newSteps).build();
  }

  /** Returns a copy with another seed, or that of the run. */
  public Schedule seed(@Nullable Long newSeed) {
    return ScheduleCopy.of(this).seed(newSeed).build();
  }

  /** Returns a copy with another scope. */
  public Schedule scope(Scope newScope) {
    return ScheduleCopy.of(this).scope(newScope).build();
  }

  /** Returns a copy with other branches. */
  public Schedule branches(List<Branch> newBranches) {
    return ScheduleCopy.of(this).branches(newBranches).build();
  }

  /** As {@link #parse} reads it. */
  @Override
  @JsonValue
  public String toString() {
    Map<String, Object> parts = new LinkedHashMap<>();
    if (strategy != Strategy.RANDOM) {
      parts.put("depth", depth);
      parts.put("steps", steps);
    }
    if (seed != null) {
      parts.put("seed", seed);
    }
    if (!scope.among().isEmpty()) {
      parts.put("among", String.join("+", scope.among()));
    }
    if (!scope.after().isZero()) {
      parts.put("after", DurationText.format(scope.after()));
    }
    if (scope.until() != null) {
      parts.put("until", DurationText.format(scope.until()));
    }
    if (!branches.isEmpty()) {
      parts.put("branches", String.join("+", branches.stream().map(Branch::toString).toList()));
    }
    StringBuilder text = new StringBuilder(strategy.word());
    parts.forEach(
        (key, value) ->
            text.append(text.indexOf(":") < 0 ? ":" : ",").append(key).append('=').append(value));
    return text.toString();
  }
}
