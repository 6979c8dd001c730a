package dev.cascade.study.audit;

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
final class GuessCheck {
  /** With no more than this share of a rollout's losses left, their number was the assumption's. */
  private static final double FEW_LEFT = 0.25;

  /** Alternatives that end it; a set of several may be needed together. */
  final List<Guess.Choice> decisive = new ArrayList<>();

  /** Alternatives with which a run still showed it. */
  final Set<Guess.Choice> withstood = new LinkedHashSet<>();

  /** The guesses that it may rest on, and that the budget has not reached. */
  final List<Guess> untested;

  /** The number of guesses that it may rest on. */
  final int relevant;

  private final Spot spot;
  private final Variants variants;
  private final Lab lab;

  GuessCheck(Spot spot, Variants variants, Lab lab) {
    this.spot = spot;
    this.variants = variants;
    this.lab = lab;
    this.untested = new ArrayList<>(variants.guesses.stream().filter(this::mayMatter).toList());
    this.relevant = untested.size();
  }

  private boolean mayMatter(Guess guess) {
    Outline outline = variants.original.outline;
    Part part = spot.part();
    boolean isOwn = part != null && part.name().equals(guess.owner());
    if (spot.family() == Disturbance.Family.FULL_POOLS) { // its load is sized by the guessed rate
      return guess.topic() == Topic.POOL
          ? isOwn || Objects.equals(guess.callee(), part)
          : (guess.topic() == Topic.SLOTS || guess.topic() == Topic.REPLICAS)
              && part != null
              && outline.calledBy(guess.owner()).contains(part.name());
    }
    Set<String> used = new TreeSet<>();
    spot.victims()
        .forEach(
            flow -> {
              used.add(flow.load());
              used.addAll(outline.usedBy(flow));
            });
    List<String> hit = telling().disturbance().parts();
    Part callee = guess.callee();
    boolean leadsThere =
        callee != null
            && used.contains(guess.owner())
            && ((hit.isEmpty() && (callee.isPod() || spot.family() != Disturbance.Family.DRAIN))
                || hit.contains(callee.name())
                || !Collections.disjoint(outline.calledBy(callee.name()), hit));
    // Amounts can decide only where something ran out.
    Set<String> crowded = spot.isPlain() ? new TreeSet<>() : spot.crowded(outline);
    return switch (guess.topic()) {
      case CALL, NEED, TIMEOUT, CRASH -> leadsThere;
      // A deeper probe ends no outage; the search of alternatives tries it.
      case PROBE -> leadsThere && guess.furthest(true).isPresent();
      case REPLICAS -> isOwn || crowded.contains(guess.owner());
      case RETRY ->
          used.contains(guess.owner())
              && spot.kind() == Kind.DIRECT
              && spot.family() != Disturbance.Family.WHOLE;
      case START -> isOwn && !spot.isPlain() && spot.family() != Disturbance.Family.SLOW_START;
      case RATE -> !crowded.isEmpty() && used.contains(guess.owner());
      case POOL -> crowded.contains(guess.owner()) && (callee == null || leadsThere);
      case SLOTS, QUEUE, WORK, CORES -> crowded.contains(guess.owner());
    };
  }

  /** Varies the guesses, as far as the budget reaches. */
  void test() {
    List<Guess.Choice> kinder = new ArrayList<>();
    for (Topic topic : Topic.values()) {
      List<Guess> guesses = untested.stream().filter(guess -> guess.topic() == topic).toList();
      List<Guess.Choice> some =
          guesses.stream().flatMap(guess -> guess.furthest(true).stream()).toList();
      List<Guess.Choice> others =
          guesses.stream().flatMap(guess -> guess.furthest(false).stream()).toList();
      // Fewer slots or a smaller pool can be a bulkhead, and more patience can outlast a fault.
      if (!tryToEnd(some)
          && (topic == Topic.POOL
              || (!spot.isPlain() && (topic == Topic.TIMEOUT || topic == Topic.QUEUE)))) {
        tryToEnd(others);
      }
      if (lab.isSpent()) {
        return;
      }
      untested.removeAll(guesses);
      kinder.addAll(topic.isAmount() ? List.of() : some);
    }
    if (decisive.isEmpty()) { // as a fallback that helps only behind a timeout
      if (!tryToEnd(kinder) && lab.isSpent()) {
        kinder.forEach(choice -> untested.add(choice.guess()));
      }
    }
  }

  private boolean tryToEnd(List<Guess.Choice> choices) {
    if (choices.isEmpty() || !ends(choices)) {
      return false;
    }
    List<Guess.Choice> fewest = Variants.fewest(choices, this::ends);
    if (fewest.size() > 1 && lab.isSpent()) { // no run has shown which of them decide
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
    return spot.members().stream()
        // More capacity absorbs a costlier release, and leaves the cascade of a slow part.
        .sorted(
            Comparator.comparing(one -> one.disturbance().family() == Disturbance.Family.RELEASE))
        .filter(
            one ->
                spot.kind() == Kind.SPREADS
                    && one.disturbance().parts().equals(spot.smallest().disturbance().parts()))
        .findFirst()
        .orElse(spot.smallest());
  }

  private boolean ends(List<Guess.Choice> choices) {
    Subject variant = variants.with(choices).orElse(null);
    if (variant == null) {
      return false;
    }
    Effect telling = telling();
    Lab.Trial trial = new Lab.Trial(variant, telling.disturbance(), lab.seed);
    Effect effect = lab.glance(trial);
    if (effect == null) {
      return false;
    }
    if (!effect.isValid()) { // without the call, the fault meets no request
      return !effect.observation().endedEarly()
          && choices.stream()
              .map(choice -> choice.guess().topic())
              .allMatch(topic -> topic == Topic.CALL || topic == Topic.PROBE);
    }
    boolean isGone = isGone(effect, telling);
    if (!isGone) {
      withstood.addAll(choices);
    }
    return isGone;
  }

  private boolean isGone(Effect effect, Effect telling) {
    if (spot.countsLosses() && effect.failures() <= FEW_LEFT * telling.failures()) {
      return true;
    }
    if (spot.isPlain() && telling.harms().stream().anyMatch(Harm::isFailure)) {
      return effect.harms().stream().noneMatch(Harm::isFailure);
    }
    return spot.kind() == Kind.METASTABLE ? !effect.isUnsettled() : !spot.remainsIn(effect);
  }

  /** Whether it only says that a guessed demand exceeds a guessed capacity. */
  boolean comparesGuesses() {
    List<Guess> guesses =
        decisive.stream()
            .map(Guess.Choice::guess)
            .filter(guess -> guess.value().declared())
            .toList();
    return decisive.stream()
            .map(choice -> choice.guess().topic())
            .allMatch(topic -> topic.isAmount() || topic == Topic.NEED || topic == Topic.CALL)
        && guesses.stream().anyMatch(guess -> guess.topic().isDemand())
        && guesses.stream().map(Guess::topic).filter(Topic::isAmount).distinct().count() > 1;
  }
}
