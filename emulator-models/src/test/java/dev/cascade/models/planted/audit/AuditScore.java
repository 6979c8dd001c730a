package dev.cascade.models.planted.audit;

import dev.cascade.models.planted.audit.Weakness.Mechanism;
import dev.cascade.study.audit.execution.Harm;
import dev.cascade.study.audit.experiment.Kind;
import dev.cascade.study.audit.experiment.Trigger;
import dev.cascade.study.audit.result.AuditReport;
import dev.cascade.study.audit.result.Finding;
import java.util.ArrayList;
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

  /**
   * The ids of all findings that are this weakness. A loop must keep its own victim down, and a
   * gray replica be slow. A cascade must be told as one, under any of the finding's triggers: the
   * other weakness of a pair has callees that fill the same threads.
   */
  static List<String> ids(Weakness truth, AuditReport report) {
    Mechanism mechanism = truth.mechanism();
    List<String> ids = new ArrayList<>();
    for (Finding finding : report.findings()) {
      Integer rank = report.findings().indexOf(finding) + 1;
      List<Harm> harms =
          finding.harms().stream()
              .filter(
                  harm ->
                      !mechanism.isMetastable() || harm.untilSeconds() >= finding.outlastsSeconds())
              .toList();
      boolean isOwn = shows(truth, finding.kind(), finding.faults(), harms);
      if (mechanism.spreads()) {
        isOwn |=
            report.experiments().stream()
                .anyMatch(
                    it ->
                        rank.equals(it.finding())
                            && shows(truth, it.kind(), it.faults(), it.harms()));
        isOwn &= finding.kind() == Kind.SPREADS;
      } else if (mechanism == Mechanism.GRAY_REPLICA) {
        isOwn &= finding.faults().stream().noneMatch(it -> it.action().equals("crash"));
      }
      if (isOwn) {
        ids.add(finding.id());
      }
    }
    return ids;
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
