package dev.cascade.study.audit;

import dev.cascade.scenario.GuessedValue;
import dev.cascade.scenario.Section;
import dev.cascade.scenario.config.Tree;
import dev.cascade.scenario.config.YamlWriter;
import dev.cascade.scenario.graph.Key;
import dev.cascade.scenario.graph.Setting;
import dev.cascade.study.audit.execution.AuditListener;
import dev.cascade.study.audit.execution.ExperimentRunner;
import dev.cascade.study.audit.experiment.AuditedSystem;
import dev.cascade.study.audit.experiment.Experiment;
import dev.cascade.study.audit.experiment.Trigger;
import dev.cascade.study.audit.finding.Focus;
import dev.cascade.study.audit.finding.Headroom;
import dev.cascade.study.audit.gate.CallChallenges;
import dev.cascade.study.audit.gate.CapacityChallenges;
import dev.cascade.study.audit.gate.Challenge;
import dev.cascade.study.audit.gate.ChallengeRun;
import dev.cascade.study.audit.gate.ChangedPart;
import dev.cascade.study.audit.gate.Difference;
import dev.cascade.study.audit.gate.Differences;
import dev.cascade.study.audit.gate.PodChallenges;
import dev.cascade.study.audit.gate.ResourceChallenges;
import dev.cascade.study.audit.gate.RetryChallenges;
import dev.cascade.study.audit.result.AuditReport;
import dev.cascade.study.audit.result.AuditReportCopy;
import dev.cascade.study.audit.result.Comparison;
import dev.cascade.study.audit.result.Comparison.Margin;
import dev.cascade.study.audit.result.Comparison.Verdict;
import dev.cascade.study.audit.result.Finding;
import dev.cascade.study.audit.result.FindingCopy;
import dev.cascade.study.audit.result.RemedyPatch;
import dev.cascade.study.audit.result.SettingKind;
import dev.cascade.study.audit.system.CallSite;
import dev.cascade.study.audit.system.Part;
import dev.cascade.study.audit.system.Phrases;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Judges the changes from a baseline to a system (docs/reference/audit/gate.md). A system whose
 * load and costs are known gets a whole audit. Any other gets only the experiments that its changes
 * can affect.
 */
final class Gate {
  /**
   * A challenge whose new side was worse.
   *
   * @param isOutage whether its bench had an outage that no known headroom rules out
   */
  private record Loss(Challenge challenge, Finding finding, String shown, boolean isOutage) {}

  private final ExperimentRunner runner;
  private final AuditedSystem old;
  private final AuditedSystem now;
  private final AuditRun.Options options;
  private final AuditListener listener;
  private final Differences differences;
  private final boolean isImported;
  private final boolean isFocused;

  /** The parts that get requests at a known rate. */
  private final List<String> loaded;

  private final Map<String, Finding> objections = new LinkedHashMap<>();
  private final Set<Difference> worse = new LinkedHashSet<>();
  private final Map<Difference, String> open = new LinkedHashMap<>();
  private final Map<Difference, String> limited = new LinkedHashMap<>();
  private final Map<Difference, Margin> margins = new LinkedHashMap<>();
  private final Map<Difference, Set<String>> shown = new LinkedHashMap<>();
  private final List<Loss> awaitingHeadroom = new ArrayList<>();
  private final List<String> refuted = new ArrayList<>();
  private @Nullable String cutShort;

  Gate(
      ExperimentRunner runner,
      AuditedSystem old,
      AuditedSystem now,
      AuditRun.Options options,
      AuditListener listener) {
    this.runner = runner;
    this.old = old;
    this.now = now;
    this.options = options;
    this.listener = listener;
    this.differences = new Differences(old, now);
    this.isImported = !Differences.declared(now).isEmpty() && !Differences.declared(old).isEmpty();
    this.loaded =
        now.outline.loads().stream()
            .filter(load -> !load.get(Key.RATE).isGuess())
            .flatMap(load -> now.outline.usedBy(load).stream())
            .distinct()
            .toList();
    this.isFocused =
        isImported && (now.outline.isLoadGuessed() || !loaded.stream().allMatch(this::isCostKnown));
  }

  /** Whether the time of its work is stated or measured, if it has any. */
  private boolean isCostKnown(String name) {
    List<Setting> times =
        Stream.ofNullable(now.outline.parts.get(name))
            .flatMap(part -> part.operations().stream())
            .flatMap(one -> Stream.of(one.get(Key.CPU), one.get(Key.HOLD)))
            .filter(Setting::isGiven)
            .toList();
    return times.isEmpty() || times.stream().anyMatch(Differences::isStated);
  }

  private static List<String> statedRates(AuditedSystem subject) {
    return subject.outline.loads().stream()
        .filter(load -> !load.get(Key.RATE).isGuess())
        .map(load -> load.get(Key.RATE).written() + load.get(Key.PATHS).written())
        .toList();
  }

  /** Compares the two; a whole audit also finds what both have. */
  AuditReport run(boolean isWhole) {
    if (!isWhole
        && (isFocused
            ? differences.settings.isEmpty() && statedRates(old).equals(statedRates(now))
            : isSame())) {
      return report(AuditRun.nothing(now, runner), List.of());
    }
    if (isImported) {
      challenge();
    } else {
      differences.settings.stream()
          .filter(
              one ->
                  one.key().endsWith(".memory") && !one.part().config().get(Key.MEMORY).isGiven())
          .forEach(one -> open.put(one, "the scenario does not tell its use of memory"));
    }
    if (!options.only().isEmpty()) {
      String parts = Phrases.list(options.only().stream().map(CallSite::label).toList());
      differences.settings.forEach(
          one -> limited.put(one, "only the faults of " + parts + " were run"));
    }
    AuditedSystem before = withGuessesOf(old, now);
    AuditedSystem after = withGuessesOf(now, old);
    AuditRun run = new AuditRun(runner, after, options.against(before), listener);
    AuditReport audit = run.run(new Focus(this::isAffected, isFocused && !isWhole));
    refuted.addAll(run.refuted);
    if (run.hasDeadPath) {
      differences.settings.forEach(
          one ->
              open.putIfAbsent(one, "all requests of a path now fail, but only with some seeds"));
    }
    List<AuditReport.Room> room =
        audit.headroom().isEmpty() || audit.inconclusive() != null
            ? List.of()
            : new Headroom(runner, before).with(null).stream().toList();
    boolean isHealthy =
        audit.inconclusive() == null
            && audit.findings().stream().noneMatch(one -> one.id().equals(Finding.FAILS_BY_ITSELF));
    List<AuditReport.Room> rooms =
        awaitingHeadroom.isEmpty() || !isHealthy
            ? List.of()
            : Stream.of(before, after)
                .flatMap(one -> new Headroom(runner, one).inShortRuns(null).stream())
                .toList();
    awaitingHeadroom.forEach(loss -> weigh(loss, rooms));
    return report(audit, room);
  }

  /** Too little headroom objects to any cut. Enough excuses one, unless it rests on assumptions. */
  private void weigh(Loss loss, List<AuditReport.Room> rooms) {
    if (rooms.size() < 2) {
      settle(loss, loss.challenge().objects());
      return;
    }
    double before = rooms.get(0).bears();
    double after = rooms.get(1).bears();
    boolean isCertain = isHeadroomKnown(loss.challenge());
    String words =
        "In short runs, the system sustains at least %s its stated load%s; before, %s."
            .formatted(
                Trigger.factor(after),
                isCertain ? "" : ", with assumed costs or limits",
                Trigger.factor(before));
    Finding finding =
        FindingCopy.of(loss.finding())
            .sentences(
                Stream.concat(loss.finding().sentences().stream(), Stream.of(words)).toList())
            .build();
    boolean isDeep = loss.challenge().objects();
    settle(
        new Loss(
            loss.challenge(), finding, loss.shown() + " " + words, loss.isOutage() && !isCertain),
        after < ChangedPart.ROOM ? isDeep || after < before : isDeep && !isCertain);
  }

  /**
   * Traces tell how long slots are held, but not the CPU time that fewer cores or pods must give.
   */
  private boolean isHeadroomKnown(Challenge cut) {
    Part part = cut.part();
    boolean isOfSlots =
        cut.causes().stream()
            .allMatch(one -> one.kind() == SettingKind.WORKERS || one.kind() == SettingKind.POOL);
    boolean isCpuKnown =
        part.operations().stream().anyMatch(one -> Differences.isStated(one.get(Key.CPU)))
            && side(now, part.name()).resources().get(Key.LIMITS).get(Key.CPU).isGiven();
    return (isOfSlots || (isCpuKnown && !differences.isGuess(part.config().get(Key.THREADS))))
        && now.outline.calledBy(part.name()).stream().allMatch(this::isCostKnown);
  }

  private boolean isSame() {
    return Stream.of(
            Section.CONFIGURATION,
            Section.STACKS,
            Section.NETWORK,
            Section.TOPOLOGY,
            Section.LINKS,
            Section.LOAD,
            Section.PROPERTIES,
            Section.THRESHOLDS)
        .allMatch(section -> written(old, section).equals(written(now, section)));
  }

  private static String written(AuditedSystem subject, Section section) {
    Tree tree = subject.document().get(section);
    return tree == null ? "" : YamlWriter.line(tree);
  }

  /**
   * Import derives some guesses from the settings: the load from CPU limits, the nodes from
   * requests. Both sides get the lighter load, and the larger of the others.
   */
  private static AuditedSystem withGuessesOf(AuditedSystem own, AuditedSystem other) {
    Map<String, GuessedValue> others = Differences.declared(other);
    StringBuilder values = new StringBuilder();
    Differences.declared(own)
        .forEach(
            (path, guess) -> {
              GuessedValue theirs = others.get(path);
              if (theirs != null && isKinder(theirs, guess)) {
                values.append(YamlWriter.inFlow(path) + ": " + theirs.value() + "\n");
              }
            });
    return values.isEmpty() ? own : own.with(values.toString());
  }

  private static boolean isKinder(GuessedValue one, GuessedValue other) {
    String count = "[0-9]+(\\.[0-9]+)?(/s)?";
    if (!one.value().matches(count) || !other.value().matches(count)) {
      return one.value().compareTo(other.value()) > 0; // any order gives both the same
    }
    double more =
        Double.parseDouble(one.value().replace("/s", ""))
            - Double.parseDouble(other.value().replace("/s", ""));
    return one.value().endsWith("/s") ? more < 0 : more > 0;
  }

  private void challenge() {
    List<Challenge> challenges = new ArrayList<>();
    for (String name :
        differences.settings.stream().map(one -> one.part().name()).distinct().toList()) {
      ChangedPart part = new ChangedPart(side(old, name), side(now, name), differences);
      CallChallenges.addTo(part);
      RetryChallenges.addTo(part);
      PodChallenges.addTo(part);
      ResourceChallenges.addTo(part);
      CapacityChallenges.addTo(part);
      challenges.addAll(part.challenges);
      open.putAll(part.open);
      part.roomier.forEach(one -> margins.put(one, Margin.MORE));
      part.aboveNeed.forEach(one -> margins.put(one, Margin.LESS));
    }
    if (!challenges.isEmpty()) {
      listener.onStage(
          "experiments between old and new limits: " + challenges.size(), runner.runs());
    }
    for (Challenge challenge : challenges) {
      if (!challenge.causes().stream()
          .allMatch(
              one ->
                  worse.contains(one)
                      || (!challenge.objects()
                          && margins.get(one) == Margin.LESS
                          && open.containsKey(one)
                          && shown.containsKey(one)))) {
        run(challenge);
      }
    }
  }

  private static ChangedPart.Side side(AuditedSystem subject, String name) {
    return new ChangedPart.Side(
        subject,
        Stream.concat(subject.outline.parts.values().stream(), subject.outline.clusters.stream())
            .filter(part -> part.name().equals(name))
            .findFirst()
            .orElseThrow());
  }

  private void run(Challenge challenge) {
    ChallengeRun run = new ChallengeRun(runner, challenge);
    Finding finding = run.run(options.accepted());
    if (finding != null) {
      Loss loss = new Loss(challenge, finding, run.shown, run.isOutage);
      Part part = challenge.part();
      if (challenge.rates() != null
          && challenge.rates().hasAllPods()
          && loaded.contains(part.name())
          && !part.operations().isEmpty()
          && isCostKnown(part.name())) {
        awaitingHeadroom.add(loss);
      } else {
        settle(loss, challenge.objects());
      }
    } else if (run.undecided != null) {
      String reason = run.undecided;
      challenge.causes().forEach(cause -> open.put(cause, reason));
      cutShort = run.isCutShort ? reason : cutShort;
    } else {
      tell(challenge, run.shown);
    }
  }

  private void tell(Challenge challenge, String sentence) {
    challenge
        .causes()
        .forEach(one -> shown.computeIfAbsent(one, any -> new LinkedHashSet<>()).add(sentence));
  }

  private void settle(Loss loss, boolean objects) {
    if (objects) {
      worse.addAll(loss.challenge().causes());
      objections.merge(loss.finding().id(), loss.finding(), ChallengeRun::joined);
    } else {
      loss.challenge().causes().forEach(one -> margins.put(one, Margin.LESS));
      tell(loss.challenge(), loss.shown());
      if (loss.isOutage()) {
        loss.challenge()
            .causes()
            .forEach(
                one ->
                    open.putIfAbsent(
                        one, "the files do not tell whether the following can happen"));
      }
    }
  }

  /** Whether an ordinary experiment may come out otherwise for a change that has no objection. */
  private boolean isAffected(Experiment experiment) {
    return differences.settings.stream()
        .anyMatch(change -> !worse.contains(change) && affects(change, experiment));
  }

  private boolean affects(Difference change, Experiment experiment) {
    if (!old.outline.parts.keySet().containsAll(experiment.parts())) {
      return false;
    }
    Part part = change.part();
    boolean hitsIt = experiment.parts().contains(part.name());
    boolean hitsCallee =
        experiment.parts().stream()
            .anyMatch(
                name ->
                    change.callee() == null
                        ? now.outline.calledBy(part.name()).contains(name)
                        : CallSite.label(name).equals(change.callee()));
    String action = experiment.triggers().get(0).action();
    SettingKind kind = change.kind();
    return switch (experiment.family()) {
      case WHOLE, LOST_REPLICA, FAILOVER ->
          switch (kind) {
            case TIMEOUT -> hitsCallee && change.callee() != null && action.matches("delay|slow");
            // While the callee is down, retries only move the failures to a later time.
            case RETRIES -> hitsCallee && change.callee() != null && !action.equals("crash");
            case REPLICAS, HPA -> hitsIt && action.equals("crash");
            default -> false;
          };
      case ROLLOUT ->
          hitsIt
              && (kind == SettingKind.PROBE
                  ? open.containsKey(change)
                  : kind == SettingKind.PRE_STOP || kind == SettingKind.ROLLOUT);
      case DRAIN ->
          change.key().startsWith("disruptionBudget")
              ? hitsIt || experiment.parts().isEmpty()
              : hitsIt && List.of(SettingKind.REPLICAS, SettingKind.HPA).contains(kind);
      // Against a guessed limit, the sum of the pools tells nothing.
      case FULL_POOLS ->
          (hitsIt || hitsCallee)
              && List.of(
                      SettingKind.POOL, SettingKind.WORKERS, SettingKind.REPLICAS, SettingKind.HPA)
                  .contains(kind)
              && experiment.parts().stream()
                  .map(name -> Objects.requireNonNull(now.outline.parts.get(name)))
                  .noneMatch(
                      database -> differences.isGuess(database.config().get(Key.MAX_CONNECTIONS)));
      default -> false;
    };
  }

  private AuditReport report(AuditReport audit, List<AuditReport.Room> roomBefore) {
    List<Comparison.Changed> changes = new ArrayList<>();
    List<String> notJudged = new ArrayList<>();
    for (Difference one : differences.settings) {
      boolean isWorse =
          worse.contains(one)
              || audit.findings().stream()
                  .anyMatch(finding -> finding.change() != null && concerns(finding, one));
      String reason =
          isWorse || one.key().equals("preset") ? null : open.getOrDefault(one, limited.get(one));
      if (reason != null) {
        Set<String> losses =
            margins.get(one) == Margin.LESS ? shown.getOrDefault(one, Set.of()) : Set.of();
        notJudged.add(
            "%s, since %s. %s".formatted(one.words(), reason, String.join(" ", losses)).strip());
      }
      if (isWorse || !one.key().equals("preset")) {
        boolean isOpen = reason != null || audit.inconclusive() != null;
        Verdict verdict = isWorse ? Verdict.WORSE : isOpen ? Verdict.OPEN : Verdict.PASSED;
        Margin margin = margins.getOrDefault(one, Margin.KEPT);
        changes.add(
            new Comparison.Changed(
                one.part().name(),
                one.kind(),
                one.setting().path,
                RemedyPatch.shown(one.before()),
                RemedyPatch.shown(one.after()),
                verdict,
                one.words(),
                !isWorse && (!isOpen || margin == Margin.LESS) ? margin : null,
                shown.containsKey(one)
                    ? List.copyOf(shown.get(one))
                    : isImported && verdict == Verdict.PASSED
                        ? List.of("No bench was run: it tightens no limit that is known to bind.")
                        : List.of()));
      }
    }
    refuted.forEach(one -> notJudged.add("Worse if " + one + "."));
    if (isFocused) {
      notJudged.addAll(differences.shape);
      if (!statedRates(old).equals(statedRates(now))) {
        notJudged.add("Other rates of requests, since the cost of a request is assumed.");
      }
    }
    // Objections come last, since rows name their findings by rank.
    return AuditReportCopy.of(audit)
        .findings(Stream.concat(audit.findings().stream(), objections.values().stream()).toList())
        .comparison(new Comparison(changes, roomBefore, notJudged))
        .inconclusive(
            cutShort == null || audit.inconclusive() != null
                ? audit.inconclusive()
                : "Not all experiments were decided: %s.".formatted(cutShort))
        .findingRuns(audit.findingRuns() + runner.runs() - audit.runs())
        .runs(runner.runs())
        .systemText(now.document().text())
        .build();
  }

  private boolean concerns(Finding finding, Difference change) {
    String part = finding.part();
    return part == null
        || part.equals(change.part().name())
        || now.outline.calledBy(change.part().name()).contains(part);
  }
}
