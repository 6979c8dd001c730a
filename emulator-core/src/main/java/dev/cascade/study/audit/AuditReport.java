package dev.cascade.study.audit;

import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The result of an audit.
 *
 * @param inconclusive why it has no answer, or cannot be compared with its baseline; null if it has
 * @param properties those that experiments were judged by; empty if by the undisturbed run
 * @param findings ranked
 * @param unconfirmed experiments that did harm, but not with further seeds or beyond the budget
 * @param experiments each that was run, with the flows that it harmed
 * @param headroom as it is, then with a zone lost
 * @param timeouts sentences about time-outs that are shorter than those nested in them
 * @param notTried sentences
 * @param findingRuns the runs until findings and headroom were complete
 * @param hasBaseline whether findings were compared with another system's
 * @param systemText the audited system as a scenario, to serve as a later baseline
 */
public record AuditReport(
    String name,
    @Nullable String inconclusive,
    List<String> properties,
    List<Flow> flows,
    List<Finding> findings,
    List<String> unconfirmed,
    List<Row> experiments,
    List<Room> headroom,
    List<String> timeouts,
    List<String> notTried,
    int findingRuns,
    int runs,
    boolean hasBaseline,
    String systemText) {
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

  /** The findings that are new or worse than in the baseline. */
  public List<Finding> regressions() {
    return findings.stream().filter(finding -> finding.change() != null).toList();
  }
}
