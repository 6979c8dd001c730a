package dev.cascade.study.audit.remedy;

import dev.cascade.scenario.ScenarioException;
import dev.cascade.study.audit.execution.BaselineCheck;
import dev.cascade.study.audit.execution.Effect;
import dev.cascade.study.audit.execution.ExperimentRunner;
import dev.cascade.study.audit.execution.Harm;
import dev.cascade.study.audit.execution.Observation;
import dev.cascade.study.audit.experiment.AuditedSystem;
import dev.cascade.study.audit.experiment.Experiment;
import dev.cascade.study.audit.experiment.Kind;
import dev.cascade.study.audit.experiment.SingleExperiments;
import dev.cascade.study.audit.experiment.Timetable;
import dev.cascade.study.audit.finding.ConfirmedOutage;
import dev.cascade.study.audit.result.MessageLoss;
import dev.cascade.study.audit.result.Remedy;
import dev.cascade.study.audit.result.RemedyCopy;
import dev.cascade.study.audit.system.Change;
import dev.cascade.study.audit.system.Outline;
import dev.cascade.study.audit.system.Part;
import dev.cascade.study.audit.system.Phrases;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Finds the smallest set of changes that ends a mechanism and opens no other hole. */
public final class RemedySearch {
  public static final int MAX_CHANGES = 3;

  /** Sets that work and are checked against all experiments, until one passes. */
  private static final int MAX_CHECKS = 3;

  /** Experiments of the finding that a set must end. */
  private static final int MAX_TARGETS = 3;

  /** Sets that a note names for each standing. */
  private static final int MAX_NAMED = 3;

  /** The share of a direct finding's harm that may be left. */
  private static final double LEFT = 0.1;

  /** The distance of the confirming seeds from the search's, which nothing else uses. */
  private static final int FRESH = 100;

  /** The result: a remedy or null, and words about the search. */
  public record Outcome(@Nullable Remedy remedy, String note) {}

  /** A set of changes; its harm is 0 if it ends the mechanism in all its targets. */
  private record Candidate(
      List<Change> changes, AuditedSystem subject, double harm, double failedShare) {}

  /** The status of a candidate remedy after the runs so far. */
  private enum Standing {
    PROMISING("Helped in the first runs"),
    OPEN("Still to test"),
    FAILED("Tried without success");

    private final String words;

    Standing(String words) {
      this.words = words;
    }
  }

  private final ExperimentRunner runner;
  private final AuditedSystem original;
  private final ConfirmedOutage outage;

  private final List<Effect> experiments;
  private final List<Experiment> targets;
  private final Map<String, AuditedSystem> subjects;
  private final Changes changes;
  private final Set<String> rejected = new LinkedHashSet<>();
  private final Map<List<Change>, Standing> tried = new LinkedHashMap<>();

  /**
   * Prepares the search.
   *
   * @param subjects changed systems by their values, shared so that no run is done twice
   */
  public RemedySearch(
      ExperimentRunner runner,
      AuditedSystem original,
      ConfirmedOutage outage,
      List<Effect> experiments,
      Map<String, AuditedSystem> subjects) {

    this.runner = runner;
    this.original = original;
    this.outage = outage;
    this.experiments = experiments;
    this.subjects = subjects;
    this.changes =
        Changes.of(
            outage, original.outline, Objects.requireNonNull(runner.usual(original, runner.seed)));
    Map<String, Experiment> byAction = new LinkedHashMap<>();
    byAction.put(
        outage.smallest().experiment().triggers().get(0).action(),
        outage.smallest().experiment().lasting(Timetable.FAULT));
    Part part = outage.part();
    if (outage.kind() == Kind.DIRECT
        && outage.family() == Experiment.Family.WHOLE
        && outage.needsPart()
        && part != null
        && experiments.stream()
            .anyMatch(
                effect ->
                    effect.kind() != null
                        && effect.experiment().equals(SingleExperiments.down(part)))) {
      byAction.clear();
      byAction.put("crash", SingleExperiments.down(part));
    } else if (outage.kind() != Kind.DIRECT) {
      outage
          .members()
          .forEach(
              member ->
                  byAction.putIfAbsent(
                      byAction.size() == 1
                          ? "strongest"
                          : member.experiment().triggers().get(0).action(),
                      member.experiment()));
    }
    this.targets = byAction.values().stream().distinct().limit(MAX_TARGETS).toList();
  }

  /** Whether there is any change to try; it costs no run. */
  public boolean hasCandidates() {
    return !changes.all().isEmpty();
  }

  /**
   * Tries the changes of causes alone, then the others, then sets. The lab keeps its runs, so a
   * second search with a higher limit repeats none.
   *
   * @param most the number of changes in a set
   */
  public Outcome run(int most) {
    if (!hasCandidates()) {
      return new Outcome(null, "No remedy was tried: the audit has no candidate for it.");
    }
    rejected.clear();
    tried.clear();
    Remedy remedy = firstConfirmed(round(List.of(), changes.ofCauses()));
    List<Change> chosen = List.of();
    double harm = Double.POSITIVE_INFINITY;
    while (remedy == null && chosen.size() < most && rejected.size() < MAX_CHECKS) {
      List<Candidate> round = round(chosen, changes.all());
      remedy = firstConfirmed(round);
      Candidate best =
          round.stream().filter(candidate -> candidate.harm() > 0).findFirst().orElse(null);
      if (best == null || best.harm() >= harm) {
        break;
      }
      chosen = best.changes();
      harm = best.harm();
    }
    if (remedy != null) {
      return new Outcome(remedy, String.join(" ", rejected));
    }
    return new Outcome(null, withoutRemedy());
  }

  /** Names the candidates, and says whether more runs could confirm one. */
  private String withoutRemedy() {
    List<String> sentences = new ArrayList<>();
    sentences.add(
        runner.isSpent()
            ? "No remedy was confirmed before " + runner.whySpent() + "."
            : "No remedy was confirmed among %d sets of changes.".formatted(tried.size()));
    for (Standing standing : Standing.values()) {
      List<String> sets =
          tried.keySet().stream()
              .filter(set -> tried.get(set) == standing)
              .map(RemedySearch::words)
              .distinct()
              .toList();
      if (!sets.isEmpty()) {
        String named = sets.stream().limit(MAX_NAMED).collect(Collectors.joining("; "));
        int more = sets.size() - MAX_NAMED;
        sentences.add(
            standing.words + ": " + named + (more > 0 ? "; and " + more + " more." : "."));
      }
    }
    sentences.addAll(rejected);
    sentences.add(runner.isSpent() ? runner.howToGoOn() : "A larger budget would not change this.");
    return String.join(" ", sentences);
  }

  private static String words(List<Change> set) {
    return Phrases.list(set.stream().map(Change::words).toList());
  }

  private void reject(Candidate candidate, String reason) {
    tried.put(candidate.changes(), Standing.FAILED);
    rejected.add("Rejected: %s, since %s.".formatted(words(candidate.changes()), reason));
  }

  private @Nullable Remedy firstConfirmed(List<Candidate> round) {
    for (Candidate candidate : round) {
      Remedy remedy =
          candidate.harm() == 0 && rejected.size() < MAX_CHECKS
              ? confirmed(pruned(candidate))
              : null;
      if (remedy != null) {
        return remedy;
      }
    }
    return null;
  }

  /** Each further change on top of the chosen ones: the least harm first, then the lowest price. */
  private List<Candidate> round(List<Change> chosen, List<Change> further) {
    List<List<Change>> sets =
        further.stream()
            .filter(
                change ->
                    chosen.stream()
                        .allMatch(
                            other ->
                                Collections.disjoint(
                                    other.values().keySet(), change.values().keySet())))
            .map(change -> Stream.concat(chosen.stream(), Stream.of(change)).toList())
            .filter(set -> subject(set) != null)
            .toList();
    judged(
        sets.stream()
            .map(
                set ->
                    new ExperimentRunner.Trial(
                        Objects.requireNonNull(subject(set)), targets.get(0), runner.seed))
            .toList());
    return sets.stream()
        .map(this::candidate)
        .filter(Objects::nonNull)
        .sorted(
            Comparator.comparingDouble(Candidate::harm)
                .thenComparingDouble(one -> one.subject().cores())
                .thenComparingInt(one -> one.subject().replicas())
                .thenComparingLong(one -> Math.round(10 * one.failedShare())))
        .toList();
  }

  private @Nullable AuditedSystem subject(List<Change> changes) {
    try {
      return subjects.computeIfAbsent(Change.text(changes), original::with);
    } catch (ScenarioException unfit) {
      return null;
    }
  }

  /** The targets, and the delays that the changed time-outs call for at the same parts. */
  private List<Experiment> targetsFor(AuditedSystem subject) {
    Experiment.Family sized =
        outage.kind() == Kind.DIRECT ? Experiment.Family.LATE_PROBE : Experiment.Family.WHOLE;
    Stream<Experiment> fresh =
        fresh(subject).stream()
            .filter(one -> one.family() == sized)
            .filter(one -> targets.stream().anyMatch(target -> target.parts().equals(one.parts())));
    return Stream.concat(targets.stream(), fresh).toList();
  }

  private List<Experiment> fresh(AuditedSystem subject) {
    Set<Experiment> known = new LinkedHashSet<>(original.experiments().all);
    return subject.experiments().all.stream().filter(one -> !known.contains(one)).toList();
  }

  /** Null if it cannot be run, the budget is spent, or it harms the undisturbed system. */
  private @Nullable Candidate candidate(List<Change> changes) {
    AuditedSystem subject = subject(changes);
    if (subject == null) {
      return null;
    }
    List<Experiment> all = targetsFor(subject);
    double failedShare = 0;
    for (int i = 0; i < all.size(); i++) {
      Effect effect = glance(subject, all.get(i), runner.seed);
      if (effect == null) {
        tried.putIfAbsent(changes, i == 0 ? Standing.OPEN : Standing.PROMISING);
        return null;
      }
      if (!effect.isValid() || harmsUndisturbed(subject, runner.seed)) {
        tried.put(changes, Standing.FAILED);
        return null;
      }
      failedShare = Math.max(failedShare, failedShare(effect));
      if (harm(effect) > 0) {
        tried.put(changes, Standing.FAILED);
        // A set that ends more of the targets is better, whatever harm is left in the next.
        return new Candidate(
            changes,
            subject,
            (MAX_TARGETS + 3.0 - Math.min(i, MAX_TARGETS + 2)) * 1e6 + harm(effect),
            failedShare);
      }
    }
    tried.putIfAbsent(changes, Standing.PROMISING);
    return new Candidate(changes, subject, 0, failedShare);
  }

  private @Nullable Effect glance(AuditedSystem subject, Experiment experiment, long seed) {
    ExperimentRunner.Trial trial = new ExperimentRunner.Trial(subject, experiment, seed);
    return judged(List.of(trial)).get(trial);
  }

  private Map<ExperimentRunner.Trial, Effect> judged(List<ExperimentRunner.Trial> trials) {
    return ConfirmedOutage.includesStart(outage.kind(), outage.chain())
        ? runner.effects(trials)
        : runner.glances(trials);
  }

  private List<Double> harmedShares(AuditedSystem subject) {
    Effect effect = glance(subject, targets.get(0), runner.seed);
    return effect == null ? List.of() : effect.harmedShares(outage.victims());
  }

  private boolean harmsUndisturbed(AuditedSystem subject, long seed) {
    Experiment target = targets.get(0);
    Observation before = runner.usual(original, seed, target);
    Observation after = runner.usual(subject, seed, target);
    return before == null || after == null || BaselineCheck.isUnhealthier(after, before);
  }

  /** The first target at full size; null if the finding was not run there, or the budget ends. */
  private @Nullable Effect atFullSize(AuditedSystem subject) {
    ExperimentRunner.Trial trial =
        new ExperimentRunner.Trial(subject, targets.get(0), runner.seed).atFullSize();
    return outage.isFullSize() ? judged(List.of(trial)).get(trial) : null;
  }

  private boolean works(AuditedSystem subject, Effect atFullSize) {
    return atFullSize.isValid()
        && harm(atFullSize) == 0
        && !BaselineCheck.isUnhealthier(
            Objects.requireNonNull(runner.usual(subject, runner.seed)),
            Objects.requireNonNull(runner.usual(original, runner.seed)));
  }

  /** The harm that is left of the mechanism; 0 if it is gone. */
  private double harm(Effect effect) {
    return outage.countsOnlyKills(effect) && !outage.remainsIn(effect)
        ? 0
        : harm(outage.kind(), effect, outage.strongest());
  }

  /** The same for a mechanism of this kind, whose harm was that of another experiment. */
  static double harm(Kind kind, Effect effect, Effect before) {
    return switch (kind) {
      case METASTABLE ->
          effect.isUnsettled() || effect.kind() == Kind.METASTABLE ? effect.lostSeconds() : 0;
      case SPREADS ->
          effect.kind() == null || !effect.spreads()
              ? 0
              : effect.harmsAs(Kind.SPREADS).stream().mapToDouble(Harm::lostSeconds).sum();
      case DIRECT ->
          effect.kind() == null
                  || (effect.violated().isEmpty()
                      && effect.podEffects().stuck().isEmpty()
                      && (!effect.isAboutItsEvent() || effect.lostSeconds() < before.lostSeconds())
                      && effect.lostSeconds() <= LEFT * before.lostSeconds())
              ? 0
              : effect.lostSeconds() + 1e-3;
    };
  }

  private static double failedShare(Effect effect) {
    List<Observation.Counts> flows = effect.observation().flows();
    double failed =
        flows.stream().mapToDouble(counts -> counts.failedShare() * counts.total()).sum();
    return Math.round(
            1000 * failed / Math.max(1, flows.stream().mapToInt(Observation.Counts::total).sum()))
        / 1000.0;
  }

  /** Leaves out an earlier change that the later ones make needless. */
  private Candidate pruned(Candidate candidate) {
    List<Change> changes = candidate.changes();
    Candidate fewer =
        changes.size() < MAX_CHANGES ? null : candidate(changes.subList(1, changes.size()));
    return fewer != null && fewer.harm() == 0 ? fewer : candidate;
  }

  private @Nullable Remedy confirmed(Candidate candidate) {
    AuditedSystem subject = candidate.subject();
    List<Long> seeds =
        LongStream.range(0, ExperimentRunner.FURTHER_SEEDS)
            .map(i -> runner.seed + FRESH + i)
            .boxed()
            .toList();
    List<ExperimentRunner.Trial> again =
        seeds.stream()
            .map(seed -> new ExperimentRunner.Trial(subject, targets.get(0), seed))
            .toList();
    Collection<Effect> repeated = judged(again).values();
    if (repeated.stream().anyMatch(effect -> !effect.isValid() || harm(effect) > 0)) {
      tried.put(candidate.changes(), Standing.FAILED);
      return null;
    }
    if (repeated.size() < seeds.size()) {
      return null;
    }
    Set<String> near = near(candidate.changes());
    // A hole is likeliest where the changed settings are used, so those experiments come first.
    List<Experiment> others =
        Stream.concat(fresh(subject).stream(), experiments.stream().map(Effect::experiment))
            .distinct()
            .filter(one -> one.parts().isEmpty() || !Collections.disjoint(one.parts(), near))
            .sorted(
                Comparator.comparing(
                    one ->
                        !one.parts().isEmpty()
                            && Collections.disjoint(one.parts(), outage.faulty())))
            .toList();
    List<String> remaining = new ArrayList<>();
    List<Effect> checked = new ArrayList<>();
    for (int from = 0; from < others.size(); from += ExperimentRunner.PORTION) {
      List<Experiment> some =
          others.subList(from, Math.min(others.size(), from + ExperimentRunner.PORTION));
      Map<ExperimentRunner.Trial, Effect> effects =
          runner.effects(
              some.stream()
                  .map(one -> new ExperimentRunner.Trial(subject, one, runner.seed))
                  .toList());
      if (effects.size() < some.size()) {
        return null;
      }
      for (Effect effect : effects.values()) {
        if (effect.observation().endedEarly()) {
          reject(candidate, "a run with it did not finish");
          return null;
        }
        if (effect.isValid()) {
          checked.add(effect);
        }
        Optional<Boolean> isHole = isHole(subject, effect);
        if (isHole.orElse(true)) {
          isHole.ifPresent(
              hole -> reject(candidate, "it is then worse if " + effect.experiment().words()));
          return null;
        }
        if (effect.kind() == outage.kind()
            && harm(effect) > 0
            && outage.members().stream()
                .anyMatch(member -> member.experiment().equals(effect.experiment()))) {
          remaining.add(effect.experiment().words());
        }
      }
    }
    boolean isReduced =
        runner.reduces(subject, targets.get(0)) || runner.reduces(original, targets.get(0));
    Effect with = isReduced ? atFullSize(subject) : null;
    if (with != null && !works(subject, with)) {
      reject(candidate, "it does not work at full size");
      return null;
    }
    Effect without = with == null ? null : atFullSize(original);
    double before =
        targets.stream()
            .map(target -> glance(original, target, runner.seed))
            .filter(Objects::nonNull)
            .mapToDouble(RemedySearch::failedShare)
            .max()
            .orElse(0);
    Remedy remedy =
        new Remedy(
            candidate.changes().stream().map(Change::words).toList(),
            Change.text(candidate.changes()),
            Change.merged(candidate.changes()),
            harmedShares(subject),
            harmedShares(original),
            targets.get(0).triggers(),
            null,
            Math.round(1000 * (subject.cores() - original.cores())) / 1000.0,
            subject.replicas() - original.replicas(),
            candidate.failedShare(),
            before,
            seeds,
            checked.size(),
            remaining,
            !isReduced,
            messageLoss(checked));
    return with == null || without == null
        ? remedy
        : RemedyCopy.of(remedy)
            .harmedShares(with.harmedShares(outage.victims()))
            .harmedSharesBefore(without.harmedShares(outage.victims()))
            .failedShare(failedShare(with))
            .failedShareBefore(failedShare(without))
            .isFullSize(true)
            .build();
  }

  /** A remedy may turn late messages into lost ones, which makes no experiment count as worse. */
  private @Nullable MessageLoss messageLoss(List<Effect> checked) {
    List<MessageLoss> losses = new ArrayList<>();
    for (Effect with : checked) {
      boolean loses =
          with.observation().all().stream()
              .anyMatch(counts -> counts.flow().hasMessages() && counts.failures() > 0);
      Effect without = loses ? runner.effect(original, with.experiment(), runner.seed) : null;
      if (without != null) {
        losses.addAll(MessageLoss.of(with, without));
      }
    }
    return losses.stream()
        .max(Comparator.comparingDouble(loss -> loss.share() - loss.shareBefore()))
        .orElse(null);
  }

  /** The parts whose faults can meet changed settings: all on a path with a changed part. */
  private Set<String> near(List<Change> set) {
    Outline outline = original.outline;
    Set<String> near = new TreeSet<>();
    for (String path : Change.merged(set).keySet()) {
      Part changed =
          outline.parts.values().stream()
              .filter(part -> path.startsWith(part.outer().path + "."))
              .findFirst()
              .orElse(null);
      if (changed == null) { // a load's, or a value that several share
        return outline.parts.keySet();
      }
      near.add(changed.name());
      near.addAll(outline.calledBy(changed.name()));
      outline.parts.keySet().stream()
          .filter(name -> outline.calledBy(name).contains(changed.name()))
          .forEach(
              name -> {
                near.add(name);
                near.addAll(outline.calledBy(name));
              });
    }
    return near;
  }

  /**
   * Whether an experiment is worse with the changes, for two seeds; empty if the budget is spent.
   */
  private Optional<Boolean> isHole(AuditedSystem subject, Effect first) {
    for (long seed = runner.seed; seed <= runner.seed + 1; seed++) {
      Effect after = runner.effect(subject, first.experiment(), seed);
      if (after != null && after.kind() == null) {
        return Optional.of(false);
      }
      Effect before = runner.effect(original, first.experiment(), seed);
      if (after == null || before == null) {
        return Optional.empty();
      }
      if (!before.isValid() || !after.isWorseThan(before)) {
        return Optional.of(false);
      }
    }
    return Optional.of(true);
  }
}
