package dev.cascade.models;

import static org.assertj.core.api.Assertions.assertThat;

import dev.cascade.analysis.AnswerSearch;
import dev.cascade.metrics.Readings;
import dev.cascade.models.world.Slow;
import dev.cascade.property.Expression;
import dev.cascade.run.Emulation;
import dev.cascade.run.MetricVocabulary;
import dev.cascade.run.RunResult;
import dev.cascade.run.result.Answer;
import dev.cascade.run.result.Episode;
import dev.cascade.scenario.Overrides;
import dev.cascade.scenario.ScenarioFile;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Compares a run's opening summary with numbers measured by expressions. The expressions read
 * different counters than the summary: load failures, not load outcomes.
 */
@Slow
class AnswerScenarioTest {
  private static final String FAILED = "http_client_requests_failed";
  private static final String ENDED = "http_client_requests_total";

  /** The same fault, sooner and shorter. */
  private static final String[] BRIEF = {
    "duration=1m30s", "warmup=5s", "method.slow.at=30s", "method.slow.duration=30s"
  };

  /** A run's result and its summary. */
  private record Told(RunResult result, Answer answer) {
    static Told of(String scenario, String mitigation, String... settings) {
      ScenarioFile file =
          ShippedScenariosScenarioTest.read(
              ShippedScenariosScenarioTest.FOLDER.resolve(scenario + ".yaml"),
              Overrides.set(settings));
      List<String> active = mitigation.isEmpty() ? List.of() : List.of(mitigation);
      RunResult result = Emulation.of(file, active, 1).run();
      return new Told(result, AnswerSearch.of(result));
    }

    double at(Duration time, String expression) {
      Readings readings =
          new Readings(result.recording().series(), result.scenario().timing().warmup().toNanos());
      Double value =
          Expression.number(expression, MetricVocabulary.vocabulary(result.scenario()))
              .measure(readings, readings.store().tickAtOrBefore(time.toNanos()));
      return Objects.requireNonNull(value, expression);
    }

    double atEnd(String expression) {
      return at(result.end().virtualTime(), expression);
    }

    Answer.Harm harm() {
      return Objects.requireNonNull(answer.harm(), "harm");
    }

    String text() {
      return String.join(" ", answer.sentences());
    }
  }

  @Test
  void slowDatabaseHurtsUsersUntilItIsFastAgain() {
    Told told = Told.of("three-services", "", BRIEF);

    Answer.Harm harm = told.harm();
    long seconds = harm.to().minus(harm.from()).toSeconds();
    double share = told.at(harm.to(), "ratio('%s', '%s', '%ds')".formatted(FAILED, ENDED, seconds));
    assertThat(harm.failedShare()).isEqualTo(share);
    assertThat(told.text())
        .contains("%d %% of requests".formatted(Math.round(100 * share)))
        .containsPattern(
            "Trigger at 30s: `slow` took 80 % of the CPU of database[^.]* \\(not tested\\)")
        .contains("after `slow` is over");
    assertThat(harm.failedShareBefore()).isZero();
    assertThat(ChainText.of(told.answer())).contains("The CPU of database ran out");
    assertThat(told.answer().saturated())
        .extracting(Answer.Saturation::entry)
        .containsExactly("database", "orders", "frontend");
    assertThat(told.at(harm.from(), "total('" + FAILED + "')")).isZero();
    assertThat(told.atEnd("total('" + FAILED + "')"))
        .as("nothing failed since")
        .isEqualTo(told.at(harm.to(), "total('" + FAILED + "')"));
  }

  @Tag("long")
  @Test
  void emptyCacheIsToldAsAnOutageThatDoesNotEnd() {
    Told told = Told.of("cold-cache", "", "duration=5m30s");

    assertThat(told.answer().ended()).isNull();
    assertThat(told.atEnd("ratio('%s', '%s', '30s')".formatted(FAILED, ENDED)))
        .as("share of requests that still failed")
        .isGreaterThan(0.5);
    assertThat(told.text())
        .contains("with no recovery", "`restart` crashed items/cache", "No recovery in the");
    assertThat(told.answer().episodes().get(0).sustainedBy())
        .contains(Episode.Sustainer.COLD_CACHE);
  }

  /** This scenario has no requests, so the summary reports the property's measurement. */
  @Tag("long")
  @Test
  void gossipWithoutUsersIsToldByItsProperty() {
    Told told = Told.of("gossip-mesh", "cut-off");

    assertThat(told.answer().harm()).isNull();
    long refuted = Math.round(told.atEnd("total('gossip_refutations_total')"));
    assertThat(refuted).isPositive();
    assertThat(told.text())
        .startsWith("`nobody-is-suspected-wrongly` was violated from ")
        .contains("gossip_refutations_total reached %d and must be below 1".formatted(refuted))
        .contains("`cut` cut off 30 % of agents")
        .doesNotContain("user", "request");
  }

  @Test
  void calmQueueHurtsNobody() {
    Told told = Told.of("queue", "", "duration=2m");

    assertThat(told.answer().harm()).isNull();
    assertThat(told.text())
        .startsWith(
            "All %,d user requests succeeded."
                .formatted(Math.round(told.atEnd("total('" + ENDED + "')"))));
  }

  /** Customers see few errors; their lost writes are reported as well. */
  @Test
  void lostWritesAreToldBesideTheErrorsOfUsers() {
    Told told = Told.of("lost-orders", "", "duration=4m");

    long lost = Math.round(told.atEnd("total('database_writes_lost_total')"));
    assertThat(lost).isPositive();
    assertThat(told.text())
        .contains("`orders-are-kept` was violated")
        .contains("database_writes_lost_total reached " + lost);
  }

  @Test
  void incidentIsToldWithCandidateDamageAndRemedy() {
    Told told = Told.of("torn-classifier", "", "duration=12m");

    assertThat(told.text())
        .contains("messages of `statsd` fail from 3m53s", "`job` made dougal change its classifier")
        .contains("At 3m, the automation believed a half-written classifier.");
    assertThat(told.answer().suggestion()).contains("`lock`");
  }

  @Test
  void violationAndLaterFailuresOfOneStepAreOneIncidentWithAnEnd() {
    Told told = Told.of("torn-classifier", "", "duration=20m");

    assertThat(told.answer().episodes()).hasSize(2);
    assertThat(told.text())
        .doesNotContain("incidents")
        .containsOnlyOnce("Trigger at")
        .contains("change its classifier (recorded)")
        .contains(
            "It ends 31s after an address of vips is routed to a usual node for the last time.");
  }

  @Test
  void shortQueueOfABusyServerIsNoEpisode() {
    assertThat(
            Told.of("retry-storm", "", "duration=5m10s", "method.stop.at=5m9s").answer().episodes())
        .isEmpty();
  }

  @Tag("long")
  @Test
  void answerIsTheSameInEachRun() {
    assertThat(Told.of("three-services", "timeout", BRIEF).answer())
        .isEqualTo(Told.of("three-services", "timeout", BRIEF).answer());
  }
}
