package dev.cascade.models.failover;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import dev.cascade.metrics.CounterSeries;
import dev.cascade.metrics.SeriesKey;
import dev.cascade.metrics.SeriesStore;
import dev.cascade.models.world.Sampled;
import dev.cascade.models.world.Slow;
import dev.cascade.property.Result;
import dev.cascade.run.Emulation;
import dev.cascade.run.JournalEntry;
import dev.cascade.run.RunResult;
import dev.cascade.run.TimelineVerdict;
import dev.cascade.run.Verdict;
import dev.cascade.scenario.ModelCatalog;
import dev.cascade.scenario.Overrides;
import dev.cascade.scenario.ScenarioReader;
import dev.cascade.scenario.ScenarioSource;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * The incident of {@code config/scenarios/torn-classifier.yaml}, point by point, for one seed each,
 * for five with {@code -Pfull}. Moves take 45 to 65 s, 5 s more where the provider's API fails, as
 * it does once in a hundred times.
 */
@Slow
class TornClassifierScenarioTest {
  private static final Path FILE = Path.of("..", "config", "scenarios", "torn-classifier.yaml");
  private static final int VIPS = 7;
  private static final double CHECK = 180;
  private static final double RESTART = 525;
  private static final double SLOWEST_MOVE = 65 + 5;
  private static final double WAIT_AND_TIMEOUT = 30 + 5;

  private static final String POINTS = "sender_points_total";

  private static final Map<Long, RunResult> RUNS = new ConcurrentHashMap<>();

  private static RunResult run(long seed) {
    return RUNS.computeIfAbsent(
        seed,
        key ->
            Emulation.of(
                    new ScenarioReader(ModelCatalog.load())
                        .read(ScenarioSource.file(FILE), Overrides.set("seed=" + key))
                        .scenario(List.of()))
                .run());
  }

  /** One run with a mitigation, until the second check of the incident would be over. */
  private static RunResult run(String mitigation) {
    return Emulation.of(
            new ScenarioReader(ModelCatalog.load())
                .read(ScenarioSource.file(FILE), Overrides.set("duration=10m"))
                .scenario(List.of(mitigation)))
        .run();
  }

  private static void forSeeds(Consumer<RunResult> claim) {
    LongStream.rangeClosed(1, Long.getLong("cascade.seeds", 5))
        .parallel()
        .forEach(
            seed -> {
              try {
                claim.accept(run(seed));
              } catch (AssertionError e) {
                throw new AssertionError("./cascade run torn-classifier --seed " + seed, e);
              }
            });
  }

  private static List<JournalEntry> events(RunResult run, String name) {
    return run.recording().journal().stream()
        .filter(entry -> entry.kind() == JournalEntry.Kind.EVENT && entry.name().equals(name))
        .toList();
  }

  private static double seconds(JournalEntry entry) {
    return entry.timeNanos() / 1e9;
  }

  /** When the second check begins: at once when the program is there again. */
  private static double secondCheck(RunResult run) {
    return seconds(events(run, "automation-started").get(0));
  }

  private static List<JournalEntry> moves(RunResult run, boolean back) {
    return events(run, "vip-moved").stream()
        .filter(move -> seconds(move) > secondCheck(run) == back)
        .toList();
  }

  private static JournalEntry lastOf(List<JournalEntry> moves) {
    return moves.get(moves.size() - 1);
  }

  /** Total increase of the counters with this name that match the predicate. */
  private static double grew(
      RunResult run, String name, Predicate<SeriesKey> which, double from, double to) {
    SeriesStore store = run.recording().series();
    int first = store.tickAtOrBefore((long) (from * 1e9));
    int last = store.tickAtOrBefore((long) (to * 1e9));
    return store.series().stream()
        .filter(series -> series.key().name().equals(name) && which.test(series.key()))
        .map(CounterSeries.class::cast)
        .mapToDouble(series -> series.totalAt(last) - series.totalAt(first))
        .sum();
  }

  /** Failed share of the points whose outcome the selected senders know. */
  private static double failedShare(
      RunResult run, Predicate<SeriesKey> senders, double from, double to) {
    double failed = grew(run, POINTS, senders.and(label("result", "failed")), from, to);
    double ok = grew(run, POINTS, senders.and(label("result", "ok")), from, to);
    return failed / (failed + ok);
  }

  private static double failedShare(RunResult run, double from, double to) {
    return failedShare(run, any -> true, from, to);
  }

  private static Predicate<SeriesKey> label(String label, String value) {
    return key -> value.equals(key.label(label));
  }

  @Test
  void theTornCopyCanBeReadAndNamesNoneOfTheNodesThatServe() {
    forSeeds(
        run -> {
          JournalEntry torn =
              events(run, "classifier-loaded").stream()
                  .filter(loaded -> seconds(loaded) > CHECK)
                  .findFirst()
                  .orElseThrow();

          assertThat(torn.fields()).containsEntry("profile", "core").containsEntry("serving", "0");
          assertThat(events(run, "check-failed")).isEmpty();
        });
  }

  /** The move interrupted by the restart is already with the provider, and completes. */
  @Test
  void everyAddressMovesOneAfterTheOtherAboutOneAMinute() {
    forSeeds(
        run -> {
          List<JournalEntry> moves = moves(run, false);
          assertThat(moves).hasSizeBetween(VIPS - 1, VIPS);
          assertThat(moves).extracting(move -> move.fields().get("vip")).doesNotHaveDuplicates();
          double before = CHECK;
          for (JournalEntry move : moves) {
            assertThat(seconds(move) - before).isBetween(45.0, SLOWEST_MOVE);
            before = seconds(move);
          }
          assertThat(run.property("one-move-at-a-time").result().result()).isEqualTo(Result.HOLDS);
          double minutes = (seconds(lastOf(moves)) - seconds(moves.get(0))) / 60;
          assertThat((moves.size() - 1) / minutes).isBetween(0.9, 1.3);
          assertThat(minutes).isBetween(5 - 1.0, 6 + 1.0);
        });
  }

  /** Senders are dealt out evenly over the addresses: each that moves takes a seventh away. */
  @Test
  void aSeventhOfTheTrafficIsLostWithEachMove() {
    forSeeds(
        run -> {
          List<JournalEntry> moves = moves(run, false);
          assertThat(failedShare(run, 60, seconds(moves.get(0)))).isZero();
          for (int moved = 1; moved < moves.size(); moved++) {
            double next = seconds(moves.get(moved));
            // statsd sends every 10 s; 20 s after a move all of its senders' batches have failed
            assertThat(failedShare(run, next - 21, next - 1))
                .isCloseTo((double) moved / VIPS, within(0.02));
          }
          assertThat(run.property("some-traffic-is-taken").result().result())
              .isEqualTo(Result.VIOLATED);
        });
  }

  /** UDP senders see no errors, so the servers' intake is compared with its earlier level. */
  @Test
  void noProtocolIsSpared() {
    forSeeds(
        run -> {
          List<JournalEntry> moves = moves(run, false);
          double worst = seconds(lastOf(moves));
          double back = seconds(moves(run, true).get(0));
          double lost = (double) moves.size() / VIPS;
          for (String protocol : List.of("line", "http", "statsd")) {
            assertThat(failedShare(run, label("sender", protocol), worst + 20, back - 1))
                .as(protocol)
                .isCloseTo(lost, within(0.02));
          }
          double usual = udp(run, 60, CHECK) / (CHECK - 60);
          double now = udp(run, worst + 20, back - 1) / (back - worst - 21);
          assertThat(now / usual).isCloseTo(1 - lost, within(0.02));
        });
  }

  private static double udp(RunResult run, double from, double to) {
    return grew(run, "http_server_requests_total", label("path", "/udp"), from, to);
  }

  @Test
  void nobodyIsToldBeforeTrafficIsOnItsWayBack() {
    forSeeds(
        run -> {
          JournalEntry first = events(run, "people-paged").get(0);
          JournalEntry batch = events(run, "batch-ended").get(0);
          List<JournalEntry> told =
              events(run, "people-paged").stream()
                  .filter(page -> "batch-ended".equals(page.fields().get("reason")))
                  .toList();

          assertThat(seconds(first)).isGreaterThan(seconds(moves(run, true).get(0)));
          assertThat(seconds(batch)).isGreaterThan(seconds(lastOf(moves(run, true))));
          assertThat(told).hasSize(1);
          assertThat(seconds(told.get(0))).isCloseTo(seconds(batch), within(1.0));
        });
  }

  /**
   * The canary stores results through the address it probes, so the alarm rule sees them only once
   * that address recovers. The first of the rule's three bad minutes ends after that, and the third
   * two minutes later; the last ends after all addresses are back.
   */
  @Test
  void theAlarmComesWhenTheWorstIsOver() {
    forSeeds(
        run -> {
          List<JournalEntry> back = moves(run, true);
          assertThat(seconds(events(run, "alarm").get(0)))
              .isBetween(
                  seconds(back.get(0)) + 2 * 60, seconds(lastOf(back)) + 60 + WAIT_AND_TIMEOUT);
        });
  }

  @Test
  void theSecondCheckMovesAllOfThemBackToWhereTheyWere() {
    forSeeds(
        run -> {
          assertThat(secondCheck(run) - RESTART).isBetween(60.0, 180.0);
          Map<String, String> last = new HashMap<>();
          moves(run, true).forEach(m -> last.put(m.fields().get("vip"), m.fields().get("to")));
          assertThat(last).hasSameSizeAs(moves(run, false));
          last.forEach(
              (vip, node) -> assertThat(node).isEqualTo(vip.replace("vips-", "lb-ingest-")));
          assertThat(run.property("traffic-comes-back").result().result()).isEqualTo(Result.HOLDS);
        });
  }

  /** 8 to 15 minutes, and nobody has looked at it by then. */
  @Test
  void ingestionIsDegradedForAboutTenMinutesAndHealsByItself() {
    forSeeds(
        run -> {
          var bad = run.property("ingestion-works").result();
          assertThat(bad.violations()).hasSize(1);
          assertThat(bad.longestViolation())
              .isBetween(Duration.ofMinutes(8), Duration.ofMinutes(15));
          assertThat(events(run, "people-look").get(0).timeNanos())
              .isGreaterThan(bad.violations().get(0).to().toNanos());
        });
  }

  /** The check reads a whole copy (209, 217), or a torn one that still names the nodes. */
  @Sampled(3)
  @ParameterizedTest
  @ValueSource(longs = {209, 213, 214, 217})
  void seedWithoutTheOutagePasses(long seed) {
    RunResult run = run(seed);

    assertThat(events(run, "vip-moved")).isEmpty();
    assertThat(run.findings().timeline()).noneMatch(TimelineVerdict::isScored);
    assertThat(run.verdict()).isEqualTo(Verdict.PASS);
  }

  // ---- controls

  /** The same jobs write as often, one of them while the check of the incident reads. */
  @ParameterizedTest
  @ValueSource(strings = {"lock", "rename"})
  void withoutATornCopyNothingMovesAndAllIsTaken(String mitigation) {
    RunResult run = run(mitigation);

    assertThat(events(run, "vip-moved")).isEmpty();
    assertThat(events(run, "check-failed")).isEmpty();
    assertThat(events(run, "classifier-loaded"))
        .hasSize(9) // from 0 on each minute until the restart
        .allSatisfy(loaded -> assertThat(loaded.fields()).containsEntry("serving", "" + VIPS));
    assertThat(failedShare(run, 0, 599)).isLessThan(0.001);
  }

  /** It dies at 300 s, just before the check: the move ends 1 s and 45 to 65 s after that. */
  @Test
  void ofOneDeadNodeItsAddressMovesWithinTwoMinutesAndPeopleAreTold() {
    RunResult run = run("dead-node");

    List<JournalEntry> moves = events(run, "vip-moved");
    assertThat(moves)
        .singleElement()
        .satisfies(
            move -> {
              assertThat(move.fields())
                  .containsEntry("vip", "vips-2")
                  .containsEntry("to", "lb-spare-1");
              assertThat(seconds(move)).isBetween(300.0, 300.0 + 120);
            });
    assertThat(events(run, "people-paged"))
        .first()
        .satisfies(
            page -> {
              assertThat(page.fields()).containsEntry("reason", "batch-ended");
              assertThat(seconds(page)).isCloseTo(seconds(moves.get(0)), within(1.0));
            });
  }
}
