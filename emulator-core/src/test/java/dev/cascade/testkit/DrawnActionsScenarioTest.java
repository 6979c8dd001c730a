package dev.cascade.testkit;

import static dev.cascade.fault.FaultKind.joins;
import static dev.cascade.fault.FaultKind.pauses;
import static dev.cascade.fault.FaultKind.rollingRestarts;
import static dev.cascade.testkit.EmulationAssertions.assertThat;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.cascade.fault.FaultKind;
import dev.cascade.fault.FaultSpace;
import dev.cascade.fault.Target;
import dev.cascade.node.Action;
import dev.cascade.node.Address;
import dev.cascade.node.HostSpec;
import dev.cascade.node.JoinHost;
import dev.cascade.node.MetricInfo;
import dev.cascade.node.Model;
import dev.cascade.node.Operation;
import dev.cascade.node.Placement;
import dev.cascade.node.ProcessSpec;
import dev.cascade.node.RollingRestart;
import dev.cascade.node.WireMessage;
import dev.cascade.run.Emulation;
import dev.cascade.run.Ending;
import dev.cascade.run.RunResult;
import dev.cascade.run.batch.Runner;
import dev.cascade.scenario.DrawnFault;
import dev.cascade.scenario.DrawnSteps;
import dev.cascade.scenario.Overrides;
import dev.cascade.scenario.Scenario;
import dev.cascade.scenario.ScenarioSource;
import dev.cascade.scenario.Settings;
import dev.cascade.scenario.TopologyEntry;
import dev.cascade.scenario.patch.ScenarioPatch;
import dev.cascade.schedule.Schedule;
import dev.cascade.study.explore.Search;
import dev.cascade.testkit.Processes.NoConfig;
import java.time.Duration;
import java.util.List;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.junit.jupiter.api.Test;

/** Searches on a model of the user's own, which offers rolling restarts and joins. */
class DrawnActionsScenarioTest {
  private static final Duration DOWNTIME = Duration.ofSeconds(2);
  private static final Duration PERIOD = Duration.ofSeconds(60);

  record Restart() implements WireMessage {}

  record Booted(String host, long atNanos) {}

  private record Rolling() implements RollingRestart<NoConfig> {
    @Override
    public String summary() {
      return "Restarts nodes.";
    }

    @Override
    public Duration downtime(NoConfig config) {
      return DOWNTIME;
    }

    @Override
    public void perform(Operation<NoConfig> operation, Keys keys) {
      Duration delay = Duration.ZERO;
      for (String host : keys.hosts(operation)) {
        if (keys.within() == null || delay.compareTo(keys.within()) < 0) {
          operation.command(Address.of(host, "node"), new Restart(), delay);
        }
        delay = delay.plus(DOWNTIME);
      }
    }
  }

  private record Nodes(
      String name,
      String summary,
      Class<NoConfig> configType,
      List<Action<NoConfig, ?>> actions,
      List<MetricInfo> metrics)
      implements Model<NoConfig> {
    @Override
    public void place(Placement<NoConfig> placement) {
      placement.template(
          "node",
          HostSpec.cores(1),
          boot ->
              boot.start(
                  "node",
                  ProcessSpec.<Restart>of(
                      env -> {
                        env.publish(new Booted(env.host().name(), env.monotonicNanos()));
                        env.metrics().counter("uses_total", "rule", "typo").add(0);
                        env.metrics()
                            .counter("uses_total", "rule", "fifth")
                            .add(env.host().name().equals("node-5") ? 1 : 0);
                        return Behaviors.receiveMessage(
                            restart -> {
                              env.publish(restart);
                              return Behaviors.same();
                            });
                      })));
      placement.replicas("node");
    }
  }

  private static Emulation nodes() {
    Nodes model =
        new Nodes(
            "own",
            "Nodes.",
            NoConfig.class,
            List.of(new Rolling(), new JoinHost<>("node")),
            List.of(
                MetricInfo.counter("uses_total", "Uses.", "rule")
                    .role(MetricInfo.Role.SETTING_USES)));
    return of(new TopologyEntry<>("node", model, NoConfig.NONE, 3, List.of(), new TreeMap<>()));
  }

  private static Emulation of(TopologyEntry<?> entry) {
    return Emulation.of(Scenario.named("own").duration(Duration.ofSeconds(100)).entry(entry));
  }

  private static Emulation drawing(String survives) {
    return nodes()
        .with(ScenarioPatch.EMPTY.set("survives", Settings.of(FaultSpace.class, survives)));
  }

  @Test
  void savedStepsRepeatTheHistoryAndRunWithoutTheirJoins() {
    Emulation drawing =
        drawing("{kinds: [rolling-restart, join, kill, crash, pause, partition, clock, latency]}");
    for (int seed = 1; seed <= 25; seed++) {
      RunResult run = drawing.withSeed(seed).run();
      Scenario saved =
          drawing
              .file()
              .reader()
              .read(new ScenarioSource("saved", run.scenario().merged()), Overrides.NONE)
              .scenario();
      List<DrawnFault> faults = DrawnSteps.of(saved);
      Scenario fewer =
          DrawnSteps.fixed(
              saved, faults.stream().filter(one -> one.kind() != FaultKind.Type.JOIN).toList());

      assertThat(faults).hasSameSizeAs(run.findings().checks().drawn());
      assertThat(saved.hash()).isEqualTo(run.scenario().hash());
      assertThat(Emulation.of(saved).run().recording().traceHash())
          .isEqualTo(run.recording().traceHash());
      assertThat(Emulation.of(fewer).run().end().ending()).isEqualTo(Ending.COMPLETED);
    }
  }

  @Test
  void rollingRestartCountsAsAFailedHostUntilItsLastHostIsBack() {
    Emulation drawing = drawing("{kinds: [rolling-restart, crash], atOnce: 1}");
    for (int seed = 1; seed <= 25; seed++) {
      Duration free = Duration.ZERO;
      for (DrawnFault fault : drawing.withSeed(seed).run().findings().checks().drawn()) {
        assertThat(fault.at()).isGreaterThan(free);
        free =
            fault
                .at()
                .plus(fault.length())
                .plus(fault.kind().isAction() ? DOWNTIME : Duration.ZERO);
      }
      assertThat(free).isLessThanOrEqualTo(PERIOD);
    }
  }

  @Test
  void mostRollingRestartsBeginEarlyAndGoByAge() {
    Emulation drawing =
        drawing("{kinds: [rolling-restart]}")
            .with(ScenarioPatch.EMPTY.set("topology.node.replicas", 11));
    List<String> upwards = IntStream.rangeClosed(1, 11).mapToObj(n -> "node-" + n).toList();
    List<String> downwards = IntStream.range(0, 11).mapToObj(n -> "node-" + (11 - n)).toList();

    List<DrawnFault> firsts =
        IntStream.rangeClosed(1, 20)
            .mapToObj(seed -> drawing.withSeed(seed).run().findings().checks().drawn())
            .flatMap(faults -> faults.stream().limit(1))
            .toList();

    assertThat(firsts)
        .filteredOn(fault -> fault.at().compareTo(PERIOD.dividedBy(8)) <= 0)
        .hasSizeBetween(firsts.size() / 2 + 1, firsts.size() - 1);
    assertThat(firsts)
        .map(DrawnFault::hosts)
        .contains(upwards, downwards)
        .anyMatch(order -> !order.equals(upwards) && !order.equals(downwards));
  }

  @Test
  void shrinkingKeepsOnlyTheJoinOfTheHostThatMatters() {
    FaultSearchAssert search =
        assertThat(nodes())
            .under(joins(), rollingRestarts(), pauses())
            .shrinkingIn(60)
            .always(
                "fifth stays",
                world -> !world.byProcess(Restart.class).containsKey(Address.of("node-5", "node")));
    Counterexample found = search.failsIn(100);

    assertThat(found.faults()).hasSize(2);
    assertThatThrownBy(() -> search.holdsWith(found.seed(), found.faults().toArray(String[]::new)))
        .hasMessageContainingAll(": join of node-5", ": rolling restart of node-5");
  }

  @Test
  void boundOnProgressBeginsWhenTheLastHostIsBack() {
    assertThatThrownBy(
            () ->
                assertThat(nodes())
                    .under()
                    .eventually("never", world -> false)
                    .holdsWith(1, "{at: 5s, action: rolling-restart, target: node, within: 10s}"))
        .hasMessageContaining("for 30s from 17s");
  }

  @Test
  void kindThatCannotBeDrawnIsAnError() {
    assertThatThrownBy(
            () ->
                assertThat(of(Processes.process("plain", env -> Behaviors.empty())))
                    .under(joins())
                    .holdsIn(1))
        .hasMessageContaining("offers the kind (join)");
    assertThatThrownBy(() -> assertThat(nodes()).under(joins("node-1")).holdsIn(1))
        .hasMessageContaining("Maybe node?");
    assertThatThrownBy(() -> drawing("{kinds: [rolling-restart], progressWithin: 74s}").run())
        .hasMessageContaining("may take 2s");
  }

  @Test
  void orderNamesOnlyHostsThatExistOrMayJoin() {
    assertThatThrownBy(() -> restart(nodes(), "node", "ndoe-2"))
        .hasMessageContainingAll("has no host (ndoe-2)", "node-2");
    assertThatThrownBy(() -> restart(nodes(), "node", "node-4"))
        .hasMessageContaining("Maybe add a join");
    assertThatThrownBy(() -> restart(nodes(), "node-1", "node-2"))
        .hasMessageContaining("(node-1) has no host (node-2)");
    assertThatThrownBy(
            () ->
                assertThat(nodes())
                    .under()
                    .holdsWith(
                        1, "{at: 5s, action: rolling-restart, target: node, order: [node-l]}"))
        .hasMessageContaining("has no host (node-l)");

    restart(
        nodes().with(DrawnSteps.adding(List.of("{at: 1s, action: join, target: node}"))),
        "node",
        "node-4");
  }

  private static void restart(Emulation emulation, String target, String host) {
    try (emulation) {
      emulation
          .start()
          .advanceTo(Duration.ofSeconds(5))
          .perform(Target.of(target), new Rolling(), new RollingRestart.Keys(List.of(host), null));
    }
  }

  @Test
  void searchWarnsOnlyOfSettingsThatNoRunHasUsed() {
    Search search =
        new Search(drawing("{kinds: [join, pause]}").scenario(), Schedule.RANDOM, List.of(), null);

    assertThat(nodes().run().findings().checks().unused()).hasSize(2);
    assertThat(
            search
                .run(
                    Runner.inCallingThread(),
                    new Search.Terms(1, 10, 1, () -> false, null),
                    tally -> {})
                .coverage()
                .unused())
        .singleElement()
        .asString()
        .startsWith("The rule (typo) applied to nothing");
  }

  @Test
  void searchWhoseRunsShareStateFailsWithTheCauses() {
    AtomicInteger starts = new AtomicInteger();
    Emulation leaking =
        of(
            Processes.<String>process(
                "leak",
                env ->
                    Behaviors.withTimers(
                        timers -> {
                          timers.startSingleTimer(
                              "tick", Duration.ofMillis(starts.incrementAndGet()));
                          return Behaviors.receiveMessage(
                              tick -> {
                                env.publish(tick);
                                return Behaviors.same();
                              });
                        })));

    assertThatThrownBy(() -> assertThat(leaking).under(pauses()).holdsIn(2))
        .hasMessageContainingAll("does not repeat", "static", "identity");
    assertThatThrownBy(
            () ->
                assertThat(leaking)
                    .under(pauses())
                    .always("silent", world -> world.neverHad(String.class))
                    .failsIn(2))
        .hasMessageContaining("which violated \"silent\", does not repeat");
  }
}
