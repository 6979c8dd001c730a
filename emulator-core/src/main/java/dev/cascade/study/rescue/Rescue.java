package dev.cascade.study.rescue;

import dev.cascade.random.DurationText;
import dev.cascade.run.Emulation;
import dev.cascade.run.batch.Evaluation;
import dev.cascade.run.batch.Finished;
import dev.cascade.run.batch.Runner;
import dev.cascade.run.batch.Variant;
import dev.cascade.scenario.Remedy;
import dev.cascade.scenario.Scenario;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/**
 * The moments at which each mitigation still ends an outage.
 *
 * @param tried the mitigations that a running system can take, then the controls: each restart that
 *     they need by itself, and no remedy
 * @param notApplicable the other mitigations, each with its obstacles
 */
public record Rescue(List<Tried> tried, List<Remedy> notApplicable) {
  public Rescue {
    tried = List.copyOf(tried);
    notApplicable = List.copyOf(notApplicable);
  }

  /**
   * A remedy that was applied at several moments.
   *
   * @param remedy the remedy
   * @param isMitigation false for a control
   * @param moments how many runs recovered at each moment
   */
  public record Tried(Remedy remedy, boolean isMitigation, Moments moments) {}

  private record Attempt(Tried tried, Duration at) {}

  /** Tries moments until each edge is known, or the runner is stopped. */
  public static Rescue of(Runner runner, RescuePlan plan, List<Long> seeds) {
    List<Remedy> all = plan.remedies();
    List<Tried> tried =
        withControls(all.stream().filter(remedy -> remedy.obstacles().isEmpty()).toList()).stream()
            .map(one -> new Tried(one, all.contains(one), new Moments(plan.from(), plan.until())))
            .toList();
    boolean goesOn = true;
    while (goesOn) {
      goesOn = round(runner, plan, tried, seeds);
    }
    return new Rescue(tried, all.stream().filter(one -> !one.obstacles().isEmpty()).toList());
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
      Runner runner, RescuePlan plan, List<Tried> tried, List<Long> seeds) {
    Map<Variant, Attempt> attempts = new LinkedHashMap<>();
    for (Tried one : tried) {
      for (Duration at : one.moments().next()) {
        Scenario scenario = plan.applied(one.remedy(), at);
        String name = one.remedy().name() + " at " + DurationText.format(at);
        attempts.put(Variant.of(name, Emulation.of(scenario)), new Attempt(one, at));
      }
    }
    RecoveryCheck recovery = plan.recovery();
    Evaluation<Boolean> recovers =
        Evaluation.of(
            Boolean.class,
            (variant, result) ->
                recovery.isSeenIn(result, Objects.requireNonNull(attempts.get(variant)).at()));
    Iterator<List<Boolean>> results =
        runner.run(List.copyOf(attempts.keySet()), seeds, recovers, Finished::value).iterator();
    boolean isWhole = !attempts.isEmpty();
    for (Attempt attempt : attempts.values()) {
      List<Boolean> runs = results.next();
      attempt.tried().moments().add(attempt.at(), Collections.frequency(runs, true), runs.size());
      isWhole &= runs.size() == seeds.size();
    }
    return isWhole;
  }
}
