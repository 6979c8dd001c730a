package dev.cascade.cli.live;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The on-call player sees only alerts and metrics; the rest is revealed at the end. */
class DrillTest {
  private final Drill drill = new Drill(runs -> List.of(List.copyOf(runs.keySet())));

  /** The server is stopped at 1m; no request succeeds from then on. */
  private final Session session = Live.of(drill, "retry-storm", "duration=6m", "method.stop.at=1m");

  @AfterEach
  void close() {
    session.close();
  }

  private String page() {
    synchronized (session) {
      return new StateJson(session, Live.CATALOG, step -> "does " + step.name()).next().toString();
    }
  }

  private static final Map<String, String> RELIEF =
      Map.of("action", "change-rate", "target", "users", "rate", "0.5/s");

  @Test
  void runRestsWhenThePagerRingsAndTheCauseIsHidden() throws InterruptedException {
    Live.rest(session);

    Duration paged = Duration.ofNanos(drill.pagedNanos());
    assertThat(paged).isBetween(Duration.ofSeconds(61), Duration.ofSeconds(90));
    assertThat(session.current().nowNanos()).isEqualTo(paged.toNanos());
    assertThat(page())
        .contains("recovers")
        .contains("change-rate", "configure", "newest-first")
        .doesNotContain("does stop", "\"stop\"", "retry-storm");
    assertThatThrownBy(session::saved).hasMessageContaining("This is a drill");
    assertThatThrownBy(() -> session.mitigate("newest-first", true))
        .hasMessageContaining("when it is over");
    assertThatThrownBy(() -> session.act(Duration.ofSeconds(30), RELIEF))
        .hasMessageContaining("nobody can act in the past");
  }

  @Test
  void pictureShowsTheSymptomsAndNamesTheFaultOnlyAtTheEnd() throws InterruptedException {
    Live.rest(session);
    Duration paged = Duration.ofNanos(drill.pagedNanos());

    assertThat(session.map(paged)).contains("% fail").doesNotContain("by-fault");
    assertThat(session.map(Duration.ofSeconds(30))).contains("users").doesNotContain("% fail");

    session.play(Double.POSITIVE_INFINITY, Duration.ofHours(1));
    Live.rest(session);

    assertThat(session.map(paged)).contains("% fail", "by-fault");
  }

  @Tag("incident")
  @Test
  void endTellsTheCauseAndComparesWithEachMitigation() throws InterruptedException {
    Live.rest(session);
    session.act(null, RELIEF);
    session.play(Double.POSITIVE_INFINITY, Duration.ofHours(1));
    Live.rest(session);

    while (drill.left() > 0) {
      Thread.sleep(20);
    }

    assertThat(page()).contains("does stop", "newest-first");
    assertThat(drill.table().get(0))
        .contains(Drill.BY_HAND, Drill.NOBODY)
        .hasSize(2 + session.scenario().mitigations().size())
        .anyMatch(name -> name.startsWith("newest-first, "));
  }
}
