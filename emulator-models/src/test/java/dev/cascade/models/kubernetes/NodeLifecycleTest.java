package dev.cascade.models.kubernetes;

import static dev.cascade.models.kubernetes.Eviction.Mechanism.PODS;
import static dev.cascade.models.kubernetes.Eviction.Mechanism.TAINTS;
import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * Which nodes lose their pods, and when: the rules and times of node_lifecycle_controller.go.
 *
 * <p>Every time counts from a report that a check notices at once, at a multiple of 10 s. A limit
 * is passed at the first check after it, so 5 s later.
 */
class NodeLifecycleTest {
  private static final long GRACE = 55;

  @Test
  void aSilentNodeIsLostAfterFiftySeconds() {
    LifecycleBench bench = new LifecycleBench(TAINTS).zone("a", 3);
    bench.run(1);
    bench.silence("a", 1);
    bench.run(3600);

    assertThat(bench.lost).containsOnlyKeys("a-01").containsValue(GRACE);
  }

  @Test
  void aNodeThatNeverReportedHasSixtySeconds() {
    LifecycleBench bench = new LifecycleBench(TAINTS).zone("a", 3);
    bench.register("a-99", "a");
    bench.run(3600);

    assertThat(bench.lost).containsOnlyKeys("a-99").containsValue(65L);
  }

  @Test
  void podsAreDeletedFiveMinutesAfterTheLastReport() {
    LifecycleBench bench = new LifecycleBench(PODS).zone("a", 3);
    bench.run(1);
    bench.silence("a", 1);
    bench.run(3600);

    assertThat(bench.evicted).containsOnlyKeys("a-01").containsValue(305L);
    assertThat(bench.tainted()).isEmpty();
  }

  @Test
  void podsTolerateATaintForFiveMinutes() {
    LifecycleBench bench = new LifecycleBench(TAINTS).zone("a", 3);
    bench.run(1);
    bench.silence("a", 1);
    bench.run(70);
    assertThat(bench.tainted()).containsExactly("a-01");

    bench.run(3600);
    assertThat(bench.evicted).containsOnlyKeys("a-01").containsValue(GRACE + 5 + 300);
  }

  @ParameterizedTest
  @EnumSource
  void nodesOfAZoneAreEvictedTenSecondsApart(Eviction.Mechanism by) {
    LifecycleBench bench = new LifecycleBench(by).zone("a", 10);
    bench.run(1);
    bench.silence("a", 3);
    bench.run(3600);

    long first = bench.evicted.getOrDefault("a-01", 0L);
    assertThat(bench.evicted)
        .hasSize(3)
        .containsEntry("a-02", first + 10)
        .containsEntry("a-03", first + 20);
  }

  @ParameterizedTest
  @EnumSource
  void aNodeThatIsReadyBeforeItsTurnKeepsItsPods(Eviction.Mechanism by) {
    LifecycleBench bench = new LifecycleBench(by).zone("a", 10);
    bench.run(1);
    bench.silence("a", 3);
    bench.run(by == PODS ? 308 : 51); // the first has had its turn
    bench.wake("a-02");
    bench.run(3600);

    assertThat(bench.evicted).containsOnlyKeys("a-01", "a-03");
    assertThat(bench.tainted()).doesNotContain("a-02");
  }

  /** A restarted controller has seen no reports, so it counts from its own start. */
  @Test
  void aNewControllerCountsFromNow() {
    LifecycleBench bench = new LifecycleBench(PODS).zone("a", 3);
    bench.run(1);
    bench.silence("a", 1);
    bench.run(299);
    bench.restartController();
    bench.run(3600);

    assertThat(bench.evicted).containsOnlyKeys("a-01").containsValue(300 + 305L);
  }

  @Test
  void aNewControllerTakesTaintsOff() {
    LifecycleBench bench = new LifecycleBench(TAINTS).zone("a", 3);
    bench.run(1);
    bench.silence("a", 1);
    bench.run(299);
    bench.restartController();
    bench.run(3600);

    assertThat(bench.evicted)
        .containsOnlyKeys("a-01")
        .containsValue(300 + 300L); // tainted anew at once
  }

  @ParameterizedTest
  @EnumSource
  void aSmallZoneThatIsPartlyDisruptedKeepsItsPods(Eviction.Mechanism by) {
    LifecycleBench bench = new LifecycleBench(by).zone("a", 50);
    bench.run(1);
    bench.silence("a", 28); // 56 %
    bench.run(2 * 3600);

    assertThat(bench.lost).hasSize(28);
    assertThat(bench.evicted).isEmpty();
  }

  @ParameterizedTest
  @EnumSource
  void aLargeZoneThatIsPartlyDisruptedIsEvictedSlowly(Eviction.Mechanism by) {
    LifecycleBench bench = new LifecycleBench(by).zone("a", 60);
    bench.run(1);
    bench.silence("a", 40);
    bench.run(3600);

    // One in 100 s. The first minutes pass in silence, or as a taint that pods tolerate.
    assertThat(bench.evicted).hasSizeBetween(32, 34);
  }

  /** The other zone shows that the fault is not the control plane's. */
  @ParameterizedTest
  @EnumSource
  void aZoneThatIsDownIsEvictedAtTheFullRate(Eviction.Mechanism by) {
    LifecycleBench bench = new LifecycleBench(by).zone("a", 10).zone("b", 10);
    bench.run(1);
    bench.silence("a", 10);
    bench.run(470); // the last of ten goes 90 s after the first

    assertThat(bench.evicted).hasSize(10);
  }

  @ParameterizedTest
  @EnumSource
  void whileAllNodesAreSilentNobodyIsEvicted(Eviction.Mechanism by) {
    LifecycleBench bench = new LifecycleBench(by).zone("a", 10).zone("b", 10);
    bench.run(1);
    bench.silence("a", 10);
    bench.silence("b", 10);
    bench.run(3600);
    assertThat(bench.lost).hasSize(20);
    assertThat(bench.evicted).isEmpty();

    bench.wakeAll();
    bench.run(3600);
    assertThat(bench.evicted).isEmpty();
    assertThat(bench.tainted()).isEmpty();
  }

  /** Leaving the disruption resets all clocks, but not the queue, whose next token takes 10 s. */
  @Test
  void nodesThatStaySilentAfterADisruptionOfAllAreEvicted() {
    LifecycleBench bench = new LifecycleBench(TAINTS).zone("a", 10);
    bench.run(1);
    bench.silence("a", 10);
    bench.run(3599);
    bench.wakeAll();
    bench.silence("a", 1);
    bench.run(3600);

    assertThat(bench.evicted).containsOnlyKeys("a-01").containsValue(3600 + 10 + 300L);
  }
}
