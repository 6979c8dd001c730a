package dev.cascade.study.audit;

import dev.cascade.analysis.harm.Judge;
import dev.cascade.property.PropertySpec;
import dev.cascade.study.audit.execution.AuditListener;
import dev.cascade.study.audit.execution.BaselineCheck;
import dev.cascade.study.audit.execution.Cost;
import dev.cascade.study.audit.execution.Effect;
import dev.cascade.study.audit.execution.ExperimentRunner;
import dev.cascade.study.audit.execution.Observation;
import dev.cascade.study.audit.execution.Reductions;
import dev.cascade.study.audit.execution.UnchangedRelease;
import dev.cascade.study.audit.experiment.AuditedSystem;
import dev.cascade.study.audit.experiment.Experiment;
import dev.cascade.study.audit.experiment.Kind;
import dev.cascade.study.audit.experiment.Pairs;
import dev.cascade.study.audit.experiment.Timetable;
import dev.cascade.study.audit.finding.Confirmation;
import dev.cascade.study.audit.finding.ConfirmedOutage;
import dev.cascade.study.audit.finding.Focus;
import dev.cascade.study.audit.finding.FullSize;
import dev.cascade.study.audit.finding.Headroom;
import dev.cascade.study.audit.finding.Knowledge;
import dev.cascade.study.audit.finding.NestedTimeouts;
import dev.cascade.study.audit.finding.OutageSearch;
import dev.cascade.study.audit.result.Acceptance;
import dev.cascade.study.audit.result.AuditReport;
import dev.cascade.study.audit.result.Finding;
import dev.cascade.study.audit.result.Question;
import dev.cascade.study.audit.system.CallSite;
import dev.cascade.study.audit.system.Flow;
import dev.cascade.study.audit.system.Part;
import dev.cascade.study.audit.system.Phrases;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.LongStream;
import org.jspecify.annotations.Nullable;

/** The stages of an audit, from the undisturbed run to its report. */
final class AuditRun {
  /** The share of the budget that experiments may take, so that their findings get confirmed. */
  private static final double SCREENING = 0.6;

  /** A large budget keeps only this many runs for that. */
  private static final int AFTER_SCREENING = 400;

  /** The runs of an experiment, with its share of longer and of undisturbed ones; a guess. */
  private static final double RUNS_EACH = 1.25;

  /** The share of what is left that a large system's many suspects may take. */
  private static final double CONFIRMING = 0.45;

  /** The number of parts without requests that needs no warning, as of agents; a guess. */
  private static final int FEW_PARTS = 5;

  /** An undisturbed system in which more requests fail has nothing to lose. */
  private static final double MAX_FAILED_SHARE = 0.25;

  /**
   * The options of an audit; at most one of the baseline and its problem is given.
   *
   * @param only the parts whose faults are run; empty for all
   */
  record Options(
      @Nullable AuditedSystem baseline,
      @Nullable String baselineProblem,
      int budget,
      boolean isBudgetGiven,
      int remedies,
      Map<String, Acceptance> accepted,
      List<String> only) {
    Options against(AuditedSystem old) {
      return new Options(old, baselineProblem, budget, isBudgetGiven, remedies, accepted, only);
    }
  }

  /** Findings of a smaller system that the true one does not have, in words. */
  final List<String> refuted = new ArrayList<>();

  /** Whether a path of the baseline fails entirely with the first seed, but not with all. */
  boolean hasDeadPath;

  private final AuditedSystem subject;
  private final Options options;
  private final AuditListener listener;
  private final ExperimentRunner runner;
  private final OutageSearch outageSearch;

  private final Knowledge known;
  private final List<String> caveats;
  private final List<String> notTried;
  private final List<Effect> effects = new ArrayList<>();
  private final Map<ConfirmedOutage, List<Effect>> members = new LinkedHashMap<>();
  private final Map<ConfirmedOutage, String> changes = new LinkedHashMap<>();
  private final Map<Experiment, Integer> ranks = new LinkedHashMap<>();
  private final List<AuditReport.Room> rooms = new ArrayList<>();
  private List<Flow> flows = List.of();
  private List<String> properties = List.of();
  private @Nullable String inconclusive;

  /** The first reason why an experiment has no result; null if all have one. */
  private @Nullable String gap;

  private String advice = "";
  private List<Question> questions = List.of();
  private Focus focus = Focus.NONE;

  /** Null unless the system is searched on smaller ones. */
  private @Nullable Reductions reductions;

  private int budget;
  private int planned;
  private int findingRuns;

  AuditRun(
      ExperimentRunner runner, AuditedSystem subject, Options options, AuditListener listener) {
    this.subject = subject;
    this.options = options;
    this.budget = options.budget();
    this.listener = listener;
    this.notTried = new ArrayList<>(subject.experiments().notTried);
    this.known = new Knowledge(subject);
    this.caveats = new ArrayList<>(known.incomplete());
    this.runner = runner;
    this.outageSearch = new OutageSearch(runner, subject);
  }

  /** The budget that reaches this many experiments. */
  static int budgetFor(int experiments) {
    int needed = (int) Math.ceil(RUNS_EACH * experiments) + Pairs.MAX_PAIRS;
    return needed <= SCREENING * Audit.DEFAULT_BUDGET
        ? Audit.DEFAULT_BUDGET
        : needed + AFTER_SCREENING;
  }

  /** The report of an audit that has nothing to run. */
  static AuditReport nothing(AuditedSystem subject, ExperimentRunner runner) {
    Options options = new Options(subject, null, 0, true, 0, Map.of(), List.of());
    AuditRun run = new AuditRun(runner, subject, options, new AuditListener() {});
    run.focus = new Focus(any -> false, true);
    return run.report(List.of());
  }

  AuditReport run(Focus newFocus) {
    focus = newFocus;
    stage("the undisturbed system");
    AuditedSystem old = options.baseline();
    inconclusive =
        options.baselineProblem() == null
            ? null
            : "The baseline cannot be compared: " + options.baselineProblem();
    runner.prepare(old == null ? List.of(subject) : List.of(old, subject));
    Observation before = old == null ? null : runner.usual(old, runner.seed);
    Observation usual = runner.usual(subject, runner.seed);
    if (old != null) {
      inconclusive =
          Optional.ofNullable(problem(before))
              .map(problem -> "The baseline cannot be compared: " + problem)
              .orElse(null);
      if (inconclusive == null && usual != null && before != null && usual.problem() == null) {
        if (usual.flows().stream().noneMatch(counts -> before.like(counts.flow()) != null)) {
          inconclusive =
              "The baseline cannot be compared: it has no path in common with the scenario.";
        } else if (isBroken(old)) {
          return report(List.of(broken(usual, before)));
        }
        hasDeadPath = BaselineCheck.hasDeadPath(usual, before);
      }
    }
    if (problem(usual) != null || usual == null) {
      inconclusive = "The system cannot be audited: " + problem(usual);
      return report(List.of());
    }
    flows = usual.all().stream().map(Observation.Counts::flow).toList();
    properties =
        subject.scenario().properties().stream()
            .map(PropertySpec::name)
            .filter(name -> !usual.violated().contains(name))
            .toList();
    noteBlindSpots(usual);
    known.wantedFacts().filter(any -> old == null).ifPresent(caveats::add);
    double usualPercent =
        100 * usual.flows().stream().mapToDouble(Observation.Counts::badShare).max().orElse(0);
    if (old == null && usualPercent >= 1) {
      caveats.add(
          "Without any fault, %d %% of a path's requests fail or are slow; the findings' shares come on top."
              .formatted(Math.round(usualPercent)));
    }
    if (runner.isLarge(subject)) {
      reductions = runner.reduce(subject);
    }
    BaselineCheck check =
        old == null || inconclusive != null ? null : new BaselineCheck(runner, subject, old, flows);
    List<Experiment> singles = singles(check == null ? null : old);
    if (reductions != null && check != null && !options.isBudgetGiven()) {
      budget = Math.min(budget, runner.runs() + budgetFor(2 * singles.size())); // on both sides
      runner.limit(budget);
    }
    listener.onCost(cost(singles));
    runner.within(screeningRuns(), (double) screeningRuns() / budget, () -> experiment(singles));
    if (effects.stream().anyMatch(Effect::isReduced)) {
      caveats.add(
          0,
          "Smaller systems can hide small losses, loops near their edge, harm that returns late, and a finding behind a graver one; --full-size looks closer.");
    }
    List<String> unreported = confirm(check);
    if (!focus.isAll() && options.only().isEmpty()) {
      headroom();
    }
    return findings(check, unreported);
  }

  private void warnOfDrift() {
    List<String> paths =
        runner.driftingFlows(subject).stream().map(flow -> flow.words(flows)).toList();
    if (!paths.isEmpty()) {
      caveats.add(
          "A run of %s%s harms %s without any fault, which can hide a loop. Maybe run the scenario that long without its steps?"
              .formatted(
                  Timetable.text(
                      runner.times.start()
                          + runner.times.length(Experiment.NONE, Timetable.LONG_RECOVERY)),
                  effects.stream().anyMatch(Effect::isReduced)
                      ? ", perhaps only on a smaller system,"
                      : "",
                  Phrases.list(paths)));
    }
  }

  private int screeningRuns() {
    return Math.max((int) Math.ceil(SCREENING * budget), budget - AFTER_SCREENING);
  }

  /** The single faults; in a large system with a baseline, only those that can meet a change. */
  private List<Experiment> singles(@Nullable AuditedSystem old) {
    List<Experiment> wanted =
        subject.experiments().only(options.only()).stream()
            .filter(one -> !focus.isAll() || focus.isAffected().test(one))
            .sorted(Comparator.comparing(one -> !focus.isAffected().test(one)))
            .toList();
    if (!options.only().isEmpty()) {
      notTried.add(
          0,
          "Faults of other parts than %s, and the headroom."
              .formatted(Phrases.list(options.only().stream().map(CallSite::label).toList())));
    }
    if (reductions == null || old == null) {
      return wanted;
    }
    List<Experiment> affected = wanted.stream().filter(reductions.meetingChangesFrom(old)).toList();
    if (affected.size() < wanted.size()) {
      notTried.add(
          0,
          "%d experiments whose requests meet no changed part."
              .formatted(wanted.size() - affected.size()));
    }
    return affected;
  }

  private Cost cost(List<Experiment> singles) {
    double events = (double) runner.events(subject);
    double full = Cost.work(events, subject);
    List<Double> each =
        singles.stream()
            .map(one -> reductions == null ? full : reductions.work(one, events))
            .toList();
    int runs = Math.min(screeningRuns(), (int) (RUNS_EACH * singles.size()));
    double mean = each.stream().mapToDouble(work -> work).average().orElse(full);
    return new Cost(
        singles.size(),
        budget,
        reductions != null,
        runner.work(),
        runs * mean,
        (budget - runs) * mean + (reductions == null ? 0 : FullSize.findings(events) * full));
  }

  private void stage(String words) {
    listener.onStage(words, runner.runs());
  }

  private @Nullable String problem(@Nullable Observation usual) {
    if (usual == null || usual.problem() != null) {
      return usual == null
          ? runner.whySpent() + " before its first run finished."
          : usual.problem() + ".";
    }
    double requests = usual.flows().stream().mapToInt(Observation.Counts::total).sum();
    double failed =
        usual.flows().stream().mapToDouble(counts -> counts.failedShare() * counts.total()).sum();
    if (requests < Timetable.FAULT) {
      return "it has fewer than %d requests in a run, too few to see an impact. Maybe raise the load?"
          .formatted(Timetable.FAULT);
    }
    return failed / requests <= MAX_FAILED_SHARE
        ? null
        : "%d %% of its requests fail without any fault. Maybe ./cascade run shows why?"
            .formatted(Math.round(100 * failed / requests));
  }

  /** Whether the system fails by itself, with every seed, where its baseline does not. */
  private boolean isBroken(AuditedSystem old) {
    return LongStream.rangeClosed(runner.seed, runner.seed + ExperimentRunner.FURTHER_SEEDS)
        .allMatch(
            seed -> {
              Observation usual = runner.usual(subject, seed);
              Observation before = runner.usual(old, seed);
              return usual != null && before != null && BaselineCheck.failsMore(usual, before, old);
            });
  }

  private Finding broken(Observation usual, Observation before) {
    Effect effect =
        Effect.of(
            Experiment.NONE,
            usual,
            before,
            UnchangedRelease.NONE,
            subject,
            runner.times,
            runner.times.length(Experiment.NONE, Timetable.RECOVERY),
            false);
    flows = usual.all().stream().map(Observation.Counts::flow).toList();
    notTried.add("All faults: the system fails without any.");
    String sentence =
        "Without any fault, up to %d %% of a path's requests fail%s. That is not so in the baseline."
            .formatted(
                Math.round(
                    100
                        * usual.flows().stream()
                            .mapToDouble(Observation.Counts::failedShare)
                            .max()
                            .orElse(0)),
                effect.violated().isEmpty()
                    ? ""
                    : ", and it violates " + Phrases.list(effect.violated()));
    return new Finding(
        Finding.FAILS_BY_ITSELF,
        Kind.DIRECT,
        "The system fails by itself",
        null,
        "",
        null,
        false,
        List.of(),
        effect.harmedShares(flows),
        null,
        List.of(),
        effect.harms(),
        effect.violated(),
        0,
        false,
        usual.resource(),
        usual.chain(),
        List.of(sentence),
        List.of(runner.seed),
        true,
        List.of(),
        List.of(),
        List.of(),
        subject.document().patched(runner.times.patch(Experiment.NONE, effect.length())).text(),
        List.of(),
        "",
        "new");
  }

  private void noteBlindSpots(Observation usual) {
    int parts = subject.outline.parts.size();
    long unreached =
        parts
            - flows.stream()
                .flatMap(flow -> subject.outline.usedBy(flow).stream())
                .filter(subject.outline.parts::containsKey)
                .distinct()
                .count();
    if (unreached > Math.max(FEW_PARTS, parts / 2)) {
      notTried.add(
          0,
          "Most of the system: no request reaches %d of its %d parts. Maybe import traces or metrics, or add their calls?"
              .formatted(unreached, parts));
      if (caveats.isEmpty()) {
        caveats.add("No request reaches %d of %d parts.".formatted(unreached, parts));
      }
    }
    List<String> rare =
        usual.flows().stream()
            .filter(
                counts ->
                    counts.total() * Timetable.FAULT
                        < 2 * Judge.REQUESTS_MIN * Timetable.BUCKET * counts.ended().size())
            .map(counts -> counts.flow().words(flows))
            .toList();
    if (!rare.isEmpty()) {
      notTried.add("The impact on %s: too few requests to see it.".formatted(Phrases.list(rare)));
    }
    List<String> unasked =
        subject.outline.parts.values().stream()
            .filter(part -> subject.outline.isConnected(part) && !subject.outline.isCalled(part))
            .map(Part::label)
            .toList();
    if (!unasked.isEmpty()) {
      notTried.add(
          "The impact on the work of %s, unless a property measures it: no %s waits for it."
              .formatted(
                  Phrases.list(unasked),
                  subject.outline.programs().isEmpty() ? "request" : "model's request"));
    }
    if (!usual.violated().isEmpty()) {
      notTried.add(
          "Judging by %s: violated without any fault.".formatted(Phrases.list(usual.violated())));
    }
    if (!subject.unjudged.isEmpty()) {
      notTried.add(
          "Judging by %s: only properties that must hold at all times count."
              .formatted(Phrases.list(subject.unjudged)));
    }
  }

  private void experiment(List<Experiment> singles) {
    stage("single faults: " + singles.size());
    Set<OutageSearch.Mechanism> told = new LinkedHashSet<>();
    screen(singles, "experiments", told);
    List<Experiment> harmless =
        effects.stream().filter(effect -> effect.kind() == null).map(Effect::experiment).toList();
    List<Experiment> sized = harmless.stream().filter(known::allowsPairs).toList();
    if (sized.size() < harmless.size()) {
      notTried.add("Pairs of faults where the calls are assumed.");
    }
    List<Experiment> pairs = focus.isAll() ? List.of() : Pairs.of(sized, subject.outline, notTried);
    if (!pairs.isEmpty()) {
      stage("pairs of faults that are harmless alone: " + pairs.size());
      screen(pairs, "two-fault experiments", told);
    }

    notTried.add(
        "Three faults at once, faults beyond %s, partitions, full disks, memory leaks and skewed clocks."
            .formatted(Timetable.text(Timetable.FAULT)));
  }

  private void screen(List<Experiment> all, String noun, Set<OutageSearch.Mechanism> told) {
    planned += all.size();
    Collection<Effect> done =
        runner
            .effects(
                all.stream()
                    .map(one -> new ExperimentRunner.Trial(subject, one, runner.seed))
                    .toList(),
                effect -> {
                  if (effect.kind() != null && told.add(outageSearch.mechanism(effect))) {
                    listener.onSuspect(effect.kind(), effect.experiment().words());
                  }
                })
            .values();
    done.stream().filter(Effect::isValid).forEach(effects::add);
    done.stream()
        .filter(effect -> !effect.isValid())
        .forEach(
            effect ->
                notTried.add(
                    "Whether it matters if %s: %s."
                        .formatted(
                            effect.experiment().clauses(),
                            String.valueOf(effect.observation().problem())
                                .replaceFirst("[.?]$", ""))));
    if (done.size() < all.size()) {
      notTried.add(
          0,
          "%d of %d %s: %s."
              .formatted(all.size() - done.size(), all.size(), noun, runner.whySpent()));
      undecided(runner.whySpent());
    }
    if (done.stream().anyMatch(effect -> effect.observation().endedEarly())) {
      undecided("a run did not finish");
    }
  }

  private void undecided(String reason) {
    if (gap == null) {
      gap = reason;
      advice = runner.isSpent() ? " " + runner.howToGoOn() : "";
    }
  }

  /** Confirms the suspects, and returns the ids of those that get no finding. */
  private List<String> confirm(@Nullable BaselineCheck check) {
    String stage = "smallest triggers, and further seeds";
    stage(stage);
    Confirmation confirmation =
        new Confirmation(
            runner,
            outageSearch,
            check == null ? new FullSize(runner, null).rechecked(effects, subject) : effects,
            check,
            !focus.isAll() && (reductions == null || check == null),
            focus.isAll());
    if (reductions == null) {
      confirmation.until(Integer.MAX_VALUE);
    } else {
      // The first findings get their runs at full size before the many others can use up the time.
      confirmation.putLikelyFirst();
      runner.within(CONFIRMING, () -> confirmation.until(FullSize.FIRST));
      Map<ConfirmedOutage, AuditedSystem> first = new LinkedHashMap<>();
      confirmation.members().keySet().forEach(outage -> first.put(outage, subject));
      if (!first.isEmpty()) {
        stage(FullSize.STAGE);
        new FullSize(runner, check).prepare(first);
        stage(stage);
      }
      runner.within(
          check == null ? CONFIRMING : SCREENING,
          () -> {
            confirmation.until(Integer.MAX_VALUE);
            confirmation.noteRest();
          });
    }
    members.putAll(confirmation.members());
    changes.putAll(confirmation.changes);
    Optional.ofNullable(confirmation.gap).ifPresent(this::undecided);
    return confirmation.unreportedIds();
  }

  private void headroom() {
    stage("headroom");
    Headroom headroom = new Headroom(runner, subject);
    headroom.with(null).ifPresent(rooms::add);
    if (rooms.stream().anyMatch(room -> room.bears() == 0)) {
      return;
    }
    effects.stream()
        .filter(effect -> effect.experiment().family() == Experiment.Family.LOST_ZONE)
        .max(Comparator.comparingDouble(Effect::lostSeconds))
        .flatMap(
            worst ->
                headroom.with(worst.experiment().triggers().get(0).target().replace("zone:", "")))
        .ifPresent(rooms::add);
    if (rooms.isEmpty() && runner.isSpent()) {
      notTried.add(0, "The headroom: " + runner.whySpent() + ".");
    }
  }

  private AuditReport findings(@Nullable BaselineCheck check, List<String> unreported) {
    Findings found =
        new Findings(
            runner,
            subject,
            effects,
            new Findings.Options(
                options.baseline() != null || options.baselineProblem() != null,
                options.remedies(),
                options.accepted(),
                options.only()),
            new FullSize(runner, check),
            this::stage);
    List<Finding> findings = found.of(members, changes);
    if (options.baseline() == null) {
      warnOfDrift();
    }
    caveats.addAll(found.ambiguousAcceptances(unreported));
    ranks.putAll(found.ranks);
    questions = found.questions;
    notTried.addAll(found.notes);
    refuted.addAll(found.refuted);
    outageSearch.unconfirmed.addAll(0, refuted);
    if (inconclusive == null && gap != null && (options.baseline() != null || findings.isEmpty())) {
      inconclusive = "Not all experiments were decided: %s.%s".formatted(gap, advice);
    }
    findingRuns = found.runsBeforeRemedies;
    return report(findings);
  }

  private AuditReport report(List<Finding> findings) {
    List<AuditReport.Row> rows = new ArrayList<>();
    for (Effect effect : effects) {
      Integer rank = ranks.get(effect.experiment());
      rows.add(
          new AuditReport.Row(
              effect.experiment().words(),
              effect.experiment().triggers(),
              effect.kind(),
              effect.harms(),
              rank));
    }
    return new AuditReport(
        subject.scenario().metadata().name(),
        inconclusive,
        properties,
        flows,
        findings,
        questions,
        planned,
        subject.outline.calls.stream()
            .flatMap(
                site ->
                    subject.outline.callees(site).stream()
                        .map(callee -> new AuditReport.Call(site.caller(), callee.name())))
            .distinct()
            .toList(),
        null,
        List.of(),
        outageSearch.unconfirmed.stream().map(known::renamed).toList(),
        rows,
        List.copyOf(rooms),
        focus.isAll()
            ? List.of()
            : NestedTimeouts.of(subject.outline).stream().map(known::renamed).toList(),
        focus.isAll() ? List.of() : notTried.stream().map(known::renamed).toList(),
        List.copyOf(caveats),
        findingRuns == 0 ? runner.runs() : findingRuns,
        runner.runs(),
        runner.store.reused,
        effects.stream().anyMatch(Effect::isReduced),
        options.baseline() != null || options.baselineProblem() != null,
        subject.document().text());
  }
}
