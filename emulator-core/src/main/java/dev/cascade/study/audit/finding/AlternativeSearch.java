package dev.cascade.study.audit.finding;

import dev.cascade.study.audit.execution.Effect;
import dev.cascade.study.audit.execution.ExperimentRunner;
import dev.cascade.study.audit.experiment.AuditedSystem;
import dev.cascade.study.audit.experiment.Experiment;
import dev.cascade.study.audit.experiment.Kind;
import dev.cascade.study.audit.experiment.Timetable;
import dev.cascade.study.audit.system.Part;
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
public final class AlternativeSearch {
  /** The topics whose other values can make a fault spread or last. */
  private static final List<GuessTopic> TOPICS =
      List.of(
          GuessTopic.PROBE,
          GuessTopic.TIMEOUT,
          GuessTopic.CRASH,
          GuessTopic.POOL,
          GuessTopic.SLOTS,
          GuessTopic.NEED,
          GuessTopic.CALL,
          GuessTopic.SHARE);

  /** Experiments that are repeated for one topic. */
  private static final int MAX_EXPERIMENTS = 8;

  /** The number of outages that are looked into; each becomes a question. */
  private static final int MAX_FOUND = Questions.MAX;

  /**
   * An outage of another system.
   *
   * @param choices the values by which that differs
   */
  public record Found(ConfirmedOutage outage, AuditedSystem subject, List<Guess.Choice> choices) {}

  private final ExperimentRunner runner;
  private final Variants variants;
  private final Set<OutageSearch.Mechanism> known = new LinkedHashSet<>();
  private final List<Found> found = new ArrayList<>();
  private final List<String> only;
  private int skipped;

  public AlternativeSearch(
      ExperimentRunner runner, Variants variants, List<Effect> effects, List<String> only) {
    this.only = only;
    this.runner = runner;
    this.variants = variants;
    OutageSearch own = new OutageSearch(runner, variants.original);
    effects.stream()
        .filter(effect -> effect.kind() != null)
        .map(own::mechanism)
        .forEach(known::add);
  }

  /** The outages; what was left out is added to the notes. */
  public List<Found> run(List<String> notes) {
    for (GuessTopic topic : TOPICS) {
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
    AuditedSystem harsher = choices.isEmpty() ? null : variants.with(choices).orElse(null);
    if (harsher == null) {
      return;
    }
    GuessTopic topic = choices.get(0).guess().topic();
    List<Experiment> sized = harsher.experiments().only(only);
    List<Experiment> all =
        variants.original.outline.parts.values().stream()
            .filter(part -> choices.stream().anyMatch(choice -> bearsOn(choice.guess(), part)))
            .flatMap(part -> telling(part, topic, sized).stream())
            .toList();
    List<Experiment> some =
        all.subList(0, found.size() < MAX_FOUND ? Math.min(MAX_EXPERIMENTS, all.size()) : 0);
    Map<ExperimentRunner.Trial, Effect> afters =
        runner.effects(
            some.stream()
                .map(one -> new ExperimentRunner.Trial(harsher, one, runner.seed))
                .toList());
    skipped += all.size() - afters.size();
    for (Effect after : afters.values()) {
      Effect before =
          after.kind() == null || found.size() >= MAX_FOUND
              ? null
              : runner.effect(variants.original, after.experiment(), runner.seed);
      if (before != null && isNew(harsher, after, before)) {
        Part faulty =
            Objects.requireNonNull(
                variants.original.outline.part(before.experiment().parts().get(0)));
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
  private static Optional<Experiment> telling(Part part, GuessTopic topic, List<Experiment> sized) {
    String actions =
        topic == GuessTopic.PROBE || topic == GuessTopic.CRASH ? "crash" : "pause|delay";
    return sized.stream()
        .filter(
            one ->
                one.family() == Experiment.Family.WHOLE
                    && one.parts().equals(List.of(part.name()))
                    && one.triggers().get(0).action().matches(actions))
        .max(
            Comparator.comparingDouble(
                one -> {
                  double delay = one.triggers().get(0).addedSeconds();
                  return delay == 0 ? Timetable.FAULT : delay;
                }));
  }

  private boolean isNew(AuditedSystem subject, Effect after, Effect before) {
    return after.isValid()
        && after.kind() != null
        && (after.kind() != Kind.DIRECT
            ? !before.shows(after.kind())
            : after.killedCaller() != null && before.killedCaller() == null)
        && !known.contains(new OutageSearch(runner, subject).mechanism(after));
  }

  private void confirm(List<Guess.Choice> choices, Effect before) {
    Predicate<List<Guess.Choice>> shows =
        some ->
            variants
                .with(some)
                .filter(
                    subject -> {
                      Effect after = runner.effect(subject, before.experiment(), runner.seed);
                      return after != null && isNew(subject, after, before);
                    })
                .isPresent();
    if (!shows.test(choices)) {
      return;
    }
    List<Guess.Choice> fewest = Variants.fewest(choices, shows);
    AuditedSystem subject = variants.with(fewest).orElseThrow();
    Effect after = Objects.requireNonNull(runner.effect(subject, before.experiment(), runner.seed));
    OutageSearch outageSearch = new OutageSearch(runner, subject);
    OutageSearch.Mechanism mechanism = outageSearch.mechanism(after);
    known.add(mechanism);
    ConfirmedOutage outage = outageSearch.confirm(mechanism, List.of(after));
    if (outage != null) {
      found.add(new Found(outage, subject, fewest));
    }
  }
}
