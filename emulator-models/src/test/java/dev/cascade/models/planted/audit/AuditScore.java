package dev.cascade.models.planted.audit;

import dev.cascade.models.planted.audit.Weakness.Mechanism;
import dev.cascade.study.audit.execution.Harm;
import dev.cascade.study.audit.experiment.Kind;
import dev.cascade.study.audit.experiment.Trigger;
import dev.cascade.study.audit.result.AuditReport;
import dev.cascade.study.audit.result.Finding;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * An audit's result for one weakness. A finding is that weakness if its own smallest trigger and
 * its harm pass {@link Weakness#isExposedBy}, and it is not called direct when the victim never
 * uses the faulty part. Its other triggers do not count.
 *
 * @param rank the first such finding, from 1; 0 if there is none
 * @param exposedAt the first such experiment, from 1; 0 if there is none
 */
record AuditScore(int rank, int exposedAt) {

  static AuditScore of(Weakness truth, AuditReport report) {
    return new AuditScore(
        first(report.findings(), it -> shows(truth, it.kind(), it.faults(), it.harms())),
        first(report.experiments(), it -> shows(truth, it.kind(), it.faults(), it.harms())));
  }

  /** The ids of all findings that are this weakness; a cascade must be told as one. */
  static List<String> ids(Weakness truth, AuditReport report) {
    return report.findings().stream()
        .filter(it -> !truth.mechanism().spreads() || it.kind() == Kind.SPREADS)
        .filter(it -> shows(truth, it.kind(), it.faults(), it.harms()))
        .map(Finding::id)
        .toList();
  }

  boolean isAmongFirstThree() {
    return rank >= 1 && rank <= 3;
  }

  private static boolean shows(
      Weakness truth, @Nullable Kind kind, List<Trigger> faults, List<Harm> harms) {
    Mechanism mechanism = truth.mechanism();
    if (mechanism.spreads() && kind == Kind.DIRECT) {
      return false;
    }
    // One fault of a pair, or any slow replica, makes requests slow in the repaired system too.
    boolean needsFailures = mechanism == Mechanism.PAIR || mechanism == Mechanism.GRAY_REPLICA;
    List<Blow> blows =
        faults.stream()
            .map(it -> new Blow(it.action(), it.target(), it.replicas() != null, "", it.seconds()))
            .toList();
    return harms.stream()
        .filter(harm -> harm.flow().path().equals(truth.victim()))
        .filter(harm -> harm.isFailure() || !needsFailures)
        .anyMatch(
            harm ->
                truth.isExposedBy(blows, new Damage(harm.worstShare(), kind == Kind.METASTABLE)));
  }

  private static <T> int first(List<T> items, Predicate<T> test) {
    return IntStream.range(0, items.size())
            .filter(index -> test.test(items.get(index)))
            .findFirst()
            .orElse(-1)
        + 1;
  }
}
