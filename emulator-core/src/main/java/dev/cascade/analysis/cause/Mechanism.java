package dev.cascade.analysis.cause;

import dev.cascade.analysis.cause.Signal.Sort;
import dev.cascade.analysis.harm.Focus;
import dev.cascade.analysis.limit.LimitedThing;
import dev.cascade.analysis.series.DoneStep;
import dev.cascade.analysis.series.Words;
import dev.cascade.run.result.ChainLink;
import dev.cascade.run.result.Episode;
import dev.cascade.run.result.EpisodeCopy;
import dev.cascade.run.result.Fact;
import dev.cascade.run.result.Fact.Evidence;
import dev.cascade.run.result.Reading;
import dev.cascade.run.result.Reading.Statistic;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * The account of one episode: all that differs from its baseline, in the order of time, with the
 * links that were recorded or tested. See ADR 32.
 */
public final class Mechanism {
  /** Share of a change that may be left in a run that counts as having lost it. */
  private static final double LOST = 0.5;

  private static final double MOST = 0.5;

  /** Occurrences of an event up to which those after an operator's step are counted apart. */
  private static final int FEW = 5;

  private final Records records;
  private final Episode episode;
  private final Window window;
  private final Focus focus;
  private final List<DoneStep> steps;
  private final List<Change> changes = new ArrayList<>();

  /** The changes that the episode's chain names, and the first step against a violation. */
  private final Set<Change> named = new LinkedHashSet<>();

  /**
   * Compares a run's signals with a baseline.
   *
   * @param steps those to tell
   */
  Mechanism(
      Records records,
      List<Signal> signals,
      Episode episode,
      Window window,
      Baseline baseline,
      List<DoneStep> steps,
      Focus focus) {
    this.focus = focus;
    this.records = records;
    this.episode = episode;
    this.window = window;
    this.steps = steps;
    for (DoneStep step : steps) {
      changes.add(change(step));
      if (named.isEmpty()
          && episode.property() != null
          && !episode.lastsToEnd()
          && step.intervenesIn(episode)) {
        named.add(changes.get(changes.size() - 1));
      }
    }
    for (Signal signal : signals) {
      boolean isNamed = isNamed(signal);
      Change change =
          baseline.compare(
              signal,
              records,
              window,
              signal.source() instanceof Signal.Full full ? shortage(full.thing(), isNamed) : null);
      if (change != null) {
        changes.add(change);
        change.figure = figure(change);
        if (isNamed) {
          named.add(change);
        }
        if (isHarm(change)
            || (change.is(Sort.EVENT, Sort.HIGH, Sort.LOW)
                && focus.judged().contains(signal.name()))) {
          change.harmLink = Evidence.MESSAGE;
        }
      }
    }
    do {
      MessageLinks messages = new MessageLinks(records, changes, window);
      changes.forEach(messages::link);
      changes.forEach(MessageLinks::dropNextAttempts);
      changes.forEach(new WaitLinks(records, changes, messages)::link);
    } while (addUsualCauses(signals, baseline));
    changes.removeAll(idleCandidates());
    // At one instant, a cause stands before its effect, and a queue before what it holds up.
    Map<Change, Integer> depths = new LinkedHashMap<>();
    changes.forEach(one -> depths.put(one, one.ancestors().size()));
    changes.sort(
        Comparator.comparingLong((Change one) -> one.atNanos)
            .thenComparing(one -> depths.getOrDefault(one, 0))
            .thenComparing(one -> !one.is(Sort.WAITER)));
    for (int i = 1; i < changes.size(); i++) { // the members of a loop are equally deep
      Change first = changes.get(i - 1);
      Change second = changes.get(i);
      if (first.atNanos == second.atNanos && first.shareOf(second) > second.shareOf(first)) {
        Collections.swap(changes, i - 1, i);
      }
    }
  }

  /**
   * Adds the recorded causes of the harm that the baseline has too: two ejections at once are an
   * outage, although single ones are usual. Returns whether there were any.
   */
  private boolean addUsualCauses(List<Signal> signals, Baseline baseline) {
    int known = changes.size();
    for (Change effect : Change.harming(changes)) {
      if (!effect.causes.isEmpty()
          || !effect.is(Sort.EVENT, Sort.FAILURE)
          || MessageLinks.OF_FULL_STORES.contains(effect.signal.name())) {
        continue;
      }
      Window before = window.within(new Window(0, effect.period.toNanos()));
      for (Signal signal : signals) {
        if ((signal.sort() == Sort.EVENT || signal.sort() == Sort.FAILURE)
            && MessageLinks.accountsFor(signal, effect, before)
            && changes.stream().noneMatch(one -> one.signal.equals(signal))) {
          Change cause = baseline.compare(signal, records, window, before);
          if (cause != null) {
            cause.figure = figure(cause);
            changes.add(cause);
          }
        }
      }
    }
    return changes.size() > known;
  }

  private Change change(DoneStep step) {
    Signal signal =
        new Signal(
            Sort.STEP,
            step.places().isEmpty() ? "" : step.places().get(0),
            step.name(),
            "",
            new TreeMap<>(),
            any -> step.deed(),
            any -> Course.counted(records.run(), List.of()),
            new Signal.Counted(List.of()));
    return new Change(
        signal, new Window(step.at().toNanos(), window.toNanos()), step.at().toNanos(), null);
  }

  /** The untested steps, if there are many, from which no link leads anywhere. */
  private List<Change> idleCandidates() {
    List<Change> idle =
        new ArrayList<>(episode.proved() || episode.causes().size() <= 2 ? List.of() : changes);
    idle.removeIf(one -> !one.is(Sort.STEP) || !episode.causes().contains(one.signal.name()));
    changes.forEach(one -> idle.removeAll(one.causes.keySet()));
    return idle;
  }

  /**
   * The time for which to tell a thing even if it is often full in health: that of a lasting queue,
   * or else the episode's if the chain names it.
   */
  private @Nullable Window shortage(LimitedThing thing, boolean isNamed) {
    Window harm = window.within(new Window(episode.from().toNanos(), Long.MAX_VALUE));
    for (Change waiter : changes) {
      if (waiter.signal.source().equals(new Signal.Queueing(thing))
          && waiter.period.seconds() >= MessageLinks.SHARE * harm.seconds()) {
        return waiter.period;
      }
    }
    return isNamed ? harm : null;
  }

  private boolean isHarm(Change change) {
    return change.is(Sort.FAILURE, Sort.SLOW)
        && episode.loads().contains(change.signal.node())
        && change.period.to().compareTo(episode.from()) > 0;
  }

  private boolean isNamed(Signal signal) {
    for (ChainLink link : episode.chain()) {
      boolean isSame =
          signal.source() instanceof Signal.Full full
              ? records.limits().of(link).equals(Optional.of(full.thing()))
              : link.node().equals(signal.node())
                  && signal.name().equals(link.name())
                  && link.kind()
                      == (signal.sort() == Sort.WAITER
                          ? ChainLink.Kind.BYSTANDER
                          : ChainLink.Kind.CALL)
                  && signal.sort().kind == Fact.Kind.CALL;
      if (isSame) {
        return true;
      }
    }
    return false;
  }

  /**
   * Takes a run that lost the harm when a fact was cut. If it also lost a limit or an event that
   * leads to that fact, their recorded loop is tested.
   */
  public void lostHarmWithout(Fact fact, Records cutRun) {
    for (Change cut : changes) {
      if (fact.reading() != null
          && cut.signal.series().equals(fact.reading().series())
          && cut.signal.labels().equals(fact.reading().labels())) {
        cut.harmLink = Evidence.CUT;
        boolean hasLostCause = false;
        for (Change cause : cut.ancestors()) {
          hasLostCause |=
              cause.is(Sort.EVENT, Sort.LIMIT)
                  && total(cause, cutRun) < LOST * total(cause, records);
        }
        // A lifted limit relieves the other limits of its node directly.
        if (hasLostCause && !cut.is(Sort.LIMIT)) {
          for (Change member : cut.ancestors()) {
            member.causes.computeIfPresent(
                cut, (any, link) -> new Change.Link(Evidence.CUT, link.rounds(), link.share()));
          }
        }
      }
    }
  }

  private double total(Change change, Records in) {
    return change.signal.course().apply(in).read(Statistic.COUNT, window);
  }

  /** The episode with its facts, and with their loop at the end of its chain. */
  public Episode told() {
    Loop loop = Loop.strongest(changes, Change.harming(changes));
    changes.forEach(one -> one.causes.keySet().removeIf(cause -> !isInTime(cause, one, loop)));
    linkStart();
    Set<Change> harming = Change.harming(changes);
    Choice choice = new Choice(records, episode, focus, changes, named, harming, loop.members());
    List<Change> kept = choice.kept();
    List<Change> order = choice.mainByNeed();
    List<Fact> facts = new ArrayList<>();
    for (Change one : kept) {
      List<Fact.Cause> causes = new ArrayList<>();
      one.causes.forEach(
          (cause, link) -> {
            if (kept.contains(cause)) {
              causes.add(new Fact.Cause(kept.indexOf(cause), link.evidence(), link.share()));
            }
          });
      Fact.Part part =
          loop.members().contains(one)
              ? Fact.Part.LOOP
              : one.is(Sort.WAITER) || !Collections.disjoint(one.ancestors(), loop.members())
                  ? Fact.Part.SPREAD
                  : harming.contains(one) || named.contains(one) || choice.isMain(one)
                      ? Fact.Part.CHAIN
                      : Fact.Part.ALSO;
      facts.add(
          new Fact(
              one.signal.sort().kind,
              part,
              one.signal.node(),
              one.signal.name(),
              Duration.ofNanos(one.atNanos),
              one.text(),
              one.figure,
              causes,
              one.harmLink,
              !choice.isMain(one),
              order.indexOf(one) + 1,
              one.reading));
    }
    List<ChainLink> chain = new ArrayList<>(episode.chain());
    chain.removeIf(link -> link.kind() == ChainLink.Kind.LOOP);
    loop.asLink().ifPresent(chain::add);
    return EpisodeCopy.of(episode).mechanism(facts).chain(chain).build();
  }

  /** Follows the first occurrence of the earliest change that leads to the harm back to a step. */
  private void linkStart() {
    MessageLinks messages = new MessageLinks(records, changes, window);
    for (int known = -1; known < Change.harming(changes).size(); ) {
      Set<Change> harming = Change.harming(changes);
      known = harming.size();
      if (harming.stream().noneMatch(this::isTrigger)) {
        harming.stream()
            .filter(one -> one.is(Sort.EVENT))
            .min(Comparator.comparingLong(one -> one.atNanos))
            .ifPresent(messages::linkStart);
      }
    }
  }

  private boolean isTrigger(Change one) {
    return one.is(Sort.STEP) && episode.causes().contains(one.signal.name());
  }

  /**
   * Outside a cycle, a cause that came later has only added to an effect, unless it made most of
   * it.
   */
  private boolean isInTime(Change cause, Change effect, Loop loop) {
    return cause.atNanos <= effect.atNanos + 2 * records.run().tickLength().toNanos()
        || (effect.shareOf(cause) > MOST && effect.is(Sort.EVENT, Sort.FAILURE))
        || (loop.members().contains(cause) && loop.members().contains(effect));
  }

  private String figure(Change change) {
    Reading reading = change.reading;
    if (reading == null) {
      return "";
    }
    String figure = ReadingWords.of(reading, window);
    if (change.is(Sort.EVENT) && reading.statistic() == Statistic.COUNT && reading.value() <= FEW) {
      for (DoneStep step : steps) {
        long later =
            step.intervenesIn(episode)
                    && step.touches(Set.of(change.signal.node()), records.run().graph())
                ? countAfter(step, change)
                : 0;
        if (later > MessageLinks.SHARE * reading.value() && later < reading.value()) {
          return "%s, %s after `%s`".formatted(figure, Words.count(later), step.name());
        }
      }
    }
    return figure;
  }

  /** The occurrences from an operator's step on, which may be the repair; 0 if bins cannot tell. */
  private long countAfter(DoneStep step, Change event) {
    long at = step.at().toNanos();
    long bin = records.flows().census().binNanos();
    return new Window(at / bin * bin, at).count(event.signal.rows()) > 0
        ? 0
        : new Window(at, event.period.toNanos()).count(event.signal.rows());
  }
}
