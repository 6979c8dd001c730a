package dev.cascade.study.audit.finding;

import dev.cascade.study.audit.execution.Effect;
import dev.cascade.study.audit.execution.ExperimentRunner;
import dev.cascade.study.audit.execution.Harm;
import dev.cascade.study.audit.experiment.AuditedSystem;
import dev.cascade.study.audit.experiment.Experiment;
import dev.cascade.study.audit.experiment.Kind;
import dev.cascade.study.audit.system.Outline;
import dev.cascade.study.audit.system.Part;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;

/**
 * Finds the assumptions without which a mechanism is gone. It tries the alternatives of a whole
 * topic at once, and halves the set only if that ends the mechanism.
 */
public final class GuessCheck {
  /** With no more than this share of a rollout's losses left, their number was the assumption's. */
  private static final double FEW_LEFT = 0.25;

  /** Alternatives that end it; a set of several may be needed together. */
  public final List<Guess.Choice> decisive = new ArrayList<>();

  /** Alternatives with which a run still showed it. */
  final Set<Guess.Choice> withstood = new LinkedHashSet<>();

  /** The guesses that it may rest on, and that the budget has not reached. */
  public final List<Guess> untested;

  /** The number of guesses that it may rest on. */
  final int relevant;

  private final ConfirmedOutage outage;
  private final Variants variants;
  private final ExperimentRunner runner;

  public GuessCheck(ConfirmedOutage outage, Variants variants, ExperimentRunner runner) {
    this.outage = outage;
    this.variants = variants;
    this.runner = runner;
    this.untested = new ArrayList<>(variants.guesses.stream().filter(this::mayMatter).toList());
    this.relevant = untested.size();
  }

  private boolean mayMatter(Guess guess) {
    Outline outline = variants.original.outline;
    Part part = outage.part();
    boolean isOwn = part != null && part.name().equals(guess.owner());
    if (outage.family() == Experiment.Family.FULL_POOLS) { // its load is sized by the guessed rate
      return guess.topic() == GuessTopic.POOL
          ? isOwn || Objects.equals(guess.callee(), part)
          : (guess.topic() == GuessTopic.SLOTS || guess.topic() == GuessTopic.REPLICAS)
              && part != null
              && outline.calledBy(guess.owner()).contains(part.name());
    }
    Set<String> used = new TreeSet<>();
    outage
        .victims()
        .forEach(
            flow -> {
              used.add(flow.load());
              used.addAll(outline.usedBy(flow));
            });
    List<String> hit = telling().experiment().parts();
    Part callee = guess.callee();
    boolean leadsThere =
        callee != null
            && used.contains(guess.owner())
            && ((hit.isEmpty() && (callee.isPod() || outage.family() != Experiment.Family.DRAIN))
                || hit.contains(callee.name())
                || !Collections.disjoint(outline.calledBy(callee.name()), hit));
    // Amounts can decide only where something ran out.
    Set<String> crowded = outage.isPlain() ? new TreeSet<>() : outage.crowded(outline);
    return switch (guess.topic()) {
      case CALL, NEED, TIMEOUT, CRASH -> leadsThere;
      case SHARE -> leadsThere && !Knowledge.isNeedStated(outage, outline);
      // A deeper probe ends no outage; the search of alternatives tries it.
      case PROBE -> leadsThere && guess.furthest(true).isPresent();
      case REPLICAS -> isOwn || crowded.contains(guess.owner());
      case RETRY ->
          used.contains(guess.owner())
              && outage.kind() == Kind.DIRECT
              && outage.family() != Experiment.Family.WHOLE;
      case START -> isOwn && !outage.isPlain() && outage.family() != Experiment.Family.SLOW_START;
      case RATE -> !crowded.isEmpty() && used.contains(guess.owner());
      case POOL -> crowded.contains(guess.owner()) && (callee == null || leadsThere);
      case SLOTS, QUEUE, WORK, CORES -> crowded.contains(guess.owner());
    };
  }

  /** Varies the guesses, as far as the budget reaches. */
  public void test() {
    List<Guess.Choice> kinder = new ArrayList<>();
    for (GuessTopic topic : GuessTopic.values()) {
      List<Guess> guesses = untested.stream().filter(guess -> guess.topic() == topic).toList();
      List<Guess.Choice> some =
          guesses.stream().flatMap(guess -> guess.furthest(true).stream()).toList();
      List<Guess.Choice> others =
          guesses.stream().flatMap(guess -> guess.furthest(false).stream()).toList();
      // Fewer slots or a smaller pool can be a bulkhead, and more patience can outlast a fault.
      if (!tryToEnd(some)
          && (topic == GuessTopic.POOL
              || (!outage.isPlain()
                  && (topic == GuessTopic.TIMEOUT || topic == GuessTopic.QUEUE)))) {
        tryToEnd(others);
      }
      if (runner.isSpent()) {
        return;
      }
      untested.removeAll(guesses);
      kinder.addAll(topic.isAmount() ? List.of() : some);
    }
    if (decisive.isEmpty()) { // as a fallback that helps only behind a timeout
      if (!tryToEnd(kinder) && runner.isSpent()) {
        kinder.forEach(choice -> untested.add(choice.guess()));
      }
    }
  }

  private boolean tryToEnd(List<Guess.Choice> choices) {
    if (choices.isEmpty() || !ends(choices)) {
      return false;
    }
    List<Guess.Choice> fewest = Variants.fewest(choices, this::ends);
    if (fewest.size() > 1 && runner.isSpent()) { // no run has shown which of them decide
      return false;
    }
    decisive.addAll(fewest);
    fewest.forEach(choice -> untested.remove(choice.guess()));
    return true;
  }

  /**
   * The trigger that the finding tells; a cascade's at full strength, as the smallest fits the
   * guesses.
   */
  private Effect telling() {
    return outage.members().stream()
        // More capacity absorbs a costlier release, and leaves the cascade of a slow part.
        .sorted(Comparator.comparing(one -> one.experiment().family() == Experiment.Family.RELEASE))
        .filter(
            one ->
                outage.kind() == Kind.SPREADS
                    && one.experiment().parts().equals(outage.smallest().experiment().parts()))
        .findFirst()
        .orElse(outage.smallest());
  }

  private boolean ends(List<Guess.Choice> choices) {
    AuditedSystem variant = variants.with(choices).orElse(null);
    if (variant == null) {
      return false;
    }
    Effect telling = telling();
    ExperimentRunner.Trial trial =
        new ExperimentRunner.Trial(variant, telling.experiment(), runner.seed);
    Effect effect = runner.glance(trial);
    if (effect == null) {
      return false;
    }
    if (!effect.isValid()) { // without the call, the fault meets no request
      return !effect.observation().endedEarly()
          && choices.stream()
              .map(choice -> choice.guess().topic())
              .allMatch(
                  topic ->
                      topic == GuessTopic.CALL
                          || topic == GuessTopic.SHARE
                          || topic == GuessTopic.PROBE);
    }
    boolean isGone = isGone(effect, telling);
    if (!isGone) {
      withstood.addAll(choices);
    }
    return isGone;
  }

  private boolean isGone(Effect effect, Effect telling) {
    if (outage.countsLosses() && effect.failures() <= FEW_LEFT * telling.failures()) {
      return true;
    }
    if (outage.isPlain() && telling.harms().stream().anyMatch(Harm::isFailure)) {
      return effect.harms().stream().noneMatch(Harm::isFailure);
    }
    return outage.kind() == Kind.METASTABLE ? !effect.isUnsettled() : !outage.remainsIn(effect);
  }

  /** Whether it only says that a guessed demand exceeds a guessed capacity. */
  public boolean comparesGuesses() {
    List<Guess> guesses =
        decisive.stream()
            .map(Guess.Choice::guess)
            .filter(guess -> guess.value().declared())
            .toList();
    return decisive.stream()
            .map(choice -> choice.guess().topic())
            .allMatch(
                topic ->
                    topic.isAmount()
                        || topic == GuessTopic.NEED
                        || topic == GuessTopic.CALL
                        || topic == GuessTopic.SHARE)
        && guesses.stream().anyMatch(guess -> guess.topic().isDemand())
        && guesses.stream().map(Guess::topic).filter(GuessTopic::isAmount).distinct().count() > 1;
  }
}
