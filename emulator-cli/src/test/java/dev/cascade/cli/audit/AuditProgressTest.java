package dev.cascade.cli.audit;

import static org.assertj.core.api.Assertions.assertThat;

import dev.cascade.study.audit.execution.Cost;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("incident")
class AuditProgressTest {
  /** The first run has 10 million events; the experiments have 240 million, the rest half that. */
  private static final Cost COST = new Cost(800, 1500, true, 10e6, 240e6, 120e6);

  private final List<String> lines = new ArrayList<>();
  private Duration now = Duration.ZERO;

  /** An audit on two threads whose first run took 2 µs for an event. */
  private AuditProgress begun(@Nullable Duration limit) {
    AuditProgress progress = new AuditProgress(lines::add, () -> now.toNanos(), 2, limit);
    now = Duration.ofSeconds(20);
    progress.onCost(COST);
    return progress;
  }

  @Test
  void tellsRunsAndTimeAfterTheFirstRun() {
    begun(null);

    assertThat(lines)
        .containsExactly(
            "800 single faults, on smaller systems, need about 4m. With findings and remedies, at most"
                + " 1500 runs need 6m. --for 5m or --only PART would limit that.");
  }

  @Test
  void theTimeLeftFollowsThePaceOfTheRuns() {
    AuditProgress progress = begun(null);
    progress.onStage("single faults: 800", 1);

    now = now.plusMinutes(4); // half as fast as the first run let expect
    progress.onRun(500, 130e6);

    assertThat(lines)
        .last()
        .isEqualTo("[500 of at most 1500 runs, up to 8m left] single faults: 800");
  }

  @Test
  void theTimeLeftEndsWithTheLimit() {
    begun(Duration.ofMinutes(1)).onStage("headroom", 1);

    assertThat(lines.get(0)).endsWith("The audit ends after 1m.");
    assertThat(lines.get(1)).contains("up to 40s left");
  }
}
