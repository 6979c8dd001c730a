package dev.cascade.study.audit.execution;

import dev.cascade.study.audit.experiment.AuditedSystem;

/**
 * What an audit will take, as far as its first run tells. Work is counted in events.
 *
 * @param experiments the single faults that it plans
 * @param budget the runs that it may take
 * @param isReduced whether it searches on smaller systems
 * @param firstWork that of the runs so far
 * @param experimentsWork that of those experiments which the budget reaches
 * @param restWork that of the rest of the budget; most audits need only a part of it
 */
public record Cost(
    int experiments,
    int budget,
    boolean isReduced,
    double firstWork,
    double experimentsWork,
    double restWork) {
  /** Reading, starting and watching one part takes as long as about this many events; a guess. */
  private static final double PART_EVENTS = 5_000;

  /** The work of a run. */
  public static double work(double events, AuditedSystem subject) {
    return events + PART_EVENTS * subject.outline.parts.size();
  }
}
