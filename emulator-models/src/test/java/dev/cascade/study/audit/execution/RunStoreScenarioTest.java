package dev.cascade.study.audit.execution;

import static org.assertj.core.api.Assertions.assertThat;

import dev.cascade.models.world.Slow;
import dev.cascade.run.RunResult;
import dev.cascade.run.batch.ResultLog;
import dev.cascade.run.batch.Runner;
import dev.cascade.study.audit.Company;
import dev.cascade.study.audit.execution.RunStore.Run;
import dev.cascade.study.audit.experiment.AuditedSystem;
import dev.cascade.study.audit.experiment.Experiment;
import dev.cascade.study.audit.experiment.Timetable;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A reused or continued run shows what a run of its own does. */
@Slow
class RunStoreScenarioTest {
  private static final String SPEC =
      """
      topology:
        - name: cluster
          model: kubernetes
          replicas: 2
          config:
            warmStart: true
            deployments:
              - name: web
                replicas: 1
                nodePorts: [30080]
                server: {threads: 20, queue: {capacity: 10}, endpoints: [{name: home, path: /, calls: [{target: stock, timeout: 2s}, {target: ads, timeout: 2s}]}]}
              - name: stock
                replicas: 1
                readiness: {path: /}
                liveness: {path: /}
                server: {threads: 4, queue: {capacity: 10}, endpoints: [{path: /, cpu: 1ms}]}
              - {name: ads, replicas: 1, server: {threads: 4, queue: {capacity: 10}, endpoints: [{path: /}]}}
        - {name: lb, model: balancer, config: {target: cluster/web, preset: haproxy}}
      load:
        - {name: users, executor: constant-arrival-rate, target: lb, path: /, rate: 2/s, timeout: 5s}
      """;

  private static final AuditedSystem SHOP = AuditedSystem.of(Company.read(Company.file(SPEC)));
  private static final Timetable TIMES = Timetable.of(SHOP);
  private static final String CALL = "web.server.endpoints.home.calls.stock.";

  private static final List<String> CHANGES =
      List.of(
          "stock.preStop: 5s",
          "stock.onSigterm: ignore",
          "stock.terminationGracePeriod: 3s",
          "stock.startupProbe: {path: /, failureThreshold: 30}",
          "stock.startup: {cpu: 2s}",
          CALL + "fallback: true",
          CALL + "retries: {max: 2}");

  private static AuditedSystem with(String... changes) {
    String path = "\ntopology.cluster.deployments.";
    return SHOP.with(path + String.join(path, changes));
  }

  private static ExperimentRunner experiments(Runner runner) {
    return new ExperimentRunner(runner, TIMES, 1, 1000, Integer.MAX_VALUE);
  }

  private static Experiment experiment(String words) {
    return SHOP.experiments().all.stream()
        .filter(one -> one.words().contains(words))
        .findFirst()
        .orElseThrow();
  }

  private static List<Effect> effects(
      ExperimentRunner experiments, AuditedSystem subject, List<Experiment> some) {
    return List.copyOf(
        experiments
            .effects(some.stream().map(one -> new ExperimentRunner.Trial(subject, one, 1)).toList())
            .values());
  }

  private static RunResult alone(Run run) {
    return run.subject()
        .staged(TIMES.patch(run.experiment(), run.length()))
        .withSeed(run.seed())
        .run();
  }

  private static void assertEachIsAsAlone(ExperimentRunner experiments) {
    experiments.store.kept.forEach(
        (run, kept) -> {
          RunResult own = alone(run);
          Observation standard = experiments.usual(run.subject(), 1);
          Observation usual = kept.observation() == standard ? null : standard;
          assertThat(kept.observation())
              .as(run.experiment().words())
              .isEqualTo(Observation.of(own, TIMES.start(), run.experiment().seconds(), usual));
          if (!kept.source().equals(run)) {
            assertThat(alone(kept.source()).recording().traceHash())
                .isEqualTo(own.recording().traceHash());
          }
        });
  }

  @Test
  void runsAreReusedOnlyWhereNoChangedSettingHasActed() {
    ExperimentRunner experiments = experiments(Runner.inCallingThread());
    List<Experiment> some =
        List.of(
            experiment("ads returns errors"),
            experiment("stock returns errors"),
            experiment("to its probe"));

    effects(experiments, SHOP, some);
    effects(experiments, with(CHANGES.toArray(String[]::new)), some);

    assertThat(experiments.runs()).isEqualTo(2 * (1 + some.size()));
    assertThat(experiments.store.reused).as("the undisturbed run, and that of ads").isEqualTo(2);
    assertEachIsAsAlone(experiments);
  }

  @Test
  @Tag("long")
  void everyReusedRunOfEachChangeIsAsAlone() {
    ExperimentRunner experiments = experiments(Runner.inCallingThread());
    effects(experiments, SHOP, SHOP.experiments().all);
    for (String change : CHANGES) {
      int before = experiments.store.reused;
      effects(experiments, with(change), SHOP.experiments().all);
      assertThat(experiments.store.reused).as(change).isGreaterThan(before);
    }
    assertEachIsAsAlone(experiments);
  }

  @ParameterizedTest
  @CsvSource({"stock.preStop: 5s, 1", "stock.replicas: 2, 0", "stock.liveness.period: 5s, 0"})
  void twoSidesShareARunUnlessASettingHasNoRule(String change, int reused) {
    ExperimentRunner experiments = experiments(Runner.inCallingThread());

    experiments.prepare(List.of(SHOP, with(change)));

    assertThat(experiments.store.reused).isEqualTo(reused);
  }

  @Test
  void runEndsOnRecoveryOrOnceTheProbeHasKilledTwice() {
    List<Experiment> both =
        List.of(experiment("ads returns errors"), experiment("stock needs 1m to start"));

    List<Effect> effects = effects(experiments(Runner.inCallingThread()), SHOP, both);

    assertThat(effects)
        .extracting(Effect::length)
        .containsExactly(
            TIMES.length(both.get(0), Timetable.BRIEF_RECOVERY),
            TIMES.length(both.get(1), Timetable.RECOVERY));
    assertThat(effects.get(1).podEffects().stuck()).containsExactly("stock");
  }

  @Test
  void runGoesOnWhileAContainerWaitsForItsKill() {
    AuditedSystem deaf = with("stock.onSigterm: ignore", "stock.terminationGracePeriod: 50s");

    Effect effect =
        effects(experiments(Runner.inCallingThread()), deaf, List.of(experiment("to its probe")))
            .get(0);

    assertThat(effect.podEffects().killed()).containsExactly("stock");
  }

  @Test
  void abandonedRunIsNotJudgedBesideTheCaller() {
    Thread caller = Thread.currentThread();
    AtomicBoolean hasReturned = new AtomicBoolean();
    CompletableFuture<Boolean> overlaps = new CompletableFuture<>();
    RunStore.Plan plan =
        new RunStore.Plan(
            List.of(new Run(SHOP, Experiment.NONE, 1, 5), new Run(SHOP, Experiment.NONE, 1, 10)),
            (run, seen) -> {
              caller.interrupt();
              while (!hasReturned.get() && caller.getState() != Thread.State.BLOCKED) {
                Thread.onSpinWait();
              }
              return overlaps.complete(hasReturned.get());
            });

    try (Runner runner = Runner.onAllCores()) {
      experiments(runner).store.run(List.of(plan), runner::isStopped);
      hasReturned.set(true);

      assertThat(Thread.interrupted()).isTrue();
      assertThat(overlaps.join()).isFalse();
    }
  }

  @Test
  void logGivesEveryStageOfAContinuedRun(@TempDir Path folder) throws IOException {
    Path file = folder.resolve("runs");

    Map<Run, RunStore.Kept> first = logged(file, 0);

    assertThat(logged(file, 2)).hasSizeGreaterThan(2).isEqualTo(first);
  }

  private static Map<Run, RunStore.Kept> logged(Path file, int found) throws IOException {
    try (ResultLog log = ResultLog.open(file, "build", true)) {
      ExperimentRunner experiments = experiments(Runner.inCallingThread().log(log));
      effects(experiments, SHOP, List.of(experiment("to its probe")));
      assertThat(log.reused()).isEqualTo(found);
      return experiments.store.kept;
    }
  }
}
