package dev.cascade.testkit;

import static dev.cascade.fault.FaultKind.crashes;
import static dev.cascade.fault.FaultKind.partitions;
import static dev.cascade.fault.FaultKind.pauses;
import static dev.cascade.testkit.EmulationAssertions.assertThat;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.cascade.run.Checks;
import dev.cascade.testkit.protocols.Election;
import dev.cascade.testkit.protocols.Election.Leader;
import dev.cascade.testkit.protocols.Election.Votes;
import dev.cascade.testkit.protocols.Lease;
import dev.cascade.testkit.protocols.PrimaryBackup;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Issue 63: told only the kinds of fault, the search finds classic bugs, and not in their fixes.
 */
class ClassicBugsScenarioTest {
  private static final int RUNS = Boolean.getBoolean("cascade.full") ? 2000 : 60;

  private static FaultSearchAssert lease(boolean fences) {
    return assertThat(Lease.of(fences)).under(pauses(), partitions(), crashes("worker"));
  }

  private static FaultSearchAssert election(Votes votes) {
    return assertThat(Election.of(votes))
        .under(pauses(), partitions(), crashes("node"))
        .always("one leader a term", world -> world.agree(Leader.class, Leader::term))
        .eventually("one leader", world -> world.current(Leader.class).size() == 1);
  }

  private static FaultSearchAssert register(boolean readsLocally) {
    return assertThat(PrimaryBackup.of(readsLocally)).under(pauses(), partitions());
  }

  static Stream<Arguments> bugs() {
    return Stream.of(
        Arguments.of(Checks.ASSERTIONS, lease(false), lease(true)),
        Arguments.of("one leader a term", election(Votes.UNWRITTEN), election(Votes.SYNCED)),
        Arguments.of("one leader a term", election(Votes.UNSYNCED), election(Votes.SYNCED)),
        Arguments.of(Checks.LINEARIZABLE, register(true), register(false)));
  }

  @Tag("incident")
  @ParameterizedTest(name = "[{index}] {0}")
  @MethodSource("bugs")
  void findsTheBugAndRaisesNoAlarmForItsFix(
      String check, FaultSearchAssert faulty, FaultSearchAssert fixed) {
    Counterexample found = faulty.failsIn(500);
    String[] faults = found.faults().toArray(String[]::new);
    System.out.println(found);

    assertThat(found.violated()).isEqualTo(check);
    assertThat(faults).hasSizeBetween(1, 3);
    assertThatThrownBy(() -> faulty.holdsWith(found.seed(), faults))
        .hasMessageStartingWith('"' + check + "\" is violated")
        .hasMessageContainingAll(faults);
    faulty.holdsWith(found.seed());
    fixed.holdsWith(found.seed(), faults);
    fixed.holdsIn(RUNS);
  }
}
