package dev.cascade.study.explore;

import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;

import dev.cascade.fault.FaultKind;
import dev.cascade.random.RandomStream;
import dev.cascade.run.Emulation;
import dev.cascade.run.batch.ResultLog;
import dev.cascade.run.batch.Runner;
import dev.cascade.scenario.Scenario;
import dev.cascade.scenario.TopologyEntry;
import dev.cascade.schedule.Branch;
import dev.cascade.search.Plan;
import dev.cascade.testkit.EmulationAssertions;
import dev.cascade.testkit.FaultSearchAssert;
import dev.cascade.testkit.Processes;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Stream;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class SearchFileScenarioTest {
  private static final Search SOUND = Ladder.search(30, FaultKind.crashes());

  private final List<String> warnings = new ArrayList<>();
  @TempDir private Path folder;

  private List<Plan> plans(Search search, int runs, Path place) {
    List<Plan> plans = new ArrayList<>();
    Search.Terms terms =
        new Search.Terms(
            1, runs, 1, () -> false, new SearchFile(place, "a/../test", warnings::add));
    search
        .run(
            Runner.inCallingThread(),
            terms,
            tally -> plans.add(Objects.requireNonNull(tally.last()).plan()))
        .tally()
        .hits()
        .forEach(hit -> plans.add(hit.plan()));
    return plans;
  }

  private Path file() throws IOException {
    try (Stream<Path> files = Files.list(folder)) {
      return files.findFirst().orElseThrow();
    }
  }

  @Test
  void goesOnWhereTheLastSearchEnded() {
    List<Plan> whole = plans(SOUND, 62, folder.resolve("whole"));
    plans(SOUND, 50, folder); // two generations of 32 and 16, and two crash points

    assertThat(plans(SOUND, 12, folder))
        .as("the witness, and 12 new runs")
        .isEqualTo(whole.subList(49, 62));
    assertThat(warnings).isEmpty();
  }

  @Test
  void goesOnWithTheNextCrashPoint() {
    Search writes = ManyWrites.search(30);
    List<Plan> whole = plans(writes, 62, folder.resolve("whole"));
    plans(writes, 50, folder);

    assertThat(plans(writes, 12, folder))
        .isEqualTo(whole.subList(49, 62))
        .anyMatch(plan -> plan.branches().stream().anyMatch(Branch::isCrashPoint));
  }

  @Test
  void countingSearchTriesNoKeptCrashPoint() {
    plans(SOUND, 32, folder);
    Search.Terms counting =
        new Search.Terms(1, 10, 0, () -> false, new SearchFile(folder, "a/../test", warnings::add));

    assertThat(SOUND.run(Runner.inCallingThread(), counting, tally -> {}).tally().samples())
        .isEqualTo(10);
  }

  @Test
  void repeatsAFailureFirstAlsoAfterItsCure() {
    Search flawed = Ladder.search(3, FaultKind.crashes());
    List<Plan> first = plans(flawed, 500, folder);
    Plan failure = first.get(first.size() - 1);

    assertThat(first).hasSizeBetween(2, 499);
    assertThat(plans(SOUND, 2, folder)).hasSize(4).startsWith(failure);
    assertThat(plans(flawed, 500, folder)).containsExactly(failure);
  }

  @Test
  void beginsAnewIfTheSearchHasChanged() {
    plans(SOUND, 35, folder);

    assertThat(plans(Ladder.search(30, FaultKind.pauses()), 2, folder))
        .map(Plan::seed)
        .containsExactly(1L, 2L);
    assertThat(plans(SOUND, 1, folder))
        .as("the first search is still there")
        .map(Plan::seed)
        .hasSize(2);
  }

  private record Rare(boolean isMet) {}

  /** Meets a sometimes with the first seed alone. */
  @Test
  void repeatsTheRunThatMetARareCondition() {
    AtomicLong ofFirstSeed = new AtomicLong();
    TopologyEntry<?> node =
        Processes.<Object>process(
            "node",
            1,
            env -> {
              long drawn = env.random("coin").nextLong();
              ofFirstSeed.compareAndSet(0, drawn);
              env.publish(new Rare(drawn == ofFirstSeed.get()));
              return Behaviors.ignore();
            });
    FaultSearchAssert search =
        EmulationAssertions.assertThat(
                Emulation.of(Scenario.named("rare").duration(ofSeconds(1)).entry(node)))
            .under()
            .sometimes("rare", world -> world.ever(Rare.class).contains(new Rare(true)))
            .keptIn(folder);

    for (int i = 0; i < 3; i++) {
      search.holdsIn(3);
    }
  }

  @Test
  void countsAKeptFailureOnce() {
    plans(Ladder.search(0, FaultKind.crashes()), 1, folder);
    Search.Terms two =
        new Search.Terms(1, 9, 2, () -> false, new SearchFile(folder, "a/../test", warnings::add));

    Tally counted =
        Ladder.search(0, FaultKind.kills()).run(Runner.inCallingThread(), two, tally -> {}).tally();

    assertThat(counted.hits()).map(SearchRun::seed).containsExactly(1L, 2L);
    assertThat(counted.samples()).isEqualTo(2);
  }

  @Test
  void inconclusiveSearchRepeatsItsRuns() {
    Search withoutLinks = Ladder.search(30, FaultKind.partitions());
    List<Plan> first = plans(withoutLinks, 3, folder);

    assertThat(plans(withoutLinks, 3, folder)).hasSize(3).isEqualTo(first);
  }

  @Test
  void damageCostsOnlyTime() throws IOException {
    List<Plan> fresh = plans(SOUND, 1, folder);
    byte[] whole = Files.readAllBytes(file());
    for (int seed = 0; seed < 20; seed++) {
      RandomStream random = RandomStream.of(seed);
      int at = random.nextInt(whole.length - 1);
      byte[] damaged = whole.clone();
      damaged[at] ^= 1;
      Files.write(file(), random.nextBoolean() ? damaged : Arrays.copyOf(whole, at));

      assertThat(plans(SOUND, 1, folder)).as("seed " + seed).isEqualTo(fresh);
    }
    assertThat(warnings).hasSize(20).allMatch(warning -> warning.contains("begins anew"));
  }

  @Test
  void ignoresInvalidContentWithARightDigest() throws IOException {
    List<Plan> fresh = plans(SOUND, 1, folder);
    Files.writeString(file(), "cascade-search/1 " + ResultLog.digest("{}") + "\n{}");

    assertThat(plans(SOUND, 1, folder)).isEqualTo(fresh);
    assertThat(warnings).singleElement().asString().contains("its content is invalid");
  }

  @Test
  void warnsIfItCannotBeWritten() throws IOException {
    assertThat(plans(SOUND, 2, Files.createFile(folder.resolve("taken")))).hasSize(2);
    assertThat(warnings).singleElement().asString().contains("is not kept", "taken");
  }
}
