package dev.cascade.run;

import static dev.cascade.testkit.EmulationAssertions.assertThat;
import static java.time.Duration.ofMillis;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.cascade.fault.Direction;
import dev.cascade.fault.FaultKind;
import dev.cascade.fault.FaultKind.Type;
import dev.cascade.fault.FaultSpace;
import dev.cascade.node.Reference;
import dev.cascade.run.remote.ResultFormat;
import dev.cascade.scenario.DrawnFault;
import dev.cascade.scenario.DrawnSteps;
import dev.cascade.scenario.Overrides;
import dev.cascade.scenario.Scenario;
import dev.cascade.scenario.ScenarioException;
import dev.cascade.scenario.ScenarioSource;
import dev.cascade.scenario.patch.ScenarioPatch;
import dev.cascade.testkit.protocols.Election;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Drawn faults are ordinary steps, within the limits that the user has named. */
class DrawnFaultsScenarioTest {
  private static final int SEEDS = Boolean.getBoolean("cascade.full") ? 500 : 25;
  private static final String REPEAT = "seed %d; repeat: .ci/long tests DrawnFaultsScenarioTest";
  private static final FaultSpace ALL =
      FaultSpace.of(
          Stream.of(Type.values())
              .filter(type -> !type.isAction() && !type.isOfPrograms())
              .map(type -> new FaultKind(type, List.of(), null, null, 0, false))
              .toArray(FaultKind[]::new));

  private static Emulation under(Object faults) {
    return Election.of(Election.Votes.SYNCED)
        .with(ScenarioPatch.EMPTY.set("duration", "3s").set("survives", faults));
  }

  @Tag("incident")
  @ParameterizedTest
  @ValueSource(strings = {"random", "pct:depth=3,steps=100"})
  void savedStepsRepeatTheHistory(String schedule) {
    Emulation drawing = under(ALL).with(ScenarioPatch.EMPTY.set("schedule", schedule));
    List<DrawnFault> all = new ArrayList<>();
    for (int seed = 1; seed <= SEEDS; seed++) {
      RunResult run = drawing.withSeed(seed).run();
      Scenario saved =
          drawing
              .file()
              .reader()
              .read(new ScenarioSource("saved", run.scenario().merged()), Overrides.NONE)
              .scenario();
      Checks checks = run.findings().checks();
      all.addAll(checks.drawn());

      assertThat(saved.drawsFaults()).isFalse();
      assertThat(saved.hash()).as(REPEAT, seed).isEqualTo(run.scenario().hash());
      assertThat(DrawnSteps.of(saved))
          .as(REPEAT, seed)
          .map(DrawnFault::yaml)
          .isEqualTo(checks.drawn().stream().map(DrawnFault::yaml).toList());
      assertThat(Emulation.of(saved).run().recording().traceHash())
          .as(REPEAT, seed)
          .isEqualTo(run.recording().traceHash());
      assertThat(
              ResultFormat.read(ResultFormat.write(run), saved, run.options()).findings().checks())
          .isEqualTo(checks);
    }
    assertThat(all)
        .map(DrawnFault::kind)
        .hasSameElementsAs(ALL.kinds().stream().map(FaultKind::kind).toList());
    assertThat(all)
        .filteredOn(one -> one.afterEffects() != null)
        .map(one -> one.kind().isOfLinks())
        .containsOnly(true, false);
    assertThat(all).map(DrawnFault::isCued).containsOnly(true, false);
    assertThat(all).map(DrawnFault::direction).containsOnly(Direction.values());
  }

  @Tag("incident")
  @Test
  void pausesOfTheTestDoNotChangeTheDraw() {
    Emulation stepwise = under(ALL).withSeed(3).start();
    while (!stepwise.isOver()) {
      stepwise.advanceBy(ofMillis(7));
    }
    assertThat(stepwise.runToEnd()).hasSameHistoryAs(under(ALL).withSeed(3).run());
  }

  @ParameterizedTest
  @ValueSource(ints = {1, 2})
  void staysWithinItsLimits(int atOnce) {
    Emulation limited =
        under(
            "{atOnce: %d, perRun: 12, progressWithin: 750ms, kinds: [{kind: pause, longest: 90ms}, {kind: crash, targets: [node-2]}, kill, partition, {kind: clock, upTo: 5ms}]}"
                .formatted(atOnce));
    long most = 0;
    for (int seed = 1; seed <= SEEDS; seed++) {
      List<DrawnFault> drawn = limited.withSeed(seed).brief().run().findings().checks().drawn();
      assertThat(drawn)
          .as(REPEAT, seed)
          .hasSizeBetween(1, 12)
          .allMatch(one -> one.at().plus(one.length()).compareTo(ofSeconds(2)) <= 0)
          .allMatch(one -> one.kind() != Type.PAUSE || one.length().compareTo(ofMillis(90)) <= 0)
          .allMatch(one -> one.kind() != Type.CRASH || one.hosts().equals(List.of("node-2")))
          .allMatch(one -> Math.abs(one.amount()) <= ofMillis(5).toNanos());
      for (DrawnFault fault : drawn) {
        most = Math.max(most, hostsHit(drawn, fault.at(), Type::failsHosts).distinct().count());
        assertThat(most).as(REPEAT, seed).isLessThanOrEqualTo(atOnce);
        assertThat(hostsHit(drawn, fault.at(), Type.CLOCK::equals))
            .as(REPEAT, seed)
            .doesNotHaveDuplicates();
      }
    }
    assertThat(most).isEqualTo(atOnce);
  }

  private static Stream<String> hostsHit(
      List<DrawnFault> drawn, Duration time, Predicate<Type> kind) {
    return drawn.stream()
        .filter(
            one ->
                kind.test(one.kind())
                    && one.at().compareTo(time) <= 0
                    && one.at().plus(one.length()).compareTo(time) >= 0)
        .flatMap(one -> one.hosts().stream())
        .map(Reference::owner);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "{kinds: [pauses]}                          | There is no kind of fault (pauses)",
        "{kinds: [{kind: crash, targets: [nod]}]}   | The target (nod) of the kind (crash) is no entry",
        "{kinds: [{kind: pause, upTo: 1s}]}         | The upTo has no effect",
        "{kinds: [pause], atOnce: 0}                | must be at least 1",
        "{kinds: [pause], progressWithin: 3s}       | leaves no time for faults"
      })
  void rejectsBadSettings(String faults, String message) {
    assertThatThrownBy(() -> under(faults))
        .isInstanceOf(ScenarioException.class)
        .hasMessageContaining(message);
  }

  @Test
  void rejectsControlRuns() {
    ScenarioPatch relative =
        ScenarioPatch.EMPTY.set(
            "measurements", "{more: {expr: 'seconds()', minus: {duration: 2s}}}");
    assertThatThrownBy(() -> under(ALL).with(relative))
        .hasMessageContaining("would draw other faults");
  }

  @Test
  void rejectsAnUnknownHostInAList() {
    ScenarioPatch step =
        DrawnSteps.adding(List.of("{at: 1s, action: pause, target: {hosts: [node-1, nod-2]}}"));
    assertThatThrownBy(() -> under("{draw: false}").with(step))
        .hasMessageContaining("There is no host (nod-2)");
  }
}
