package dev.cascade.models;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.cascade.analysis.AnswerSearch;
import dev.cascade.property.Result;
import dev.cascade.run.RunResult;
import dev.cascade.run.result.Episode;
import dev.cascade.run.result.Fact;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestReporter;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

/** The five incidents and the main remedy of each, run to their ends. */
class IncidentsScenarioTest {
  private static final String ROLLBACK = "version-rollback";

  static List<PinnedRun> incidents() {
    return PinnedRun.in("incident").stream().filter(run -> !run.name().equals(ROLLBACK)).toList();
  }

  @Tag("incident")
  @ParameterizedTest
  @MethodSource("incidents")
  void endsAsPinned(PinnedRun pinned) {
    RunResult result = pinned.run();
    pinned.check(result);

    Episode first = AnswerSearch.of(result).episodes().getFirst();
    // A harm that is only a wait has no fact of its own: its way ends at the limit that users wait
    // for.
    boolean hasHarmFact = first.mechanism().stream().anyMatch(Fact::harms);
    assertThat(
            RecordedWay.to(
                first,
                fact ->
                    hasHarmFact ? fact.harms() : !fact.minor() && fact.kind() == Fact.Kind.LIMIT))
        .as("links lead from a trigger to the harm of %s", pinned)
        .anyMatch(fact -> fact.kind() == Fact.Kind.STEP && first.causes().contains(fact.name()));
  }

  /** The slowest incident has its own method, which {@code .ci/run --changed} can leave out. */
  @Tag("incident")
  @Test
  void versionRollbackEndsAsPinned() {
    endsAsPinned(PinnedRun.baseOf(ROLLBACK));
  }

  static List<PinnedRun> remedies() {
    return PinnedRun.in("long");
  }

  @Tag("long")
  @ParameterizedTest
  @MethodSource("remedies")
  void remedyEndsAsPinned(PinnedRun pinned) {
    pinned.check(pinned.run());
  }

  /** Any change alters the hash, so this leaves it out: the outcome alone must tell. */
  @Tag("long")
  @ParameterizedTest(name = "{0} with {1}")
  @CsvSource({
    "healthcheck-storm, configuration.checks=false, small-service-is-not-slowed",
    "torn-classifier, configuration.lockReads=true, ingestion-works",
    "journald-restart, configuration.ignoresSigpipe=true, users-are-served",
    "gossip-poisoning, configuration.readLine=0s, vault-stays-open",
    "version-rollback, configuration.commit=compare-and-set, a-fifth-stays-in-the-ring",
  })
  void checkFailsWithoutTheMechanism(
      String name, String setting, String property, TestReporter reporter) {
    PinnedRun pinned = PinnedRun.baseOf(name);

    RunResult result = pinned.run(setting);

    assertThat(result.end().ending().isWhole()).isTrue();
    assertThat(pinned.violated()).contains(property);
    assertThat(result.property(property).result().result()).isEqualTo(Result.HOLDS);
    assertThatThrownBy(() -> pinned.checkOutcome(result))
        .isInstanceOf(AssertionError.class)
        .hasMessageContaining(property)
        .satisfies(failure -> reporter.publishEntry(failure.getMessage()));
  }
}
