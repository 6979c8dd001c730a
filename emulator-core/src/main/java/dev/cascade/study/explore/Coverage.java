package dev.cascade.study.explore;

import dev.cascade.engine.check.Usage;
import dev.cascade.engine.check.Usages;
import dev.cascade.fault.FaultKind;
import dev.cascade.node.Invariant;
import dev.cascade.property.Conclusion.Match;
import dev.cascade.property.PropertyResult;
import dev.cascade.property.Result;
import dev.cascade.run.Checks;
import dev.cascade.run.Ending;
import dev.cascade.run.ProgramMishaps;
import dev.cascade.run.PropertyVerdict;
import dev.cascade.run.RunResult;
import dev.cascade.run.batch.UnmatchedCosts;
import dev.cascade.scenario.DrawnFault;
import dev.cascade.scenario.Scenario;
import dev.cascade.search.Plan;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** What the runs of a search have tried and judged, and why that may be too little for a pass. */
public final class Coverage {
  /** The runs that are kept for a repeat with other clocks, in some megabytes. */
  private static final int CLOCK_READERS_MAX = 20_000;

  private final List<Line> notes = new ArrayList<>();
  private final List<String> further = new ArrayList<>(); // warnings
  private final List<String> furtherGaps = new ArrayList<>();
  private final List<SearchRun> clockReaders = new ArrayList<>();
  private final Scenario scenario;
  private final List<String> sought;
  private final Map<FaultKind.Type, Integer> faults = new TreeMap<>();
  private final Map<String, Judged> checks = new LinkedHashMap<>();
  private Checks.Operations operations = Checks.NONE.operations();
  private @Nullable List<String> unused; // null before the first whole run
  private final Usages usages = new Usages();
  private final Map<String, Doubt> doubts = new LinkedHashMap<>(); // by check
  private final UnmatchedCosts costs = new UnmatchedCosts();
  private final MishapTally mishaps = new MishapTally();
  private int clockRuns;
  private int cued;
  private int inside;
  private int runs;
  private int unsteady;

  /** One check or property over all runs. */
  private static final class Judged {
    private int decided;
    private int tooLarge;
    private String reason = "";
  }

  /** The first doubt about a check, and the number of runs that had one. */
  private record Doubt(Plan run, String sentence, int runs) {}

  /** One line of the report. */
  public record Line(String label, String text) {}

  Coverage(Scenario scenario, List<String> sought) {
    this.scenario = scenario;
    this.sought = sought;
    if (scenario.drawsFaults()) {
      Objects.requireNonNull(scenario.faults()).kinds().forEach(kind -> faults.put(kind.kind(), 0));
    }
  }

  void add(RunResult run, SearchRun look) {
    Checks own = run.findings().checks();
    runs++;
    costs.add(run);
    if (run.end().ending() == Ending.STEADY_STATE) {
      unsteady++;
      return;
    }
    if (run.end().ending().isWhole()) {
      List<String> ofRun = new ArrayList<>(own.unused());
      // The search has its own sums of these.
      ProgramMishaps.countsOf(run).forEach(count -> ofRun.remove(ProgramMishaps.warning(count)));
      unused = (unused == null ? ofRun : unused).stream().filter(ofRun::contains).toList();
    }
    if (own.usage().stream().anyMatch(one -> one.topic() == Usage.Topic.CLOCK)
        && ++clockRuns <= CLOCK_READERS_MAX) {
      clockReaders.add(look);
    }
    operations = operations.plus(own.operations());
    for (DrawnFault fault : own.drawn()) {
      faults.merge(fault.kind(), 1, Integer::sum);
      cued += fault.isCued() && fault.afterEffects() == null ? 1 : 0;
      inside += fault.afterEffects() == null ? 0 : 1;
    }
    Plan plan = new Plan(run.scenario().timing().seed(), look.plan().branches());
    add(own.usage(), plan);
    mishaps.add(run, look, plan);
    for (Checks.Check check : own.results()) {
      if (List.of(Checks.ASSERTIONS, Checks.EXCEPTIONS).contains(check.name())) {
        continue; // every run checks these, but lists them only if they fail
      }
      add(
          check.name(),
          check.outcome(),
          check.outcome() == Checks.Outcome.UNKNOWN
              ? "With %s: %s".formatted(plan.words(), check.reason())
              : check.reason());
    }
    for (PropertyVerdict property : run.findings().properties()) {
      boolean isAsked = sought.isEmpty() ? property.counts() : sought.contains(property.name());
      if (scenario.faults() != null && isAsked) {
        PropertyResult result = property.result();
        boolean isDecided =
            result.result() == Result.HOLDS
                || result.firstViolation() != null
                || (sought.isEmpty() && property.conclusion().match() == Match.MET);
        add(
            property.name(),
            isDecided ? Checks.Outcome.HOLDS : Checks.Outcome.UNTESTED,
            Objects.requireNonNullElse(result.reason(), "It was never true."));
      }
    }
  }

  private void add(List<Usage> ofRun, Plan plan) {
    Set<String> doubted = new TreeSet<>();
    for (Usage one : ofRun) {
      if (one.topic() != Usage.Topic.DOUBT) {
        usages.add(one);
      } else if (doubted.add(one.owner())) {
        doubts.merge(
            one.owner(),
            new Doubt(plan, one.subject(), 1),
            (first, next) -> new Doubt(first.run, first.sentence, first.runs + 1));
      }
    }
  }

  private void add(String name, Checks.Outcome outcome, String reason) {
    Judged judged = checks.computeIfAbsent(name, any -> new Judged());
    if (outcome == Checks.Outcome.HOLDS || outcome == Checks.Outcome.VIOLATED) {
      judged.decided++;
    } else {
      judged.reason = judged.tooLarge == 0 ? reason : judged.reason;
      judged.tooLarge += outcome == Checks.Outcome.UNKNOWN ? 1 : 0;
    }
  }

  /** The number of drawn faults of each kind that was named. */
  public Map<FaultKind.Type, Integer> faults() {
    return Collections.unmodifiableMap(faults);
  }

  /** The number of all drawn faults. */
  public int drawn() {
    return faults.values().stream().mapToInt(Integer::intValue).sum();
  }

  public Checks.Operations operations() {
    return operations;
  }

  /** A warning for each setting that no whole run has used. */
  public List<String> unused() {
    return unused == null ? List.of() : unused;
  }

  /** Returns warnings about untested cases that may be intended. */
  public List<String> warnings() {
    List<String> all = new ArrayList<>(untested().map(Untested::warnings).orElse(List.of()));
    doubts.forEach(
        (check, doubt) ->
            all.add(
                "\"%s\" is doubtful in %d of %d runs. With %s: %s"
                    .formatted(check, doubt.runs, runs, doubt.run.words(), doubt.sentence)));
    all.addAll(further);
    all.addAll(mishaps.warnings(runs));
    return all;
  }

  /** Returns a run with a dead thread or an unplanned exit, whose log a pass keeps. */
  public Optional<SearchRun> runWithMishap() {
    return mishaps.example();
  }

  void addGap(String gap) {
    furtherGaps.add(gap);
  }

  void warn(String warning) {
    further.add(warning);
  }

  int clockRuns() {
    return clockRuns;
  }

  /** The first runs in which a plain process read a clock of the JDK. */
  List<SearchRun> clockReaders() {
    return clockReaders;
  }

  List<String> subjects(Usage.Topic topic) {
    return usages.of(topic).stream().map(Usage::subject).toList();
  }

  /** Empty without a whole run of a scenario with {@code survives}. */
  private Optional<Untested> untested() {
    boolean hasChecks = !checks.isEmpty() || !scenario.thresholds().isEmpty();
    return usages.of(Usage.Topic.EFFECTS).isEmpty()
        ? Optional.empty()
        : Optional.of(new Untested(usages, faults, hasChecks));
  }

  /** For each named kind that can miss, the messages, disk waits or clock readings that it met. */
  public Map<FaultKind.Type, Long> effects() {
    Map<FaultKind.Type, Long> counts = new TreeMap<>();
    for (FaultKind.Type kind : faults.keySet()) {
      if (Untested.subjectOf(kind) != null) {
        counts.put(kind, usages.met(Usage.Topic.FAULT, "", kind.toString()));
      }
    }
    return counts;
  }

  /** For each check, the number of runs that decided it. */
  public Map<String, Integer> decided() {
    Map<String, Integer> counts = new LinkedHashMap<>();
    checks.forEach((name, judged) -> counts.put(name, judged.decided));
    return counts;
  }

  /** Why the search must not pass although it found nothing; empty if it may. */
  public List<String> gaps() {
    List<String> gaps = new ArrayList<>(costs.problems());
    gaps.addAll(furtherGaps);
    if (scenario.drawsFaults() && drawn() == 0) {
      gaps.add(
          "No fault could be drawn. Maybe the targets have no hosts or no links, or the run is too short?");
    }
    if (scenario.faults() != null && unsteady > 0) {
      gaps.add(
          "In %d of %d runs the steady state did not hold before the first fault. Maybe a longer warmup?"
              .formatted(unsteady, runs));
    }
    if (operations.total() > 0 && operations.ok() == 0) {
      gaps.add(
          "None of %d operations succeeded. Maybe a client never calls ok()?"
              .formatted(operations.total()));
    }
    checks.forEach(
        (name, judged) -> {
          if (judged.tooLarge > 0) {
            gaps.add(
                "\"%s\" is unknown in %d of %d runs. %s"
                    .formatted(name, judged.tooLarge, runs, judged.reason));
          } else if (judged.decided == 0) {
            gaps.add("No run has shown \"%s\". %s".formatted(name, judged.reason));
          } else if (name.equals(Checks.PROGRESS) && judged.decided < runs - unsteady) {
            gaps.add(
                "Only %d of %d runs have shown progress. %s"
                    .formatted(
                        judged.decided,
                        runs,
                        judged.reason.isEmpty()
                            ? "The others have no operation. Maybe a fault at the start stops the clients?"
                            : judged.reason));
          }
        });
    untested().map(Untested::gaps).ifPresent(gaps::addAll);
    return gaps;
  }

  /** The report. */
  public List<Line> lines() {
    List<Line> lines = new ArrayList<>();
    String kinds =
        faults.entrySet().stream()
            .map(kind -> kind.getValue() + " " + kind.getKey())
            .collect(Collectors.joining(", "));
    lines.add(
        new Line(
            "faults",
            faults.isEmpty()
                ? "none were searched: "
                    + (scenario.faults() != null && !scenario.faults().draw()
                        ? "survives.draw is false"
                        : "name kinds with survives in a file, or under(...) in a test")
                : "%s; %d right after a send, write or event, %d inside a turn"
                    .formatted(kinds, cued, inside)));
    List<String> met = new ArrayList<>();
    effects()
        .forEach(
            (kind, count) ->
                met.add(
                    "%s met %d %s%s"
                        .formatted(kind, count, Untested.subjectOf(kind), count == 1 ? "" : "s")));
    if (!met.isEmpty() && untested().isPresent()) {
      lines.add(new Line("effects", String.join(", ", met)));
    }
    if (operations.total() > 0) {
      lines.add(
          new Line(
              "operations",
              "%d ok, %d failed, %d unknown"
                  .formatted(operations.ok(), operations.failed(), operations.unknown())));
    }
    checks.forEach(
        (name, judged) ->
            lines.add(
                new Line(
                    "checked",
                    "%s, in %d of %d runs%s"
                        .formatted(
                            name,
                            judged.decided,
                            runs,
                            judged.decided == 0 || judged.reason.isEmpty()
                                ? ""
                                : ". In others: " + judged.reason))));
    if (scenario.faults() != null && !checksProgress()) {
      lines.add(
          new Line(
              "not checked",
              scenario.faults().progress()
                  ? "progress, which needs recorded operations or an eventually"
                  : "progress, which is turned off"));
    }
    lines.addAll(notes);
    return lines;
  }

  /** Adds a line on how the runs were made. */
  public void note(Line line) {
    notes.add(line);
  }

  private boolean checksProgress() {
    return (operations.total() > 0 && Objects.requireNonNull(scenario.faults()).progress())
        || scenario.invariants().stream()
            .anyMatch(
                one ->
                    one.mode() == Invariant.Mode.EVENTUALLY || one.mode() == Invariant.Mode.AT_END)
        || scenario.properties().stream().anyMatch(one -> one.eventually() != null);
  }
}
