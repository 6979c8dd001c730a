package dev.cascade.study.audit;

import dev.cascade.node.Suggestion;
import dev.cascade.run.Emulation;
import dev.cascade.run.batch.Runner;
import dev.cascade.study.StudyException;
import dev.cascade.study.audit.execution.AuditListener;
import dev.cascade.study.audit.execution.ExperimentRunner;
import dev.cascade.study.audit.experiment.AuditedSystem;
import dev.cascade.study.audit.experiment.Timetable;
import dev.cascade.study.audit.finding.Focus;
import dev.cascade.study.audit.gate.Difference;
import dev.cascade.study.audit.gate.Differences;
import dev.cascade.study.audit.result.Acceptance;
import dev.cascade.study.audit.result.AuditReport;
import dev.cascade.study.audit.result.AuditReportCopy;
import dev.cascade.study.audit.system.Part;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Searches a system for outages, and for the changes that prevent them (docs/guide/audit.md). */
public final class Audit {
  /** The runs that an audit may take unless it is told otherwise, or has many experiments. */
  public static final int DEFAULT_BUDGET = 600;

  /** Default event count of a run above which experiments use reduced systems; a guess. */
  public static final long LARGE_EVENTS = 250_000;

  private final AuditedSystem subject;
  private @Nullable AuditedSystem baseline;
  private @Nullable String baselineProblem;
  private @Nullable Integer budget;
  private List<String> only = List.of();
  private long largeEvents = LARGE_EVENTS;
  private boolean listsAll;
  private int remedies = Integer.MAX_VALUE;
  private Map<String, Acceptance> accepted = Map.of();
  private AuditListener listener = new AuditListener() {};

  private Audit(AuditedSystem subject) {
    this.subject = subject;
  }

  /** An audit of an emulation's topology, load and properties; its method is left out. */
  public static Audit of(Emulation emulation) {
    return new Audit(AuditedSystem.of(emulation));
  }

  /**
   * Marks the findings that are new or worse than in this system, and seeks remedies only for them.
   */
  public Audit against(Emulation old) {
    baseline = AuditedSystem.of(old);
    return this;
  }

  /** Makes the audit inconclusive, since its baseline cannot be read for this reason. */
  public Audit againstUnusable(String reason) {
    baselineProblem = reason;
    return this;
  }

  /** Whether a comparison also runs the experiments that no change affects, for known findings. */
  public Audit allFindings(boolean isWanted) {
    listsAll = isWanted;
    return this;
  }

  /** Sets the maximum number of runs. */
  public Audit budget(int runs) {
    budget = runs;
    return this;
  }

  /**
   * Runs only the faults of these parts.
   *
   * @throws StudyException if one does not exist, or has no experiment
   */
  public Audit only(List<String> names) {
    List<String> parts = new ArrayList<>();
    for (String name : names) {
      Part part = subject.outline.part(name);
      if (part == null) {
        throw new StudyException(
            "The system has no part (%s).%s"
                .formatted(
                    name,
                    Suggestion.maybe(
                        name, subject.outline.parts.values().stream().map(Part::label).toList())));
      }
      if (subject.experiments().only(List.of(part.name())).isEmpty()) {
        throw new StudyException(
            "An audit has no fault for the part (%s). Maybe name one that requests pass?"
                .formatted(name));
      }
      parts.add(part.name());
    }
    only = List.copyOf(parts);
    return this;
  }

  /**
   * Searches on smaller systems if a run has more events than this; never with the largest long,
   * with which no run ends early either.
   */
  public Audit largeFrom(long events) {
    largeEvents = events;
    return this;
  }

  /** Seeks remedies only for this many findings, the first ones. */
  public Audit remedies(int findings) {
    remedies = findings;
    return this;
  }

  /** Marks the findings with these ids as accepted: they get no remedy, and are no regression. */
  public Audit accepting(Map<String, Acceptance> byId) {
    accepted = new TreeMap<>(byId);
    return this;
  }

  public Audit listener(AuditListener newListener) {
    listener = newListener;
    return this;
  }

  /** The settings and parts that differ from the baseline's, in words. It runs nothing. */
  public List<String> differences() {
    Differences found = new Differences(baseline == null ? subject : baseline, subject);
    return Stream.concat(found.settings.stream().map(Difference::words), found.shape.stream())
        .toList();
  }

  /**
   * Does the runs. The result depends on the scenario and its seed, not on the runner.
   *
   * @throws StudyException if the scenario has no load
   */
  public AuditReport run(Runner runner) {
    if (subject.outline.loads().isEmpty()) {
      throw new StudyException(
          "An audit needs users' requests, and the scenario has none. Maybe add a load?");
    }
    int runs =
        budget != null ? budget : AuditRun.budgetFor(subject.experiments().only(only).size());
    ExperimentRunner experiments =
        new ExperimentRunner(
            runner, Timetable.of(subject), subject.scenario().timing().seed(), runs, largeEvents);
    experiments.listener(listener);
    AuditRun.Options options =
        new AuditRun.Options(
            baseline, baselineProblem, runs, budget != null, remedies, accepted, only);
    AuditReport report =
        baseline == null || baselineProblem != null
            ? new AuditRun(experiments, subject, options, listener).run(Focus.NONE)
            : new Gate(experiments, baseline, subject, options, listener).run(listsAll);
    return AuditReportCopy.of(report)
        .reusedRuns(experiments.store.reused)
        .build(); // also the gate's
  }
}
