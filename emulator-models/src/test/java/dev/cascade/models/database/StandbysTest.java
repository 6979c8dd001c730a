package dev.cascade.models.database;

import static dev.cascade.scenario.Settings.defaultOf;
import static org.assertj.core.api.Assertions.assertThat;

import dev.cascade.models.database.SynchronousConfig.WaitFor;
import java.util.List;
import org.junit.jupiter.api.Test;

/** The standbys that the monitor knows have every answered write, also while they change. */
class StandbysTest {
  private static final Voters B = new Voters(List.of("b"), 1);
  private static final Voters C = new Voters(List.of("c"), 1);

  private final Acknowledgements<String> acknowledged = new Acknowledgements<>(1);
  private final Standbys standbys =
      new Standbys(
          new SynchronousConfig(
              1,
              WaitFor.RECEIVED,
              null,
              defaultOf(SynchronousConfig.class, "strict"),
              defaultOf(SynchronousConfig.class, "quorum")),
          acknowledged,
          B);

  @Test
  void keepsAConnectedStandbyThoughAnotherIsAhead() {
    acknowledged.reached("c", 10);
    standbys.choose(List.of("c", "b"));

    assertThat(standbys.proposal(0)).isNull();
    assertThat(standbys.safeEnd()).isZero();
  }

  @Test
  void proposesAStandbyThatHasCaughtUpAndWaitsUntilTheMonitorKnowsIt() {
    acknowledged.reached("b", 10);
    acknowledged.reached("c", 5);
    standbys.choose(List.of("c"));
    assertThat(standbys.proposal(10)).isNull();

    acknowledged.reached("c", 20);
    assertThat(standbys.proposal(10)).isEqualTo(C);
    assertThat(standbys.safeEnd()).isEqualTo(10);

    standbys.known(C);
    assertThat(standbys.safeEnd()).isEqualTo(20);
  }
}
