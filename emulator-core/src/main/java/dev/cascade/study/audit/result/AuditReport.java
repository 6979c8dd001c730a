package dev.cascade.study.audit.result;

import dev.cascade.study.audit.execution.Harm;
import dev.cascade.study.audit.experiment.Kind;
import dev.cascade.study.audit.experiment.Trigger;
import dev.cascade.study.audit.system.Flow;
import io.soabase.recordbuilder.core.RecordBuilder;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The result of an audit.
 *
 * @param inconclusive why it has no answer, or cannot be compared with its baseline; null if it has
 * @param properties those that experiments were judged by; empty if by the undisturbed run
 * @param findings ranked
 * @param questions at most five, the most decisive first
 * @param planned the number of experiments that a large enough budget would have run
 * @param calls the system's graph
 * @param comparison null without a usable baseline
 * @param unusedAcceptances the entries of a file of accepted findings that silence nothing
 * @param unconfirmed experiments that did harm, but not with further seeds or beyond the budget
 * @param experiments each that was run, with the flows that it harmed
 * @param headroom as it is, then with a zone lost
 * @param timeouts sentences about time-outs that are shorter than those nested in them
 * @param notTried sentences
 * @param caveats sentences on gaps that put the whole audit in doubt, and on the facts that it
 *     lacks
 * @param findingRuns the runs until findings and headroom were complete
 * @param reusedRuns those of the runs that were not done, as an earlier one had their result
 * @param isReduced whether experiments were run on smaller systems; each finding tells its own size
 * @param hasBaseline whether findings were compared with another system's
 * @param systemText the audited system as a scenario, to serve as a later baseline
 */
@RecordBuilder
public record AuditReport(
    String name,
    @Nullable String inconclusive,
    List<String> properties,
    List<Flow> flows,
    List<Finding> findings,
    List<Question> questions,
    int planned,
    List<Call> calls,
    @Nullable Comparison comparison,
    List<UnusedAcceptance> unusedAcceptances,
    List<String> unconfirmed,
    List<Row> experiments,
    List<Room> headroom,
    List<String> timeouts,
    List<String> notTried,
    List<String> caveats,
    int findingRuns,
    int runs,
    int reusedRuns,
    boolean isReduced,
    boolean hasBaseline,
    String systemText) {

  /** An edge of the system's graph, from a load or a part to a part. */
  public record Call(String from, String to) {}

  /**
   * One experiment.
   *
   * @param kind null if it is no finding
   * @param finding the rank of its finding, from 1; null if it has none
   */
  public record Row(
      String words,
      List<Trigger> faults,
      @Nullable Kind kind,
      List<Harm> harms,
      @Nullable Integer finding) {}

  /**
   * The load that the system bears, as multiples of its own.
   *
   * @param lostZone null for the whole system
   * @param bears the highest that was borne; 0 if not even its own was
   * @param failsAt the lowest that was not; null if all that were tried were borne
   */
  public record Room(
      @Nullable String lostZone, double bears, @Nullable Double failsAt, String words) {}

  /**
   * An accepted id that has expired, or else matches no finding.
   *
   * @param words a sentence with its file and line
   */
  public record UnusedAcceptance(String id, boolean isExpired, String words) {}

  /** Whether fewer experiments have a result than were planned. */
  public boolean skippedExperiments() {
    return experiments.size() < planned;
  }

  /** The findings that are new or worse than in the baseline, and not accepted. */
  public List<Finding> regressions() {
    return findings.stream()
        .filter(finding -> finding.change() != null && finding.accepted() == null)
        .toList();
  }
}
