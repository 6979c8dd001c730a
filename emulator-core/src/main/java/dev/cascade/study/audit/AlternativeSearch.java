package dev.cascade.study.audit;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;

/** Looks for the outages that a system has only if one of its assumptions is wrong. */
final class AlternativeSearch {
  /** The topics whose other values can make a fault spread or last. */
  private static final List<Topic> TOPICS =
      List.of(
          Topic.PROBE, Topic.TIMEOUT, Topic.CRASH, Topic.POOL, Topic.SLOTS, Topic.NEED, Topic.CALL);

  /** Experiments that are repeated for one topic. */
  private static final int MAX_EXPERIMENTS = 8;

  /** The number of outages that are looked into; each becomes a question. */
  private static final int MAX_FOUND = Questions.MAX;

  /**
   * An outage of another system.
   *
   * @param choices the values by which that differs
   */
  record Found(Spot spot, Subject subject, List<Guess.Choice> choices) {}

  private final Lab lab;
  private final Variants variants;
  private final Set<WeakSpots.Mechanism> known = new LinkedHashSet<>();
  private final List<Found> found = new ArrayList<>();
  private final List<String> only;
  private int skipped;

  AlternativeSearch(Lab lab, Variants variants, List<Effect> effects, List<String> only) {
    this.only = only;
    this.lab = lab;
    this.variants = variants;
    WeakSpots own = new WeakSpots(lab, variants.original);
    effects.stream()
        .filter(effect -> effect.kind() != null)
        .map(own::mechanism)
        .forEach(known::add);
  }

  /** The outages; what was left out is added to the notes. */
  List<Found> run(List<String> notes) {
    for (Topic topic : TOPICS) {
      search(
          variants.guesses.stream()
              .filter(guess -> guess.topic() == topic)
              .flatMap(guess -> guess.furthest(false).stream())
              .toList());
    }
    if (skipped > 0) {
      notes.add("%d experiments with other values for the assumptions.".formatted(skipped));
    }
    return found;
  }

  private void search(List<Guess.Choice> choices) {
    Subject harsher = choices.isEmpty() ? null : variants.with(choices).orElse(null);
    if (harsher == null) {
      return;
    }
    Topic topic = choices.get(0).guess().topic();
    List<Disturbance> sized = harsher.disturbances().only(only);
    List<Disturbance> all =
        variants.original.outline.parts.values().stream()
            .filter(part -> choices.stream().anyMatch(choice -> bearsOn(choice.guess(), part)))
            .flatMap(part -> telling(part, topic, sized).stream())
            .toList();
    List<Disturbance> some =
        all.subList(0, found.size() < MAX_FOUND ? Math.min(MAX_EXPERIMENTS, all.size()) : 0);
    Map<Lab.Trial, Effect> afters =
        lab.effects(some.stream().map(one -> new Lab.Trial(harsher, one, lab.seed)).toList());
    skipped += all.size() - afters.size();
    for (Effect after : afters.values()) {
      Effect before =
          after.kind() == null || found.size() >= MAX_FOUND
              ? null
              : lab.effect(variants.original, after.disturbance(), lab.seed);
      if (before != null && isNew(harsher, after, before)) {
        Part faulty =
            Objects.requireNonNull(
                variants.original.outline.part(before.disturbance().parts().get(0)));
        confirm(
            choices.stream().filter(choice -> bearsOn(choice.guess(), faulty)).toList(), before);
      }
    }
  }

  /** Whether a fault of a part meets a guess: one of a call to it, or of a caller's limits. */
  private boolean bearsOn(Guess guess, Part part) {
    return guess.callee() != null
        ? part.equals(guess.callee())
        : variants.original.outline.calls.stream()
            .anyMatch(
                site ->
                    site.caller().equals(guess.owner())
                        && variants.original.outline.callees(site).contains(part));
  }

  /**
   * A part that is gone tests probes and crashes; one that hangs tests all that waits for it.
   *
   * @param sized the experiments of the other system, whose delays fit its own time-outs
   */
  private static Optional<Disturbance> telling(Part part, Topic topic, List<Disturbance> sized) {
    String actions = topic == Topic.PROBE || topic == Topic.CRASH ? "crash" : "pause|delay";
    return sized.stream()
        .filter(
            one ->
                one.family() == Disturbance.Family.WHOLE
                    && one.parts().equals(List.of(part.name()))
                    && one.triggers().get(0).action().matches(actions))
        .max(
            Comparator.comparingDouble(
                one -> {
                  double delay = one.triggers().get(0).addedSeconds();
                  return delay == 0 ? Timetable.FAULT : delay;
                }));
  }

  private boolean isNew(Subject subject, Effect after, Effect before) {
    return after.isValid()
        && after.kind() != null
        && (after.kind() != Kind.DIRECT
            ? !before.shows(after.kind())
            : after.killedCaller() != null && before.killedCaller() == null)
        && !known.contains(new WeakSpots(lab, subject).mechanism(after));
  }

  private void confirm(List<Guess.Choice> choices, Effect before) {
    Predicate<List<Guess.Choice>> shows =
        some ->
            variants
                .with(some)
                .filter(
                    subject -> {
                      Effect after = lab.effect(subject, before.disturbance(), lab.seed);
                      return after != null && isNew(subject, after, before);
                    })
                .isPresent();
    if (!shows.test(choices)) {
      return;
    }
    List<Guess.Choice> fewest = Variants.fewest(choices, shows);
    Subject subject = variants.with(fewest).orElseThrow();
    Effect after = Objects.requireNonNull(lab.effect(subject, before.disturbance(), lab.seed));
    WeakSpots weakSpots = new WeakSpots(lab, subject);
    WeakSpots.Mechanism mechanism = weakSpots.mechanism(after);
    known.add(mechanism);
    Spot spot = weakSpots.confirm(mechanism, List.of(after));
    if (spot != null) {
      found.add(new Found(spot, subject, fewest));
    }
  }
}
