package dev.cascade.study.explore;

import static java.time.Duration.ofMillis;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.cascade.fault.Direction;
import dev.cascade.fault.FaultKind;
import dev.cascade.fault.FaultSpace;
import dev.cascade.random.RandomStream;
import dev.cascade.run.RunResult;
import dev.cascade.run.batch.Runner;
import dev.cascade.run.remote.RunPool;
import dev.cascade.scenario.DrawnFault;
import dev.cascade.scenario.DrawnFaultCopy;
import dev.cascade.scenario.DrawnSteps;
import dev.cascade.scenario.Scenario;
import dev.cascade.scenario.Settings;
import dev.cascade.scenario.patch.ScenarioPatch;
import dev.cascade.schedule.Branch;
import dev.cascade.schedule.Schedule;
import dev.cascade.search.Plan;
import dev.cascade.testkit.protocols.Election;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

class BranchingScenarioTest {
  private static final Search LADDER = Ladder.search(7, FaultKind.crashes());

  @Tag("incident")
  @Test
  void findsAChainThatIndependentRunsMiss() {
    Tally found =
        LADDER
            .run(
                Runner.inCallingThread(),
                new Search.Terms(1, 2000, 1, () -> false, null),
                tally -> {})
            .tally();
    Tally plain =
        LADDER
            .run(
                Runner.inCallingThread(),
                new Search.Terms(1, 2 * found.runs(), 0, () -> false, null),
                tally -> {})
            .tally();

    assertThat(found.hits().get(0).plan().branches()).hasSizeGreaterThan(1);
    assertThat(found.rate()).as("a branch is no sample").isZero();
    assertThat(found.samples()).isBetween(found.runs() / 3, found.runs() - 1);
    assertThat(plain.hits()).isEmpty();
    assertThat(plain.samples()).isEqualTo(plain.runs());
  }

  /** The bound is 32 independent runs, and nine runs for each of the 30 crash points. */
  @Tag("incident")
  @ParameterizedTest
  @ValueSource(longs = {1, 1000, 2000})
  void findsACrashBeforeTheLastOfManyWrites(long seed) {
    Search search = ManyWrites.search(30);

    Tally found =
        search
            .run(
                Runner.inCallingThread(),
                new Search.Terms(seed, 32 + 9 * 30, 1, () -> false, null),
                tally -> {})
            .tally();

    assertThat(found.hits()).hasSize(1);
    Plan plan = found.hits().get(0).plan();
    assertThat(Schedule.parse(search.scheduleOf(plan).toString()).branches())
        .isEqualTo(plan.branches());
    RunResult run = search.repeat(plan);
    assertThat(FaultShrinker.runOnce(run.scenario()).recording().traceHash())
        .isEqualTo(run.recording().traceHash());
  }

  @Test
  void tellsHowManyCrashPointsWereTried() {
    Search.Outcome outcome =
        ManyWrites.search(30)
            .run(
                Runner.inCallingThread(),
                new Search.Terms(1, 32 + 9 * 2, 1, () -> false, null),
                tally -> {});

    assertThat(outcome.coverage().lines())
        .contains(new Coverage.Line("crash points", "2 of 30 were tried"));
  }

  @Tag("incident")
  @ParameterizedTest
  @ValueSource(longs = {1, 1000, 2000})
  void eachTriedCrashPointHasItsFault(long seed) {
    Scenario election =
        Election.of(Election.Votes.SYNCED)
            .with(
                ScenarioPatch.EMPTY.set(
                    "survives",
                    Settings.of(FaultSpace.class, "{kinds: [crash, kill, pause, partition]}")))
            .scenario();
    Search search = new Search(election, Schedule.RANDOM, List.of(), null);
    List<Plan> plans = new ArrayList<>();
    search.run(
        Runner.inCallingThread(),
        new Search.Terms(seed, 32 + 9 * 10, 1, () -> false, null),
        tally -> plans.add(Objects.requireNonNull(tally.last()).plan()));

    assertThat(plans)
        .filteredOn(plan -> plan.branches().size() == 1 && plan.branches().get(0).isCrashPoint())
        .isNotEmpty()
        .allSatisfy(
            plan ->
                assertThat(search.repeat(plan).findings().checks().drawn())
                    .as(plan.words())
                    .filteredOn(fault -> fault.afterEffects() != null)
                    .extracting(DrawnFault::at)
                    .contains(plan.branches().get(0).at()));
  }

  @Test
  void plansDependNeitherOnThreadsNorOnTheLimit() {
    List<Plan> alone = plans(Runner.inCallingThread(), 70);

    assertThat(alone).doesNotHaveDuplicates().anyMatch(plan -> !plan.branches().isEmpty());
    assertThat(plans(Runner.on(RunPool.here(3)), 90)).startsWith(alone.toArray(Plan[]::new));
  }

  private static List<Plan> plans(Runner runner, int runs) {
    List<Plan> plans = new ArrayList<>();
    try (runner) {
      Ladder.search(30, FaultKind.crashes())
          .run(
              runner,
              new Search.Terms(1, runs, 1, () -> false, null),
              tally -> plans.add(Objects.requireNonNull(tally.last()).plan()));
    }
    return plans;
  }

  static LongStream seeds() {
    return LongStream.rangeClosed(1, Boolean.getBoolean("cascade.full") ? 300 : 20);
  }

  @Tag("incident")
  @ParameterizedTest
  @MethodSource("seeds")
  void branchKeepsThePastAndTheLimitsAndRepeatsAsSteps(long seed) {
    FaultSpace space =
        Settings.of(
            FaultSpace.class,
            "{kinds: [{kind: pause, longest: 90ms}, crash, kill, partition, loss, latency, clock, disk], perRun: 12}");
    Scenario election =
        Election.of(Election.Votes.SYNCED)
            .with(ScenarioPatch.EMPTY.set("survives", space))
            .scenario();
    Search search = new Search(election, Schedule.RANDOM, List.of(), null);
    RandomStream random = RandomStream.of(seed);
    Plan plan = new Plan(seed, List.of());
    Duration at = Duration.ZERO;
    RunResult parent = search.repeat(plan);
    for (int depth = 0; depth < 3; depth++) {
      at = at.plusNanos(random.nextLong(election.timing().duration().toNanos() / 4));
      plan =
          plan.with(
              new Branch(at, random.nextInt(1000), random.pick(List.of("", "node-2", "gone-1"))));
      RunResult child = search.repeat(plan);
      assertThat(faultsUntil(child, at)).as(plan.words()).isEqualTo(faultsUntil(parent, at));
      parent = child;
    }

    assertThat(Schedule.parse(search.scheduleOf(plan).toString()).branches())
        .isEqualTo(plan.branches());
    assertThat(parent.findings().checks().drawn())
        .hasSizeLessThanOrEqualTo(12)
        .noneMatch(
            fault ->
                fault.kind() == FaultKind.Type.PAUSE && fault.length().compareTo(ofMillis(90)) > 0);
    assertThat(parent.scenario().merged()).doesNotContain("branches");
    assertThat(FaultShrinker.runOnce(parent.scenario()).recording().traceHash())
        .as(plan.words())
        .isEqualTo(parent.recording().traceHash());
  }

  @Test
  void stormsSlowAllLinksWithinTheLimits() {
    FaultSpace space =
        Settings.of(
            FaultSpace.class,
            "{kinds: [pause, {kind: latency, upTo: 7ms, longest: 400ms, targets: [node-1, node-2]}]}");
    Scenario election =
        Election.of(Election.Votes.SYNCED)
            .with(ScenarioPatch.EMPTY.set("survives", space))
            .scenario();
    Search search = new Search(election, Schedule.RANDOM, List.of(), null);
    List<DrawnFault> lasting = new ArrayList<>();

    for (int seed = 0; seed < 12; seed++) {
      Plan plan = new Plan(1, List.of(new Branch(Duration.ZERO, seed, "")));
      Duration spared = Duration.ZERO;
      for (DrawnFault fault : search.repeat(plan).findings().checks().drawn()) {
        if (fault.kind() == FaultKind.Type.PAUSE) {
          continue;
        }
        assertThat(fault.kind()).as(plan.words()).isEqualTo(FaultKind.Type.LATENCY);
        assertThat(fault.hosts()).as(plan.words()).isSubsetOf("node-1", "node-2");
        assertThat(fault.amount() + fault.jitterNanos())
            .as(plan.words())
            .isLessThanOrEqualTo(7_000_000);
        assertThat(fault.length()).as(plan.words()).isLessThanOrEqualTo(ofMillis(400));
        assertThat(fault.at()).as(plan.words()).isGreaterThanOrEqualTo(spared);
        spared = fault.at().plus(fault.length()).plusMillis(400);
        if (fault.against().containsAll(fault.hosts())) {
          lasting.add(fault);
        }
      }
    }

    assertThat(lasting).isNotEmpty().allMatch(fault -> fault.direction() == Direction.FROM);
    // RunShrinker may leave one host on both sides.
    DrawnFault empty =
        DrawnFaultCopy.of(lasting.get(0))
            .hosts(List.of("node-1"))
            .against(List.of("node-1"))
            .build();
    assertThat(
            FaultShrinker.runOnce(DrawnSteps.fixed(election, List.of(empty)))
                .recording()
                .traceHash())
        .isEqualTo(
            FaultShrinker.runOnce(DrawnSteps.fixed(election, List.of())).recording().traceHash());
  }

  private static List<DrawnFault> faultsUntil(RunResult run, Duration end) {
    return run.findings().checks().drawn().stream()
        .filter(fault -> fault.at().compareTo(end) < 0)
        .map(
            fault ->
                DrawnFaultCopy.of(fault)
                    .length(Collections.min(List.of(fault.length(), end.minus(fault.at()))))
                    .build())
        .toList();
  }

  @ParameterizedTest
  @CsvSource({
    "'', a time and a seed",
    "1s, a time and a seed",
    "1s/x, a time and a seed",
    "1s/p5, a time and a seed",
    "2s/1+1s/1, order of their times"
  })
  void rejectsMalformedBranches(String branches, String problem) {
    assertThatThrownBy(() -> Schedule.parse("random:branches=" + branches))
        .hasMessageContaining(problem);
  }

  @Test
  void rejectsBranchesWithoutFaults() {
    assertThatThrownBy(
            () -> Ladder.search(2).repeat(new Plan(1, List.of(new Branch(ofSeconds(1), 1, "")))))
        .hasMessageContaining("draws no faults");
  }
}
