package dev.cascade.study.audit.finding;

import dev.cascade.run.result.ChainLink;
import dev.cascade.run.result.Fact;
import dev.cascade.run.result.Resource;
import dev.cascade.scenario.graph.Key;
import dev.cascade.scenario.graph.Setting;
import dev.cascade.study.audit.execution.Effect;
import dev.cascade.study.audit.execution.Harm;
import dev.cascade.study.audit.execution.Observation;
import dev.cascade.study.audit.experiment.Experiment;
import dev.cascade.study.audit.experiment.Kind;
import dev.cascade.study.audit.system.CallSite;
import dev.cascade.study.audit.system.Flow;
import dev.cascade.study.audit.system.Outline;
import dev.cascade.study.audit.system.Part;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A confirmed mechanism.
 *
 * @param part the part at which it works; null for one of the whole system
 * @param members the experiments that expose it, the most harmful first
 * @param smallest the result of its smallest trigger
 * @param resource the one that ran out on its victims' paths; null if none was seen to
 * @param chain who held what under its smallest trigger; empty if the run tells of other victims
 * @param isPlain whether it only says that requests suffer with a part that they need
 * @param recoveries the number of other seeds with which its smallest trigger started no loop
 */
public record ConfirmedOutage(
    Kind kind,
    @Nullable Part part,
    List<Effect> members,
    Effect smallest,
    List<Long> seeds,
    @Nullable Resource resource,
    List<ChainLink> chain,
    boolean isPlain,
    int recoveries) {
  public Effect strongest() {
    return members.get(0);
  }

  /**
   * The causal graph under its smallest trigger. It is empty if its figures are those of a smaller
   * system, or if it may explain other requests than the victims.
   */
  public List<Fact> mechanism() {
    Observation seen = smallest.observation();
    boolean fits = !chain.isEmpty() || (seen.chain().isEmpty() && kind != Kind.SPREADS);
    return fits && isFullSize() ? seen.mechanism() : List.of();
  }

  /** The part at which a cascade reaches its victims; its own may only get the backlog. */
  String passage(Part own) {
    return chain.stream()
        .filter(link -> link.limit() != null && link.target() != null)
        .filter(any -> chain.stream().noneMatch(link -> link.node().equals(own.name())))
        .map(link -> CallSite.label(link.node()))
        .findFirst()
        .orElse(own.label());
  }

  public boolean isFullSize() {
    return !smallest.isReduced();
  }

  /** The same without the sizes of limits, which are not the true ones in a smaller system. */
  public ConfirmedOutage withoutAmounts() {
    return new ConfirmedOutage(
        kind, part, members, smallest, seeds, null, List.of(), isPlain, recoveries);
  }

  ConfirmedOutage withRecoveries(int count) {
    return new ConfirmedOutage(
        kind, part, members, smallest, seeds, resource, chain, isPlain, count);
  }

  /** A late probe shares its group with the faults of callees that make the same probe kill. */
  private boolean isLateProbe() {
    return kind == Kind.DIRECT && smallest.experiment().family() == Experiment.Family.LATE_PROBE;
  }

  public Experiment.Family family() {
    return isLateProbe() || killsCaller()
        ? Experiment.Family.LATE_PROBE
        : strongest().experiment().family();
  }

  /** Whether it is about the requests that an ordinary rollout or drain loses. */
  boolean countsLosses() {
    return kind == Kind.DIRECT
        && (family() == Experiment.Family.ROLLOUT || family() == Experiment.Family.DRAIN)
        && smallest.podEffects().stuck().isEmpty()
        && smallest.failures() > 0;
  }

  /** Whether faults of other parts make the probe of its part kill it. */
  public boolean killsCaller() {
    return kind == Kind.DIRECT && part != null && part.label().equals(smallest.killedCaller());
  }

  /** Whether a start is part of it, so that even a remedied system needs long to recover. */
  public static boolean includesStart(Kind kind, List<ChainLink> chain) {
    return kind == Kind.METASTABLE
        && chain.stream()
            .anyMatch(link -> String.valueOf(link.reason()).matches("start-?up|liveness"));
  }

  /** Whether an experiment on another system still shows it; one that lasts needs a long run. */
  public boolean remainsIn(Effect effect) {
    return countsOnlyKills(effect) ? effect.killedCaller() != null : effect.shows(kind);
  }

  /** Whether only a probe's kills belong to it; a callee's fault does harm with any probe. */
  public boolean countsOnlyKills(Effect effect) {
    return killsCaller()
        || (isLateProbe() && effect.experiment().family() == Experiment.Family.WHOLE);
  }

  /** The parts in which something ran out under its smallest trigger. */
  Set<String> crowded(Outline outline) {
    return Stream.of(
            chain.stream().filter(link -> link.kind() == ChainLink.Kind.LIMIT).map(ChainLink::node),
            Stream.ofNullable(resource).map(Resource::entry),
            Stream.ofNullable(kind == Kind.DIRECT ? null : part).map(Part::name))
        .flatMap(names -> names)
        .map(outline::part)
        .filter(Objects::nonNull)
        .map(Part::name)
        .collect(Collectors.toCollection(TreeSet::new));
  }

  /** A name of its mechanism and part, without ranks, figures or triggers. */
  public String id() {
    String mechanism =
        kind != Kind.DIRECT
            ? kind.word()
            : switch (family()) {
              case WHOLE -> "needed";
              case DRAIN -> part == null ? "drain" : "blocked-drain";
              case LATE_PROBE -> "liveness";
              default -> family().name().toLowerCase(Locale.ROOT).replace('_', '-');
            };
    return part == null ? mechanism : mechanism + "/" + part.label();
  }

  /** The path of the setting that it is most about; empty if it has no part. */
  public String setting() {
    if (part == null) {
      return "";
    }
    Setting own =
        switch (kind == Kind.DIRECT ? family() : Experiment.Family.PAIR) {
          case WHOLE, LOST_REPLICA -> part.outer().get(Key.REPLICAS);
          case DRAIN -> part.outer().get(Key.DISRUPTION_BUDGET);
          case LATE_PROBE, SLOW_START -> part.outer().get(Key.LIVENESS);
          case ROLLOUT -> part.outer().get(Key.PRE_STOP);
          case FULL_POOLS -> part.config().get(Key.MAX_CONNECTIONS);
          default -> part.outer();
        };
    return own.isGiven() ? own.path : part.outer().path;
  }

  /** Whether requests cannot do without its part; otherwise they only suffer if it is slow. */
  public boolean needsPart() {
    return members.stream()
        .anyMatch(
            member ->
                member.experiment().triggers().get(0).action().matches("crash|error")
                    && member.harms().stream().anyMatch(Harm::isFailure));
  }

  /** The parts that its triggers hit. */
  public Set<String> faulty() {
    return members.stream()
        .flatMap(member -> member.experiment().parts().stream())
        .collect(Collectors.toCollection(TreeSet::new));
  }

  /** The flows whose harm defines it. */
  public Set<Flow> victims() {
    return members.stream()
        .flatMap(member -> member.harmsAs(kind).stream())
        .map(Harm::flow)
        .collect(Collectors.toCollection(TreeSet::new));
  }
}
