package dev.cascade.study.audit;

import dev.cascade.study.audit.Disturbance.Family;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.function.Function;
import java.util.stream.IntStream;

/** Puts first what only a run can show, and last what everybody knows. */
final class Ranking {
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
  record Traits(Spot spot, boolean isQuestion, boolean isAlternative) {}

  private Ranking() {}

  /** Orders findings that are given with the most harmful first. */
  static <T> List<T> of(List<T> findings, Function<T, Traits> traits, Outline outline) {
    boolean isLoadGuessed = outline.isLoadGuessed();
    List<Traits> all = findings.stream().map(traits).toList();
    Comparator<Traits> byTier = Comparator.comparingInt(one -> tier(one, outline));
    List<Integer> order = new ArrayList<>(IntStream.range(0, all.size()).boxed().toList());
    order.sort(
        Comparator.comparing(
            all::get,
            byTier
                .thenComparing(
                    one ->
                        one.isQuestion()
                            && (one.spot().kind() != Kind.DIRECT || one.spot().isPlain()))
                .thenComparingInt(
                    one -> isLoadGuessed ? OF_SETTINGS.indexOf(one.spot().family()) : 0)));
    // The same weakness at a further part tells less than another weakness.
    int[] earlier = new int[all.size()];
    int[] ofFamily = new int[OF_SETTINGS.size()];
    for (int index : order) {
      Spot spot = all.get(index).spot();
      if (spot.kind() == Kind.DIRECT && OF_SETTINGS.contains(spot.family())) {
        earlier[index] = ofFamily[OF_SETTINGS.indexOf(spot.family())]++;
      }
    }
    order.sort(
        Comparator.<Integer, Traits>comparing(all::get, byTier)
            .thenComparingInt(index -> earlier[index]));
    return order.stream().map(findings::get).toList();
  }

  /** Whether requests fail with a part although its callers are known to have a fallback. */
  static boolean defeatsFallback(Spot spot, Outline outline) {
    Part part = spot.part();
    return spot.isPlain()
        && part != null
        && outline.isOptional(part)
        && !Knowledge.isNeedAssumed(part, outline)
        && spot.smallest().failures() > 0
        && spot.smallest().harms().stream().anyMatch(Harm::isFailure);
  }

  private static int tier(Traits traits, Outline outline) {
    Spot spot = traits.spot();
    if (traits.isAlternative()) {
      return 3;
    }
    if (spot.kind() != Kind.DIRECT) {
      return spot.kind() == Kind.METASTABLE ? 0 : 1;
    }
    if (defeatsFallback(spot, outline)) {
      return 2;
    }
    if (LintRules.of(spot, outline) != null) {
      return spot.isPlain() ? 6 : 5;
    }
    if (spot.isPlain()) {
      return 7;
    }
    boolean isExpected =
        spot.family() == Family.WHOLE
            || (outline.isLoadGuessed() && !OF_SETTINGS.contains(spot.family()));
    return isExpected ? 4 : 2;
  }
}
