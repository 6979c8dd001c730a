package dev.cascade.engine;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Under any faults, every message is accounted for at every step, and the history is the same for
 * any number of shards.
 */
@Tag("incident")
class TurmoilScenarioTest {
  private static final Duration LONG = Duration.ofSeconds(1);

  static LongStream seeds() {
    return LongStream.rangeClosed(1, Boolean.getBoolean("cascade.full") ? 20 : 2);
  }

  private record Result(
      String hash, MessageCounts messages, WorkCounts work, List<String> failures) {}

  private static final Map<Long, Result> PLAIN = new HashMap<>();

  /** The history on one shard, to which the others are compared. */
  private static Result plain(long seed) {
    return PLAIN.computeIfAbsent(seed, unused -> run(seed, 1, 1));
  }

  private static Result run(long seed, int shards, int members, int... losses) {
    List<String> failures = new ArrayList<>();
    try (Engine engine = Turmoil.world(seed, shards, members, losses)) {
      Turmoil.strike(
          engine,
          seed,
          LONG,
          () -> {
            if (failures.isEmpty() && engine.messages().missing() != 0) {
              failures.add(engine.nowNanos() + " ns: missing in " + engine.messages());
            }
          });
      if (engine.failure() != null) {
        failures.add(engine.failure().toString());
      }
      return new Result(engine.traceHash(), engine.messages(), engine.work(), failures);
    }
  }

  @ParameterizedTest
  @MethodSource("seeds")
  void nothingIsLostFromTheAccountsAndShardsDoNotMatter(long seed) {
    assertThat(plain(seed).failures()).isEmpty();
    int shards = seed % 3 == 0 ? 8 : 1 + (int) (seed % 3);
    assertThat(run(seed, shards, 1)).as(shards + " shards").isEqualTo(plain(seed));
  }

  /** Threads stand in for the other JVMs, but all traffic between them is serialized. */
  @ParameterizedTest
  @MethodSource("seeds")
  void membersDoNotMatter(long seed) {
    int members = seed % 2 == 0 ? 2 : 4;
    Result many = run(seed, members == 2 ? 2 : 1, members);
    assertThat(many).as(members + " members").isEqualTo(plain(seed));
  }

  /** One of three JVMs is lost at the start, or during a window or an action; then a second one. */
  @ParameterizedTest
  @MethodSource("seeds")
  void lossesDoNotMatter(long seed) {
    int first = (int) (seed * seed);
    assertThat(run(seed, 1, 3, first, 40 * first)).isEqualTo(plain(seed));
  }

  @Test
  void everythingThatShouldHappenHappened() {
    long sent = 0;
    long duplicated = 0;
    long lostInCrashes = 0;
    Set<String> reasons = new TreeSet<>();
    for (long seed = 1; seed <= 5; seed++) {
      MessageCounts messages = plain(seed).messages();
      sent += messages.sent();
      duplicated += messages.duplicated();
      lostInCrashes += messages.lostInCrashes();
      messages.dropped().keySet().forEach(drop -> reasons.add(drop.reason()));
    }
    assertThat(sent).isGreaterThan(50_000);
    assertThat(duplicated).isPositive();
    assertThat(lostInCrashes).isPositive();
    assertThat(reasons)
        .contains("full", "refused", "interface-full", "link-full", "lost", "cut", "rejected")
        .contains("host-down", "no-listener", "late");
  }
}
