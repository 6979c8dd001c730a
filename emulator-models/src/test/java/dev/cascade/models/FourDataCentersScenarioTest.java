package dev.cascade.models;

import static org.assertj.core.api.Assertions.assertThat;

import dev.cascade.models.world.Slow;
import dev.cascade.run.Emulation;
import dev.cascade.run.Jvms;
import dev.cascade.run.RunListener;
import dev.cascade.run.RunOptions;
import dev.cascade.run.RunResult;
import dev.cascade.run.Slowdown;
import dev.cascade.scenario.Scenario;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The scenario that gains from cores and JVMs, with fewer agents. */
@Slow
class FourDataCentersScenarioTest {
  /** The fastest link across the ocean, less its jitter. */
  private static final Duration WINDOW = Duration.ofMillis(34);

  private final PinnedRun pinned = PinnedRun.baseOf("four-data-centers");

  @Test
  void endsAsPinnedOnTwoShards() {
    pinned.check(Emulation.of(pinned.scenario()).options(RunOptions.DEFAULT.shards(2)).run());
  }

  @Tag("long")
  @Test
  void twoJvmsHaveAContinentEachAndLongWindows() {
    Scenario scenario = pinned.scenario();
    List<Slowdown> warnings = new ArrayList<>();
    RunListener listener =
        new RunListener() {
          @Override
          public void onSlowdown(Slowdown slowdown) {
            warnings.add(slowdown);
          }
        };

    RunResult result;
    try (Jvms jvms = Jvms.start(2)) {
      result = Emulation.of(scenario).jvms(jvms).listener(listener).run();
    }

    pinned.check(result);
    Duration duration = scenario.timing().duration();
    // Each tick and step ends a window early, and costs one more exchange.
    long pauses = duration.dividedBy(scenario.timing().sampling()) + 2L * scenario.method().size();
    assertThat(Objects.requireNonNull(result.recording().teamwork()).members())
        .hasSize(2)
        .allSatisfy(
            jvm -> {
              assertThat(jvm.hosts()).isEqualTo(2 * 40 + 10);
              assertThat(jvm.windows()).isLessThan(duration.dividedBy(WINDOW) + 2 * pauses);
            });
    assertThat(warnings).isEmpty();
  }
}
