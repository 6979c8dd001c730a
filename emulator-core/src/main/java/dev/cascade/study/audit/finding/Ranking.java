package dev.cascade.study.audit.finding;

import dev.cascade.study.audit.execution.Harm;
import dev.cascade.study.audit.experiment.Experiment.Family;
import dev.cascade.study.audit.experiment.Kind;
import dev.cascade.study.audit.system.Outline;
import dev.cascade.study.audit.system.Part;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.function.Function;
import java.util.stream.IntStream;

/** Puts first what only a run can show, and last what everybody knows. */
public final class Ranking {
  /**
   * The direct findings that a system's own settings cause, the gravest first. Where the load is a
   * guess, so is the amount of harm, and this order replaces it.
   */
  private static final List<Family> OF_SETTINGS =
      List.of(
          Family.BETWEEN_LIMITS,
          Family.FULL_POOLS,
          Family.RESTART,
          Family.EMPTY_CACHE,
          Family.DRAIN,
          Family.ROLLOUT,
          Family.LATE_PROBE,
          Family.SLOW_START);

  /**
   * What decides a finding's rank.
   *
   * @param isQuestion whether an alternative of an assumption ends it, or is untested
   * @param isAlternative whether only such an alternative has it
   */
  public record Traits(ConfirmedOutage outage, boolean isQuestion, boolean isAlternative) {}

  private Ranking() {}

  /** Orders findings that are given with the most harmful first. */
  public static <T> List<T> of(List<T> findings, Function<T, Traits> traits, Outline outline) {
    boolean isLoadGuessed = outline.isLoadGuessed();
    List<Traits> all = findings.stream().map(traits).toList();
    Comparator<Traits> byTier = Comparator.comparingInt(one -> tier(one, outline));
    List<Integer> order = new ArrayList<>(IntStream.range(0, all.size()).boxed().toList());
    order.sort(
        Comparator.comparing(
            all::get,
            byTier
                .thenComparing(
                    one -> one.isQuestion() && !ranksByFamily(one.outage(), isLoadGuessed))
                .thenComparingInt(
                    one -> isLoadGuessed ? OF_SETTINGS.indexOf(one.outage().family()) : 0)));
    // The same weakness at a further part tells less than another weakness.
    int[] earlier = new int[all.size()];
    int[] ofFamily = new int[OF_SETTINGS.size()];
    for (int index : order) {
      ConfirmedOutage outage = all.get(index).outage();
      if (outage.kind() == Kind.DIRECT && OF_SETTINGS.contains(outage.family())) {
        earlier[index] = ofFamily[OF_SETTINGS.indexOf(outage.family())]++;
      }
    }
    order.sort(
        Comparator.<Integer, Traits>comparing(all::get, byTier)
            .thenComparingInt(index -> earlier[index]));
    return order.stream().map(findings::get).toList();
  }

  /** Whether {@link #OF_SETTINGS} gives its place, however certain it is. */
  private static boolean ranksByFamily(ConfirmedOutage outage, boolean isLoadGuessed) {
    return isLoadGuessed && outage.kind() == Kind.DIRECT && !outage.isPlain();
  }

  /** Whether requests fail with a part although its callers are known to have a fallback. */
  public static boolean defeatsFallback(ConfirmedOutage outage, Outline outline) {
    Part part = outage.part();
    return outage.isPlain()
        && part != null
        && outline.isOptional(part)
        && !Knowledge.isNeedAssumed(part, outline)
        && outage.smallest().failures() > 0
        && outage.smallest().harms().stream().anyMatch(Harm::isFailure);
  }

  private static int tier(Traits traits, Outline outline) {
    ConfirmedOutage outage = traits.outage();
    if (traits.isAlternative()) {
      return 3;
    }
    if (outage.kind() != Kind.DIRECT) {
      return outage.kind() == Kind.METASTABLE ? 0 : 1;
    }
    if (defeatsFallback(outage, outline)) {
      return 2;
    }
    if (LintRules.of(outage, outline) != null) {
      return outage.isPlain() ? 6 : 5;
    }
    if (outage.isPlain()) {
      return 7;
    }
    boolean isExpected =
        outage.family() == Family.WHOLE
            || (outline.isLoadGuessed() && !OF_SETTINGS.contains(outage.family()));
    return isExpected ? 4 : 2;
  }
}
