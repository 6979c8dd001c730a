package dev.cascade.cli.live;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.cascade.cli.command.ServeCommand;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The player can do what the comparison does, and cannot win by keeping users out. */
@Tag("incident")
class DrillRankingTest {
  private final Drill drill = new Drill(ServeCommand::ranked);

  /** The server is stopped at 1m for 30 s, and retries keep it overloaded. */
  private final Session session = Live.of(drill, "retry-storm", "duration=6m", "method.stop.at=1m");

  @BeforeEach
  void waitForThePager() throws InterruptedException {
    Live.rest(session);
  }

  @AfterEach
  void close() {
    session.close();
  }

  private void changeRate(String rate) {
    session.act(null, Map.of("action", "change-rate", "target", "users", "rate", rate));
  }

  private void playUntil(Duration time) throws InterruptedException {
    session.play(Double.POSITIVE_INFINITY, time);
    Live.rest(session);
  }

  private void finish() throws InterruptedException {
    playUntil(Duration.ofHours(1));
    while (drill.left() > 0) {
      Thread.sleep(20);
    }
  }

  /** Properties, share not served, duration and note. */
  private List<String> cells(String run) {
    List<String> row =
        drill.table().stream().filter(line -> line.get(0).equals(run)).findFirst().orElseThrow();
    return row.subList(1, row.size());
  }

  private int place(String run) {
    return drill.table().stream().map(line -> line.get(0)).toList().indexOf(run);
  }

  @Test
  void lockingUsersOutIsNoRecovery() throws InterruptedException {
    changeRate("0/s");
    finish();

    assertThat(place(Drill.BY_HAND)).isGreaterThan(place("newest-first, once you were paged"));
    assertThat(cells(Drill.BY_HAND).get(2)).isEqualTo("no recovery");
    assertThat(cells(Drill.BY_HAND).get(3)).contains("turns down users");
  }

  @Test
  void throttlingThatIsLiftedAgainCanHelp() throws InterruptedException {
    changeRate("0.5/s");
    playUntil(Duration.ofMinutes(2));
    changeRate("5/s");
    finish();

    assertThat(place(Drill.BY_HAND)).isLessThan(place(Drill.NOBODY));
    assertThat(cells(Drill.BY_HAND).get(2)).isEqualTo("throttled for a time");
  }

  @Test
  void mitigationAppliedWhenPagedEqualsItsComparisonRun() throws InterruptedException {
    session.apply(null, "newest-first");
    assertThatThrownBy(() -> session.apply(null, "newest-first"))
        .hasMessageContaining("applied already");
    finish();

    assertThat(cells(Drill.BY_HAND)).isEqualTo(cells("newest-first, once you were paged"));
  }

  @Test
  void secondMitigationKeepsTheFirstAndTheSavedFileRepeatsBoth() throws InterruptedException {
    session.apply(null, "newest-first");
    playUntil(Duration.ofMinutes(2));
    session.apply(null, "short-queue");
    finish();

    String saved = session.saved();
    assertThat(saved.substring(saved.indexOf("short-queue: server")))
        .contains("discipline: lifo", "capacity: 25");
    assertThat(Live.hashOf(saved))
        .isEqualTo(Objects.requireNonNull(session.current().result()).recording().traceHash());
  }
}
