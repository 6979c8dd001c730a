package dev.cascade.study.rescue;

import dev.cascade.random.DurationText;
import dev.cascade.run.batch.Evaluation;
import dev.cascade.run.batch.Runner;
import dev.cascade.run.batch.Variant;
import dev.cascade.scenario.Remedy;
import dev.cascade.study.rescue.RecoveryCheck.End;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.BiFunction;
import org.jspecify.annotations.Nullable;

/**
 * The moments at which each mitigation still ends an outage.
 *
 * @param tried the mitigations that a running system can take, then the controls: each restart that
 *     they need by itself, and no remedy
 * @param notApplicable the other mitigations, each with its obstacles
 * @param lockingOut the names of the remedies with which a run only seemed to recover, as they keep
 *     users out
 * @param lostMessages the most messages that a recovered run lost after a remedy, by the names of
 *     the remedies that lost any
 */
public record Rescue(
    List<Tried> tried,
    List<Remedy> notApplicable,
    List<String> lockingOut,
    Map<String, Long> lostMessages) {
  public Rescue {
    tried = List.copyOf(tried);
    notApplicable = List.copyOf(notApplicable);
    lockingOut = List.copyOf(lockingOut);
    lostMessages = Collections.unmodifiableMap(new TreeMap<>(lostMessages));
  }

  /**
   * A remedy that was applied at several moments.
   *
   * @param remedy the remedy
   * @param isMitigation false for a control
   * @param moments how many runs recovered at each moment
   */
  public record Tried(Remedy remedy, boolean isMitigation, Moments moments) {}

  /** A run to try, and the one without a remedy that shows the demand; null if that is the same. */
  private record Attempt(Tried tried, Duration at, Variant variant, @Nullable Variant without) {}

  /** Tries moments until each edge is known, or the runner is stopped. */
  public static Rescue of(Runner runner, RescuePlan plan, List<Long> seeds) {
    List<Remedy> all = plan.remedies();
    List<Tried> tried =
        withControls(all.stream().filter(remedy -> remedy.obstacles().isEmpty()).toList()).stream()
            .map(one -> new Tried(one, all.contains(one), new Moments(plan.from(), plan.until())))
            .toList();
    Set<String> lockingOut = new LinkedHashSet<>();
    Map<String, Long> lostMessages = new TreeMap<>();
    boolean goesOn = true;
    while (goesOn) {
      goesOn = round(runner, plan, tried, seeds, lockingOut, lostMessages);
    }
    lostMessages.values().removeIf(lost -> lost == 0);
    return new Rescue(
        tried,
        all.stream().filter(one -> !one.obstacles().isEmpty()).toList(),
        List.copyOf(lockingOut),
        lostMessages);
  }

  private static List<Remedy> withControls(List<Remedy> remedies) {
    Map<List<String>, Remedy> restarts = new LinkedHashMap<>();
    for (Remedy remedy : remedies) {
      if (!remedy.restarted().isEmpty()) {
        restarts.putIfAbsent(remedy.restarted(), remedy.restartOnly());
      }
    }
    List<Remedy> all = new ArrayList<>(remedies);
    all.addAll(restarts.values());
    all.add(Remedy.nothing());
    return all;
  }

  /** Tries the next moments of each remedy; returns whether there were any, and all have ended. */
  private static boolean round(
      Runner runner,
      RescuePlan plan,
      List<Tried> tried,
      List<Long> seeds,
      Set<String> lockingOut,
      Map<String, Long> lostMessages) {
    RecoveryCheck recovery = plan.recovery();
    Map<String, Variant> variants = new LinkedHashMap<>();
    Map<Variant, Duration> moments = new LinkedHashMap<>();
    BiFunction<Remedy, Duration, Variant> planned =
        (remedy, at) -> {
          Variant variant =
              variants.computeIfAbsent(
                  remedy.name() + " at " + DurationText.format(at),
                  name -> Variant.of(name, recovery.watching(plan.applied(remedy, at), at)));
          moments.put(variant, at);
          return variant;
        };
    List<Attempt> attempts = new ArrayList<>();
    for (Tried one : tried) {
      for (Duration at : one.moments().next()) {
        Variant variant = planned.apply(one.remedy(), at);
        Variant without =
            plan.mayChangeDemand(one.remedy()) ? planned.apply(Remedy.nothing(), at) : null;
        attempts.add(new Attempt(one, at, variant, without));
      }
    }

    Evaluation<End> ending =
        Evaluation.of(
            End.class,
            (variant, result) ->
                recovery.endOf(result, Objects.requireNonNull(moments.get(variant))));
    List<Variant> all = List.copyOf(variants.values());
    List<List<Map.Entry<Long, End>>> results =
        runner.run(all, seeds, ending, run -> Map.entry(run.seed(), run.value()));
    boolean isWhole = !attempts.isEmpty();
    for (Attempt attempt : attempts) {
      Map<Long, End> references = new TreeMap<>();
      Variant without = attempt.without();
      results
          .get(all.indexOf(without == null ? attempt.variant() : without))
          .forEach(run -> references.put(run.getKey(), run.getValue()));
      int runs = 0;
      int recovered = 0;
      for (Map.Entry<Long, End> run : results.get(all.indexOf(attempt.variant()))) {
        End reference = references.get(run.getKey());
        if (reference != null) {
          runs++;
          if (run.getValue().locksOut(reference)) {
            lockingOut.add(attempt.tried().remedy().name());
          } else if (run.getValue().healthy()) {
            recovered++;
            lostMessages.merge(
                attempt.tried().remedy().name(), run.getValue().lostMessages(), Math::max);
          }
        }
      }
      attempt.tried().moments().add(attempt.at(), recovered, runs);
      isWhole &= runs == seeds.size();
    }
    return isWhole;
  }
}
