package dev.cascade.cli.text;

import static org.assertj.core.api.Assertions.assertThat;

import dev.cascade.property.MonitorState;
import dev.cascade.run.Progress;
import dev.cascade.run.Slowdown;
import dev.cascade.text.Wrapping;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** Without a terminal, a run prints its progress periodically. The test controls the clock. */
class ProgressViewTest {
  private final StringWriter err = new StringWriter();
  private long nowNanos = 7;

  private final ProgressView view =
      new ProgressView(
          new Screen(new PrintWriter(new StringWriter()), new PrintWriter(err), false, false, 80),
          false,
          "storm  seed 1",
          () -> nowNanos);

  /** A tick of a run of an hour that goes at 30 times real time, with 1,000 events a second. */
  private void after(Duration wall, MonitorState state, boolean control) {
    nowNanos = 7 + wall.toNanos();
    view.onProgress(
        new Progress(
            wall.multipliedBy(30),
            Duration.ofHours(1),
            wall.toMillis(),
            3,
            Map.of("quick", state),
            control,
            List.of(wall.toMillis())));
  }

  @Test
  void thereIsOnePlainLineEveryTenSeconds() {
    for (int tenths = 1; tenths <= 349; tenths++) {
      boolean late = tenths >= 250;
      after(
          Duration.ofMillis(100L * tenths),
          late ? MonitorState.VIOLATED : MonitorState.HOLDING,
          false);
    }
    view.done();

    assertThat(err.toString().lines())
        .containsExactly(
            "storm  seed 1: 5m of 1h, about 1m50s left",
            "storm  seed 1: 10m of 1h, about 1m40s left",
            "storm  seed 1: 15m of 1h, about 1m30s left, violated: quick");
  }

  @Test
  void warnsOfSlowJvmsEvenWithoutProgress() {
    view.warningsOnly()
        .onSlowdown(new Slowdown(new Slowdown.Sharing(3, 1, 2), 23.6, 2.9, Duration.ofSeconds(4)));

    assertThat(err.toString().lines()).allMatch(line -> line.length() <= Wrapping.COLUMNS);
    assertThat(err.toString().replaceAll("\\s+", " "))
        .startsWith("warning: in 3 JVMs this run will take roughly 25 times as long as on one")
        .contains("its first 4s", "every 3 events", "Maybe run it without --jvms or --cluster?");
  }

  @Test
  void warnsOfSlowShards() {
    view.onSlowdown(new Slowdown(new Slowdown.Sharing(1, 8, 2), 6.7, 1.2, Duration.ofSeconds(4)));

    assertThat(err.toString().replaceAll("\\s+", " "))
        .contains("on 8 shards", "roughly 7 times", "every event.", "without --shards?");
  }

  @Test
  void aRunThatIsShorterThanThatSaysNothing() {
    after(Duration.ofSeconds(4), MonitorState.HOLDING, false);
    after(Duration.ofMillis(9_999), MonitorState.HOLDING, false);
    view.done();

    assertThat(err.toString()).isEmpty();
  }
}
