package dev.cascade.testkit;

import dev.cascade.property.MeanInterval;
import dev.cascade.run.Emulation;
import dev.cascade.run.batch.Variant;
import dev.cascade.scenario.Scenario;
import dev.cascade.study.StudyException;
import dev.cascade.study.compare.Comparison;
import dev.cascade.study.compare.Ranking;
import java.util.List;
import java.util.Locale;
import java.util.Objects;

/** Assertions that compare a mitigation with another over the same seeds. */
public final class MitigationAssert {
  private final Studies studies;
  private final String name;

  MitigationAssert(Studies studies, String name) {
    this.studies = studies;
    this.name = name;
  }

  /**
   * Asserts that this mitigation does less harm than another, by the measure that {@code compare}
   * ranks by. The difference between runs of the same seed must be more than a tie, and its 95 %
   * interval must lie above 0.
   *
   * @param other a mitigation, or {@code base} for the emulation as it is
   */
  public MitigationAssert beats(String other) {
    Emulation own = emulation(name);
    Emulation rival = emulation(other);
    if (!own.scenario().timing().duration().equals(rival.scenario().timing().duration())) {
      throw new StudyException(
          "The runs of (%s) and (%s) differ in length, so their harm cannot be compared. Maybe combine both with the same shorter run?"
              .formatted(name, other));
    }
    List<Variant> variants = List.of(Variant.of(name, own), Variant.of(other, rival));
    Comparison comparison =
        studies.run(false, runner -> Comparison.of(runner, variants, studies.seeds()));
    if (comparison.variants().stream()
        .anyMatch(one -> one.costs().size() < studies.seeds().size())) {
      throw Studies.failure(
          own,
          "Expected (%s) to beat (%s), but not all runs came to their end:".formatted(name, other));
    }
    MeanInterval advantage = Objects.requireNonNull(comparison.advantage(name, other));
    if (advantage.mean() >= Ranking.TIE && advantage.low() > 0) {
      return this;
    }
    Ranking ranking = comparison.ranking();
    throw Studies.failure(
        own,
        String.format(
            Locale.ROOT,
            "Expected (%s) to beat (%s), but %s is %.2f %% against %.2f %%; over %d seeds it is better by %.2f to %.2f points. One run with (%s):",
            name,
            other,
            ranking.measure() == Ranking.Measure.FAILED_REQUESTS
                ? "the share of failed requests"
                : "the time with a violation",
            100 * ranking.row(name).orElseThrow().harm().mean(),
            100 * ranking.row(other).orElseThrow().harm().mean(),
            advantage.runs(),
            100 * advantage.low(),
            100 * advantage.high(),
            name));
  }

  private Emulation emulation(String mitigation) {
    Emulation base = studies.emulation();
    return mitigation.equals(Scenario.BASE)
        ? base.withMitigation()
        : base.withMitigation(mitigation);
  }
}
