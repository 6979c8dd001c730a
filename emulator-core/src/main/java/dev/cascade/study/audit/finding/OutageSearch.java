package dev.cascade.study.audit.finding;

import dev.cascade.run.result.Answer;
import dev.cascade.run.result.ChainLink;
import dev.cascade.run.result.Resource;
import dev.cascade.scenario.graph.Key;
import dev.cascade.study.audit.execution.Effect;
import dev.cascade.study.audit.execution.ExperimentRunner;
import dev.cascade.study.audit.execution.Harm;
import dev.cascade.study.audit.execution.Observation;
import dev.cascade.study.audit.execution.UnchangedRelease;
import dev.cascade.study.audit.experiment.AuditedSystem;
import dev.cascade.study.audit.experiment.Experiment;
import dev.cascade.study.audit.experiment.Kind;
import dev.cascade.study.audit.experiment.Timetable;
import dev.cascade.study.audit.experiment.Trigger;
import dev.cascade.study.audit.system.Flow;
import dev.cascade.study.audit.system.Part;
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
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Groups harmful experiments by mechanism, ranks the groups, and shrinks and confirms each. */
public final class OutageSearch {

  /** The same for an outage that lasts: whether a loop closes depends more on chance. */
  private static final int LOOP_SEEDS = 4;

  /**
   * New seeds for a loop that a trigger has failed to repeat; our choice. Each takes up to four
   * runs.
   */
  private static final int RECOUNT_SEEDS = 10;

  /** The share of the remaining runs that these may take; our choice. */
  private static final double RECOUNTING = 0.25;

  /**
   * The weight of harm that is rare or expected: from all replicas at once, from a slow start, from
   * two faults together, or slow answers from a slow part.
   */
  private static final double RARE = 0.03;

  /** The share of the remaining runs that telling weaknesses apart may take; our choice. */
  private static final double SEPARATING = 0.25;

  private static final int MAX_HALVINGS = 3;

  /** Direct harm needs no time to build up; this is the window in which it is measured. */
  private static final int DIRECT_SECONDS = 10;

  /** The identity of a mechanism; the detail tells apart those of one kind at one part. */
  public record Mechanism(Kind kind, @Nullable String part, String detail) {}

  public final List<String> unconfirmed = new ArrayList<>();

  private final ExperimentRunner runner;
  private final AuditedSystem subject;

  public OutageSearch(ExperimentRunner runner, AuditedSystem subject) {
    this.runner = runner;
    this.subject = subject;
  }

  /** The groups of the effects that are findings, ranked. */
  List<Map.Entry<Mechanism, List<Effect>>> ranked(Collection<Effect> effects) {
    Map<Mechanism, List<Effect>> groups = new LinkedHashMap<>();
    List<Effect> harmful =
        effects.stream()
            .filter(effect -> effect.kind() != null)
            .sorted(Comparator.comparingDouble(effect -> -weight(effect)))
            .toList();
    harmful.stream()
        .filter(effect -> effect.kind() != Kind.METASTABLE)
        .forEach(
            effect ->
                groups.computeIfAbsent(mechanism(effect), any -> new ArrayList<>()).add(effect));
    List<Effect> lasting =
        harmful.stream().filter(effect -> effect.kind() == Kind.METASTABLE).toList();
    groups.putAll(loops(lasting));
    runner.within(SEPARATING, () -> addHidden(groups, lasting));
    List.copyOf(groups.keySet()).forEach(key -> mergeCascade(key, groups));
    return groups.entrySet().stream()
        .sorted(
            Comparator.comparing(
                    (Map.Entry<Mechanism, List<Effect>> group) -> group.getKey().kind())
                .thenComparingDouble(group -> -weight(group.getValue().get(0))))
        .toList();
  }

  private void addHidden(Map<Mechanism, List<Effect>> groups, List<Effect> lasting) {
    HiddenWeaknesses hidden = new HiddenWeaknesses(runner, subject);
    List<List<String>> told =
        groups.values().stream()
            .flatMap(List::stream)
            .filter(effect -> effect.kind() == Kind.SPREADS)
            .map(effect -> effect.experiment().parts())
            .toList();
    lasting.stream()
        .filter(effect -> !told.contains(effect.experiment().parts()))
        .filter(hidden::hasOwnCascade)
        .map(effect -> seenAs(Kind.SPREADS, effect))
        .filter(early -> early.kind() == Kind.SPREADS)
        .forEach(
            effect ->
                groups.computeIfAbsent(mechanism(effect), any -> new ArrayList<>()).add(effect));
    new LinkedHashMap<>(groups)
        .forEach(
            (key, members) -> {
              List<List<Effect>> split = hidden.split(key, members);
              for (int i = 0; i < split.size(); i++) {
                groups.put(
                    i == 0
                        ? key
                        : new Mechanism(
                            key.kind(),
                            key.kind() == Kind.SPREADS
                                ? key.part()
                                : mechanism(split.get(i).get(0)).part(),
                            key.detail() + i),
                    split.get(i));
              }
            });
    if (runner.isSpent() && !lasting.isEmpty()) {
      unconfirmed.add("further weaknesses behind a lasting outage: " + runner.whySpent());
    }
  }

  /**
   * A cascade whose own part only gets the backlog joins one in which the same limits run out, or
   * without such limits, the same replicas do not serve.
   */
  private void mergeCascade(Mechanism key, Map<Mechanism, List<Effect>> groups) {
    List<Effect> effects = groups.getOrDefault(key, List.of());
    ChainLink.Kind sort =
        limits(key.kind(), effects).isEmpty() ? ChainLink.Kind.REASON : ChainLink.Kind.LIMIT;
    List<String> own = links(sort, key.kind(), effects);
    if (key.kind() != Kind.SPREADS
        || own.isEmpty()
        || effects.stream().anyMatch(one -> !HiddenWeaknesses.weakLink(key, one).isEmpty())) {
      return;
    }
    groups.entrySet().stream()
        .filter(other -> other.getKey().kind() == key.kind() && !other.getKey().equals(key))
        .map(Map.Entry::getValue)
        .filter(members -> links(sort, key.kind(), members).containsAll(own))
        .findFirst()
        .ifPresent(
            members -> {
              members.addAll(Objects.requireNonNull(groups.remove(key)));
              members.sort(Comparator.comparingDouble(effect -> -weight(effect)));
            });
  }

  /** The limits that ran out on the victims' paths. */
  private List<String> limits(Kind kind, List<Effect> members) {
    return links(ChainLink.Kind.LIMIT, kind, members);
  }

  private List<String> links(ChainLink.Kind sort, Kind kind, List<Effect> members) {
    return members.stream()
        .flatMap(
            one ->
                one.observation().chain().stream()
                    .filter(
                        link ->
                            link.kind() == sort && usedByVictims(one, kind).contains(link.node())))
        .map(link -> link.node() + " " + link.limit() + " " + link.name())
        .toList();
  }

  /** Whether two cascades or loops share a limit or a faulty part, and were not split by a run. */
  public boolean mayShareCause(ConfirmedOutage one, ConfirmedOutage other) {
    List<Experiment> own = one.members().stream().map(Effect::experiment).toList();
    return one.kind() != Kind.DIRECT
        && other.kind() != Kind.DIRECT
        && other.members().stream().map(Effect::experiment).noneMatch(own::contains)
        && !(Collections.disjoint(one.faulty(), other.faulty())
            && Collections.disjoint(
                limits(one.kind(), one.members()), limits(other.kind(), other.members())));
  }

  /** A cascade that starts a loop is told by a run that ends with its trigger. */
  Effect seenAs(Kind kind, Effect effect) {
    if (kind != Kind.SPREADS || effect.kind() != Kind.METASTABLE) {
      return effect;
    }
    Experiment trigger = effect.experiment();
    AuditedSystem system =
        effect.isReduced() ? runner.reduced(subject, trigger).subject() : subject;
    Observation usual = Objects.requireNonNull(runner.usual(system, runner.seed));
    int length = trigger.seconds() == 0 ? Timetable.FAULT : trigger.seconds();
    return runner.observed(List.of(system), trigger, runner.seed, length).stream()
        .map(
            seen ->
                Effect.of(
                    trigger,
                    seen,
                    usual,
                    UnchangedRelease.NONE,
                    subject,
                    runner.times,
                    length,
                    effect.isReduced()))
        .filter(early -> early.kind() == kind)
        .findFirst()
        .orElse(effect);
  }

  /**
   * Groups lasting outages by the flows that stay down, the narrowest first. A trigger that starts
   * several known loops at once, as a burst may, joins none of them.
   */
  private Map<Mechanism, List<Effect>> loops(List<Effect> byWeight) {
    Map<Mechanism, List<Effect>> groups = new LinkedHashMap<>();
    for (Effect effect :
        byWeight.stream()
            .sorted(Comparator.comparing(one -> victims(one, Kind.METASTABLE).size()))
            .toList()) {
      Mechanism own = mechanism(effect);
      List<Flow> victims = victims(effect, Kind.METASTABLE);
      List<Map.Entry<Mechanism, List<Effect>>> met =
          groups.entrySet().stream()
              .filter(
                  group ->
                      !Collections.disjoint(
                          victims, victims(group.getValue().get(0), Kind.METASTABLE)))
              .toList();
      boolean isCovered =
          met.stream()
              .flatMap(group -> victims(group.getValue().get(0), Kind.METASTABLE).stream())
              .toList()
              .containsAll(victims);
      if (met.size() == 1
          && (isCovered || (own.part() != null && own.part().equals(met.get(0).getKey().part())))) {
        met.get(0).getValue().add(effect);
      } else if (met.isEmpty() || !isCovered) {
        groups.computeIfAbsent(own, any -> new ArrayList<>()).add(effect);
      }
    }
    groups.values().forEach(members -> members.sort(Comparator.comparing(byWeight::indexOf)));
    return groups;
  }

  private static List<Flow> victims(Effect effect, Kind kind) {
    return effect.harmsAs(kind).stream().map(Harm::flow).toList();
  }

  /** The harm of an effect, less if its trigger is rare. */
  private double weight(Effect effect) {
    Experiment experiment = effect.experiment();
    double lost = effect.lostSeconds() + 1e-3 * effect.violated().size();
    if (effect.kind() != Kind.DIRECT) {
      return experiment.family() == Experiment.Family.PAIR ? RARE * lost : lost;
    }
    // Harm beyond the fault's own length comes from restarts, which all parts have alike.
    double capped =
        Math.min(
            lost,
            Timetable.FAULT
                    * effect.harms().stream()
                        .mapToDouble(harm -> harm.worstShare() * share(harm.flow()))
                        .sum()
                + 1e-3);
    capped *=
        effect.harms().stream().anyMatch(Harm::isFailure)
                || experiment.family() != Experiment.Family.WHOLE
            ? 1
            : RARE;
    Part part =
        experiment.parts().isEmpty() ? null : subject.outline.part(experiment.parts().get(0));
    return switch (experiment.family()) {
      case WHOLE ->
          part != null && part.replicas() > 1 && killed(effect) == null ? RARE * capped : capped;
      case SLOW_START, LATE_PROBE -> RARE * capped;
      case LOST_ZONE, LOST_NODE, BURST, PAIR -> capped / 2;
      default -> capped;
    };
  }

  private double share(Flow flow) {
    Observation usual = Objects.requireNonNull(runner.usual(subject, runner.seed));
    return (double) Objects.requireNonNull(usual.of(flow)).total()
        / usual.flows().stream().mapToInt(Observation.Counts::total).sum();
  }

  public Mechanism mechanism(Effect effect) {
    return mechanism(effect, Objects.requireNonNull(effect.kind()));
  }

  Mechanism mechanism(Effect effect, Kind kind) {
    Experiment experiment = effect.experiment();
    return switch (kind) {
      case METASTABLE ->
          new Mechanism(kind, deepest(saturated(effect, kind)), victims(effect, kind).toString());
      case SPREADS -> new Mechanism(kind, meetingPoint(effect), "");
      case DIRECT ->
          killed(effect) != null
              ? new Mechanism(kind, killed(effect), Experiment.Family.LATE_PROBE.name())
              : experiment.family() == Experiment.Family.PAIR
                  ? new Mechanism(
                      kind,
                      bottleneck(effect),
                      bottleneck(effect) == null ? experiment.words() : "PAIR")
                  : new Mechanism(
                      kind,
                      experiment.parts().isEmpty() ? null : experiment.parts().get(0),
                      experiment.family().name());
    };
  }

  private @Nullable String killed(Effect effect) {
    String label = effect.killedCaller();
    Part part = label == null ? null : subject.outline.part(label);
    return part == null ? null : part.name();
  }

  /** Whether it only shows that a needed part is needed, or that there is one replica of it. */
  private boolean isPlain(Kind kind, Effect effect) {
    if (kind != Kind.DIRECT || killed(effect) != null) {
      return false;
    }
    return switch (effect.experiment().family()) {
      case WHOLE -> true;
      case LOST_ZONE, LOST_NODE, DRAIN ->
          usedByVictims(effect, kind).stream()
              .map(subject.outline::part)
              .anyMatch(
                  part ->
                      part != null
                          && part.replicas() == 1
                          && (part.isPod() || part.outer().get(Key.ZONES).isGiven()));
      default -> false;
    };
  }

  private @Nullable String bottleneck(Effect effect) {
    Resource resource = effect.observation().resource();
    Part part = resource == null ? null : subject.outline.part(resource.entry());
    return part == null ? null : part.name();
  }

  /**
   * The deepest part that bystanders use and that was saturated, during the fault or else by its
   * backlog; else one that calls the fault.
   */
  private @Nullable String meetingPoint(Effect effect) {
    List<String> during = saturated(effect, Kind.SPREADS);
    List<String> saturated =
        !during.isEmpty()
            ? during
            : onVictimsPaths(
                effect.observation().flooded().stream().map(Answer.Saturation::entry),
                effect,
                Kind.SPREADS);
    return deepest(
        !saturated.isEmpty()
            ? saturated
            : usedByVictims(effect, Kind.SPREADS).stream()
                .filter(
                    part ->
                        !Collections.disjoint(
                            subject.outline.calledBy(part), effect.experiment().parts()))
                .toList());
  }

  /** A trigger may also start another outage, whose bottleneck the run names. */
  private @Nullable Resource resourceOfVictims(Effect effect, Kind kind) {
    String part = bottleneck(effect);
    return part == null || usedByVictims(effect, kind).contains(part)
        ? effect.observation().resource()
        : null;
  }

  /** A chain explains the victims if the first thing that ran out in it is on their paths. */
  private List<ChainLink> chainOfVictims(Effect effect, Kind kind) {
    List<ChainLink> chain = effect.observation().chain();
    boolean fits =
        chain.stream()
            .filter(link -> link.kind() == ChainLink.Kind.LIMIT)
            .findFirst()
            .map(link -> subject.outline.part(link.node()))
            .map(part -> kind == Kind.DIRECT || usedByVictims(effect, kind).contains(part.name()))
            .orElse(true);
    return fits ? chain : List.of();
  }

  private Set<String> usedByVictims(Effect effect, Kind kind) {
    Set<String> used = new TreeSet<>();
    victims(effect, kind).forEach(flow -> used.addAll(subject.outline.usedBy(flow)));
    return used;
  }

  /** The parts on the victims' paths that ran out of something. */
  private List<String> saturated(Effect effect, Kind kind) {
    return onVictimsPaths(
        Stream.concat(
            effect.observation().saturated().stream().map(Answer.Saturation::entry),
            Stream.ofNullable(bottleneck(effect))),
        effect,
        kind);
  }

  private List<String> onVictimsPaths(Stream<String> entries, Effect effect, Kind kind) {
    return entries
        .map(subject.outline::part)
        .filter(Objects::nonNull)
        .map(Part::name)
        .filter(usedByVictims(effect, kind)::contains)
        .toList();
  }

  private @Nullable String deepest(List<String> parts) {
    return parts.stream()
        .min(
            Comparator.comparing((String part) -> subject.outline.calledBy(part).size())
                .thenComparing(part -> part))
        .orElse(null);
  }

  /** Finds a group's smallest trigger that does the same with further seeds; null if none does. */
  @Nullable ConfirmedOutage confirm(Mechanism mechanism, List<Effect> members) {
    Kind kind = mechanism.kind();
    List<Effect> telling =
        members.stream()
            .filter(member -> member.worstShareAs(kind) >= members.get(0).worstShareAs(kind) / 2)
            .sorted(Comparator.comparing(member -> mildness(member, kind)))
            .limit(2)
            .toList();
    List<Long> seeds =
        LongStream.rangeClosed(
                runner.seed,
                runner.seed
                    + (kind == Kind.METASTABLE ? LOOP_SEEDS : ExperimentRunner.FURTHER_SEEDS))
            .boxed()
            .toList();
    // The mildest triggers may be too near their edge; the strongest is not.
    Set<Effect> tried = new LinkedHashSet<>(telling);
    members.stream().limit(2).forEach(tried::add);
    if (kind == Kind.METASTABLE) { // one that harms all paths may start another loop with each seed
      tried.add(Collections.min(members, Comparator.comparing(one -> one.harms().size())));
    }
    boolean isInDoubt = false;
    for (Effect member : tried) {
      List<Effect> ladder = shrunk(member, kind);
      Collections.reverse(ladder);
      for (Effect effect : ladder) {
        if (repeatsWith(seeds, effect, kind)) {
          ConfirmedOutage outage = outage(kind, part(mechanism), members, effect, seeds);
          return isInDoubt ? recounted(outage) : outage;
        }
      }
      isInDoubt = kind == Kind.METASTABLE;
    }
    // Chance breaks a loop more easily where it has fewer requests, so the true system decides.
    boolean needsFullSize = kind == Kind.METASTABLE && members.get(0).isReduced();
    boolean isTooLarge = needsFullSize && !FullSize.affords(seeds.size(), runner.events(subject));
    if (needsFullSize && !isTooLarge) {
      ExperimentRunner.Trial trial =
          new ExperimentRunner.Trial(subject, members.get(0).experiment(), runner.seed)
              .atFullSize();
      Effect real = runner.effects(List.of(trial)).get(trial);
      if (real != null && real.kind() == kind && repeatsWith(seeds, real, kind)) {
        return outage(kind, part(mechanism), members, real, seeds);
      }
    }
    unconfirmed.add(
        "%s (%s): %s"
            .formatted(
                members.get(0).experiment().words(),
                kind.label(),
                runner.isSpent()
                    ? runner.whySpent() + " before further seeds"
                    : "not with every further seed"
                        + (isTooLarge ? " of a smaller system; --full-size looks closer" : "")));
    return null;
  }

  /**
   * Counts how often a loop repeats with seeds that had no part in choosing its trigger. Among
   * several triggers, one may pass the same few seeds by luck.
   */
  private ConfirmedOutage recounted(ConfirmedOutage loop) {
    long next = Collections.max(loop.seeds()) + 1;
    Map<Long, Boolean> results = new LinkedHashMap<>();
    // One by one, so that the end of the budget does not favor the short runs that recover.
    runner.within(
        RECOUNTING,
        () ->
            LongStream.range(next, next + RECOUNT_SEEDS)
                .forEach(
                    seed ->
                        results.putAll(
                            repeatsBySeed(List.of(seed), loop.smallest(), loop.kind()))));
    List<Long> showing =
        Stream.concat(
                loop.seeds().stream(),
                results.entrySet().stream().filter(Map.Entry::getValue).map(Map.Entry::getKey))
            .toList();
    return outage(loop.kind(), loop.part(), loop.members(), loop.smallest(), showing)
        .withRecoveries(Collections.frequency(results.values(), false));
  }

  private boolean repeatsWith(List<Long> seeds, Effect effect, Kind kind) {
    return Collections.frequency(repeatsBySeed(seeds, effect, kind).values(), true) == seeds.size();
  }

  /** Whether each seed repeats an effect; it lacks those that the budget did not reach. */
  private Map<Long, Boolean> repeatsBySeed(List<Long> seeds, Effect effect, Kind kind) {
    Map<Long, Boolean> results = new LinkedHashMap<>();
    runner
        .effects(
            seeds.stream()
                .map(
                    seed ->
                        new ExperimentRunner.Trial(
                            subject, effect.experiment(), seed, !effect.isReduced()))
                .toList())
        .forEach((trial, again) -> results.put(trial.seed(), repeats(effect, again, kind)));
    return results;
  }

  public @Nullable Part part(Mechanism mechanism) {
    return mechanism.part() == null ? null : subject.outline.part(mechanism.part());
  }

  public ConfirmedOutage outage(
      Kind kind, @Nullable Part part, List<Effect> members, Effect shown, List<Long> seeds) {
    Effect smallest = seenAs(kind, shown);
    return new ConfirmedOutage(
        kind,
        part,
        members,
        smallest,
        seeds,
        resourceOfVictims(smallest, kind),
        chainOfVictims(smallest, kind),
        isPlain(kind, smallest),
        0);
  }

  /** A group as its finding would be, if it were confirmed. */
  ConfirmedOutage suspect(Map.Entry<Mechanism, List<Effect>> group) {
    List<Effect> members = group.getValue();
    return outage(group.getKey().kind(), part(group.getKey()), members, members.get(0), List.of());
  }

  /** The groups in the order that their findings will have, if all are confirmed. */
  List<Map.Entry<Mechanism, List<Effect>>> likelyOrder(
      List<Map.Entry<Mechanism, List<Effect>>> groups) {
    return Ranking.of(
        groups, group -> new Ranking.Traits(suspect(group), false, false), subject.outline);
  }

  static boolean repeats(Effect first, Effect again, Kind kind) {
    return again.shows(kind)
        && (kind != Kind.METASTABLE
            || !Collections.disjoint(victims(first, kind), victims(again, kind)))
        && (kind != Kind.DIRECT || first.killedCaller() == null || again.killedCaller() != null);
  }

  /**
   * Orders triggers by how little they take: one before two, a replica before all, slow before
   * down.
   */
  private static int mildness(Effect effect, Kind kind) {
    Experiment experiment = effect.experiment();
    List<String> actions =
        kind == Kind.DIRECT
            ? List.of("crash", "kill", "error", "cpu")
            : List.of(
                "restart",
                "rollout",
                "delay",
                "slow",
                Trigger.CHANGE_RATE,
                "cpu",
                "pause",
                "kill",
                "crash");
    int place = actions.indexOf(experiment.triggers().get(0).sort());
    // Whether the other replicas bear a loop is a matter of chance, so such a trigger repeats
    // badly.
    boolean isChancy =
        kind == Kind.METASTABLE
            && experiment.triggers().stream()
                .anyMatch(one -> one.replicas() != null && !one.isSole());
    return (isChancy ? 50 : 0)
        + (experiment.family() == Experiment.Family.PAIR ? 100 : 0)
        + (experiment.family() == Experiment.Family.WHOLE || experiment.parts().isEmpty() ? 10 : 0)
        + (place < 0 ? 9 : place);
  }

  /**
   * The effect, followed by those of smaller triggers. Near its edge a trigger works only with some
   * seeds, so each has twice the strength and the duration of the least that was seen to work.
   */
  private List<Effect> shrunk(Effect original, Kind kind) {
    List<Effect> ladder = new ArrayList<>(List.of(original));
    Experiment current = original.experiment();
    if (kind == Kind.DIRECT) {
      if (original.killedCaller() != null
          || current.family() == Experiment.Family.LATE_PROBE
          || current.family() == Experiment.Family.FULL_POOLS) {
        return ladder; // probes and pods need their time
      }
      kept(current.lasting(DIRECT_SECONDS), original, kind)
          .filter(
              effect ->
                  effect.experiment().family() == Experiment.Family.WHOLE
                      || effect.experiment().parts().isEmpty())
          .filter(effect -> effect.worstShareAs(kind) > 0.5)
          .ifPresent(ladder::add);
      return ladder;
    }
    Experiment half = current.milder();
    for (int i = 0; i < MAX_HALVINGS && half != null; i++) {
      Experiment quarter = half.milder();
      if (quarter == null || kept(quarter, original, kind).isEmpty()) {
        break;
      }
      current = half;
      half = quarter;
    }
    kept(current, original, kind).ifPresent(ladder::add);
    for (int seconds : List.of(5, 10)) {
      if (kept(current.lasting(seconds), original, kind).isPresent()) {
        kept(current.lasting(2 * seconds), original, kind).ifPresent(ladder::add);
        break;
      }
    }
    return ladder;
  }

  /**
   * The effect of a smaller trigger, if it is of the same kind, has half of the worst share, and
   * starts no other loop.
   */
  private Optional<Effect> kept(Experiment smaller, Effect original, Kind kind) {
    return Optional.ofNullable(runner.effect(subject, smaller, runner.seed))
        .map(effect -> seenAs(kind, effect))
        .filter(
            effect ->
                effect.kind() == kind
                    && effect.worstShareAs(kind) >= original.worstShareAs(kind) / 2)
        .filter(
            effect ->
                kind != Kind.METASTABLE
                    || victims(original, kind).containsAll(victims(effect, kind)));
  }
}
