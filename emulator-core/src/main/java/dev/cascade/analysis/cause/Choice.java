package dev.cascade.analysis.cause;

import dev.cascade.analysis.cause.Signal.Sort;
import dev.cascade.analysis.harm.Focus;
import dev.cascade.node.Awaited;
import dev.cascade.node.Holder;
import dev.cascade.node.MetricInfo;
import dev.cascade.node.Occupancy;
import dev.cascade.node.Phrase;
import dev.cascade.node.Purpose;
import dev.cascade.node.Reference;
import dev.cascade.node.internal.Hangup;
import dev.cascade.run.MetricVocabulary;
import dev.cascade.run.result.Episode;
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
import java.util.TreeSet;
import java.util.function.Predicate;

/**
 * Chooses the changes that an answer keeps, and the few for the screen. This is a heuristic: a poor
 * choice omits something, but says nothing false.
 */
final class Choice {
  private static final int KEPT = 50;

  /** Rows for the main facts, of which a terminal may show fewer. */
  private static final int ROWS = 16;

  /** Columns that a row has for a fact's words, beside a usual figure. */
  private static final int COLUMNS = 66;

  /** The worth from which a change may get a row. */
  private static final int WORTH_A_ROW = 4;

  private static final int FEW = 3;

  /** The time before the end of a harm in which its backlog drains; a guess. */
  private static final Duration DRAIN = Duration.ofSeconds(10);

  private final Episode episode;
  private final Focus focus;
  private final Flows flows;
  private final Map<String, List<Phrase>> phrases;

  /** The counters of what a healthy system does too, such as stopping a deleted pod. */
  private final List<String> occasions;

  private final Map<String, Double> mostByName = new TreeMap<>();
  private final List<Change> changes;
  private final Set<Change> named;
  private final Set<Change> harming;
  private final List<Change> loop;
  private final List<String> loads;
  private final Set<String> path;
  private final Set<Change> kept = new LinkedHashSet<>();
  private final Set<Change> main = new LinkedHashSet<>();
  private final Trail trail;

  /** The changes from the trigger, or from the first recorded one, to the harm. */
  private final List<Change> way = new ArrayList<>();

  /** Those of the way without whose rows its arrows would have a gap. */
  private final Set<Change> needed = new LinkedHashSet<>();

  Choice(
      Records records,
      Episode episode,
      Focus focus,
      List<Change> changes,
      Set<Change> named,
      Set<Change> harming,
      List<Change> loop) {
    this.episode = episode;
    this.changes = changes;
    this.named = named;
    this.harming = harming;
    this.loop = loop;
    this.loads = records.run().loads();
    this.focus = focus;
    this.flows = records.flows();
    this.path = records.run().pathOf(episode.origins());
    path.addAll(focus.nodes());
    this.phrases = MetricVocabulary.phrases(records.run().result().scenario());
    this.occasions =
        records.run().metrics().metrics(MetricInfo.Role.OCCASIONS).stream()
            .map(MetricInfo::name)
            .toList();
    changes.forEach(one -> mostByName.merge(one.signal.name(), amount(one), Math::max));
    List<Change> left = new ArrayList<>(changes);
    Set<String> near = new TreeSet<>(path);
    changes.stream().filter(this::isTrigger).forEach(step -> near.add(step.signal.node()));
    Set<String> connected = records.run().connectedWith(near);
    Set<Change> causes = new LinkedHashSet<>();
    changes.stream()
        .filter(one -> !isAside(one))
        .forEach(one -> causes.addAll(one.causes.keySet()));
    left.removeIf(
        one ->
            one.harmLink == null
                && !named.contains(one)
                && !loop.contains(one)
                && !isTrigger(one)
                && ((isElsewhere(one, connected, records) && !harming.contains(one))
                    || isDrain(one)
                    || (!causes.contains(one) && isAside(one))));
    this.trail = new Trail(this::isTrigger, List.copyOf(left));
    lastLink().ifPresent(this::takeWayToHarm);
    left.removeAll(main);
    while (!left.isEmpty() && kept.size() < KEPT) {
      Map<Change, Integer> worths = new LinkedHashMap<>();
      left.forEach(one -> worths.put(one, worth(one)));
      Change best =
          Collections.max(
              left,
              Comparator.comparingInt((Change one) -> worths.getOrDefault(one, 0))
                  .thenComparingDouble(Choice::occurrences));
      if (loop.contains(best) || (worth(best) >= WORTH_A_ROW && hasRoomFor(best))) {
        main.add(best);
        kept.addAll(trail.standingFor(best));
      }
      left.remove(best);
      kept.add(best);
    }
  }

  /** A long way to one harm does not crowd out the key events that lead to another. */
  private boolean hasRoomFor(Change one) {
    boolean isUntold = main.stream().noneMatch(told -> isTwin(one, told));
    int taken = main.stream().mapToInt(this::rows).sum() + (loop.isEmpty() ? 0 : 1);
    return (isKeyEvent(one) && harming.contains(one) && isUntold) || taken + rows(one) <= ROWS;
  }

  /**
   * The harm with a recorded cause: the commonest failure of users' calls, or else the change with
   * the longest history. Without any, a limit that the chain names.
   */
  private Optional<Change> lastLink() {
    return changes.stream()
        .filter(one -> !one.causes.isEmpty() && (one.harmLink != null || named.contains(one)))
        .max(
            Comparator.comparing((Change one) -> one.harmLink != null)
                .thenComparing(trail::reachesTrigger)
                .thenComparingDouble(one -> isOfUsers(one) ? amount(one) : trail.to(one).size())
                .thenComparingDouble(Choice::amount));
  }

  /** Keeps the whole way, and gives rows to the changes on it that no arrow can pass. */
  private void takeWayToHarm(Change harm) {
    way.addAll(trail.to(harm));
    kept.addAll(way);
    way.stream()
        .filter(one -> !isOfUsers(one) && (one.equals(harm) || !Trail.isPassed(one, way)))
        .forEach(main::add);
    needed.addAll(main);
    way.stream().filter(one -> isKeyEvent(one) || one.is(Sort.LIMIT)).forEach(main::add);
  }

  private boolean isOfUsers(Change one) {
    return one.harmLink != null && loads.contains(one.signal.node());
  }

  /** The main changes that tell how the harm came about, those first that a screen needs most. */
  List<Change> mainByNeed() {
    Set<Change> order = new LinkedHashSet<>(needed);
    List<Predicate<Change>> tiers =
        List.of(
            one -> way.contains(one) && (isKeyEvent(one) || one.is(Sort.LIMIT)),
            one -> harming.contains(one) && isKeyEvent(one),
            one -> harming.contains(one) && one.is(Sort.LIMIT),
            loop::contains,
            one -> isKeyEvent(one) && !one.causes.isEmpty(),
            way::contains);
    for (Predicate<Change> tier : tiers) {
      for (Change one : main) {
        if (tier.test(one)
            && !isOfUsers(one)
            && (loop.contains(one) || order.stream().noneMatch(told -> isTwin(one, told)))) {
          order.add(one);
        }
      }
    }
    order.removeIf(this::isTrigger);
    return List.copyOf(order);
  }

  private boolean isKeyEvent(Change one) {
    return one.is(Sort.EVENT) && isKey(one);
  }

  private static boolean isTwin(Change one, Change told) {
    return one.is(Sort.EVENT) && one.signal.name().equals(told.signal.name());
  }

  private static boolean isElsewhere(Change one, Set<String> connected, Records records) {
    String entry = Reference.owner(one.signal.node());
    return records.run().graph().node(entry) != null && !connected.contains(entry);
  }

  /** The work that was held up rushes on as the harm ends. */
  private boolean isDrain(Change one) {
    boolean isNearTheEnd = one.atNanos + DRAIN.toNanos() >= episode.to().toNanos();
    return !one.is(Sort.EVENT, Sort.STEP)
        && (follows(one, Episode.End.Reason.FAULT_ENDED)
            || (isNearTheEnd && (isAftermath(one) || follows(one, Episode.End.Reason.STEP))));
  }

  /** Whether the harm ended for this reason, and the change began no earlier than that reason. */
  private boolean follows(Change one, Episode.End.Reason reason) {
    Duration at = episode.end().at();
    return episode.end().kind() == reason && at != null && one.atNanos >= at.toNanos();
  }

  /**
   * A step that trials have cleared, or a message or two, tells nothing unless something follows.
   */
  private boolean isAside(Change one) {
    return one.is(Sort.STEP)
        ? episode.proved()
            && !one.signal.name().equals(episode.end().name())
            && !episode.worsenedBy().contains(one.signal.name())
        : one.is(Sort.MORE) && amount(one) * one.period.seconds() < FEW;
  }

  /** The changes to keep, in the order of time. */
  List<Change> kept() {
    return changes.stream().filter(kept::contains).toList();
  }

  boolean isMain(Change change) {
    return main.contains(change);
  }

  private boolean isTrigger(Change one) {
    return one.is(Sort.STEP) && episode.causes().contains(one.signal.name());
  }

  private int rows(Change one) {
    return isTrigger(one)
        ? 0
        : 1
            + (one.text().length()
                    + one.figure.length()
                    + (one.causes.isEmpty() ? 1 : 6)
                    + (one.is(Sort.STEP) ? one.signal.name().length() : 0))
                / COLUMNS;
  }

  private int worth(Change one) {
    if (loop.contains(one)
        || isTrigger(one)
        || (one.is(Sort.LIMIT, Sort.STEP)
            && named.contains(one)
            && !hasOwnEvent(one)
            && !one.hasEased())) {
      return 100;
    }
    if (isIdleRefusal(one)
        || isHangup(one)
        || (occasions.contains(one.signal.name()) && !harming.contains(one))) {
      return 0;
    }
    int worth =
        switch (one.signal.sort()) {
          case EVENT -> (one.isNew() ? 8 : 4) + (isKey(one) ? 7 : namesBottleneck(one) ? 4 : 0);
          case STEP -> one.signal.name().equals(episode.end().name()) ? 9 : 7;
          case HIGH, LOW -> 5;
          case REPEAT, LIMIT -> 3;
          case FAILURE -> loads.contains(one.signal.node()) ? 1 : isFatalProbe(one) ? 10 : 4;
          case FEWER -> one.signal.rows().isEmpty() ? 5 : 0;
          case MORE -> goesToBottleneck(one) ? 6 : 2;
          case WAIT -> isBlockedByTrigger(one) ? 12 : 3;
          case WAITER -> one.isNew() && isOnlyWaiter(one) ? 5 : 0;
          case SLOW -> isDeepestSlowCall(one) ? 4 : 0;
        };
    worth += named.contains(one) && !hasOwnEvent(one) ? 3 : 0;
    worth -= isRare(one) && !isOnlyFailure(one) ? 3 : 0;
    worth -= one.remark.isEmpty() ? 0 : 2;
    worth += harming.contains(one) || leadsToMain(one) ? 2 : 0;
    worth += one.is(Sort.EVENT) && !Collections.disjoint(one.causes.keySet(), main) ? 1 : 0;
    worth +=
        one.is(Sort.EVENT) && loop.stream().anyMatch(member -> member.causes.containsKey(one))
            ? 4
            : 0;
    worth +=
        path.contains(one.is(Sort.EVENT) ? Reference.owner(one.signal.node()) : one.signal.node())
            ? 1
            : 0;
    worth += focus.watched().contains(one.signal.name()) ? 2 : 0;
    worth +=
        one.is(Sort.EVENT)
                && main.stream().noneMatch(told -> told.signal.node().equals(one.signal.node()))
            ? 1
            : 0;
    worth -= isAftermath(one) ? 6 : 0;
    worth += way.contains(one) && one.is(Sort.EVENT, Sort.LIMIT, Sort.MORE) ? 3 : 0;
    int repeated = 0;
    for (Change told : main) {
      repeated += isAlike(one, told) ? isEcho(one, told) ? 8 : 4 : 0;
    }
    // Of events with one name, the commonest speaks for the others.
    boolean isLesser =
        one.is(Sort.EVENT) && 3 * amount(one) < mostByName.getOrDefault(one.signal.name(), 0.0);
    return worth - Math.min(8, repeated) - (isLesser ? 2 : 0);
  }

  /** Probes are refused whenever a program starts. That matters only if replicas are lacking. */
  private boolean isIdleRefusal(Change one) {
    return one.is(Sort.FAILURE)
        && one.signal.sign().purpose() == Purpose.HEALTH_CHECK
        && one.signal.sign().detail().equals(Flows.REFUSED)
        && changes.stream().noneMatch(other -> other.is(Sort.LOW) || other.causes.containsKey(one));
  }

  /** Whether it is a health check whose failures have led to a key event with a row. */
  private boolean isFatalProbe(Change one) {
    return one.signal.sign().purpose() == Purpose.HEALTH_CHECK
        && main.stream()
            .anyMatch(told -> told.is(Sort.EVENT) && isKey(told) && told.causes.containsKey(one));
  }

  /** Whether it is the first row in which a program's threads wait for the target of a trigger. */
  private boolean isBlockedByTrigger(Change one) {
    return one.signal.source() instanceof Signal.Blocked blocked
        && blocked.holder().kind() == Holder.Kind.HANDLER
        && blocked.awaited() instanceof Awaited.Call call
        && changes.stream()
            .anyMatch(step -> isTrigger(step) && step.signal.node().equals(call.target()))
        && main.stream()
            .noneMatch(
                told ->
                    told.is(Sort.WAIT) || (told.is(Sort.LIMIT) && told.causes.containsKey(one)));
  }

  /** A caller that gives up closes its connection, which says no more than its timeout. */
  private static boolean isHangup(Change one) {
    return one.is(Sort.MORE) && one.signal.name().equals(Hangup.class.getSimpleName());
  }

  /** Whether it is a service's call, and nothing at its server tells why it is slow. */
  private boolean isDeepestSlowCall(Change call) {
    String server = flows.node(flows.server(call.signal.sign()));
    return call.signal.sign().purpose() != Purpose.HEALTH_CHECK
        && path.contains(call.signal.node())
        && !loads.contains(call.signal.node())
        && changes.stream()
            .noneMatch(
                other ->
                    other.signal.node().equals(server)
                        && other.is(Sort.SLOW, Sort.FAILURE, Sort.WAIT, Sort.LIMIT, Sort.EVENT));
  }

  /** A single piece of work that waits for a lock may be what all others queue behind. */
  private static boolean isOnlyWaiter(Change one) {
    return one.signal.source() instanceof Signal.Queueing queueing
        && queueing.thing().kind() == Occupancy.Kind.LOCK
        && one.reading != null
        && one.reading.value() <= 1;
  }

  private boolean goesToBottleneck(Change calls) {
    for (Change limit : named) {
      if (limit.is(Sort.LIMIT)
          && !calls.signal.rows().isEmpty()
          && flows.node(flows.server(calls.signal.sign())).equals(limit.signal.node())) {
        return true;
      }
    }
    return false;
  }

  /** Whether the fields of an event name a workload that has run out of something. */
  private boolean namesBottleneck(Change event) {
    List<String> fields = event.signal.rows().get(0).bins().get(0).about();
    return named.stream()
        .anyMatch(
            limit ->
                limit.is(Sort.LIMIT)
                    && fields.contains(String.valueOf(Reference.service(limit.signal.node()))));
  }

  private boolean isKey(Change event) {
    return phrases.getOrDefault(event.signal.name(), List.of()).stream().anyMatch(Phrase::key);
  }

  private static double amount(Change one) {
    return one.reading == null ? 0 : one.reading.value();
  }

  private static double occurrences(Change one) {
    return one.is(Sort.FAILURE, Sort.EVENT) ? amount(one) : 0;
  }

  /** Whether a few calls failed, or few beside those that did not. */
  private static boolean isRare(Change one) {
    return one.reading != null
        && one.reading.outOf() != null
        && amount(one) < Math.max(FEW, one.reading.outOf() / 20.0);
  }

  /** Whether it leads to the harm, and no other failure has a row. */
  private boolean isOnlyFailure(Change one) {
    return harming.contains(one) && main.stream().noneMatch(told -> told.is(Sort.FAILURE));
  }

  /** Whether it is a limit whose refusals are events, which say the same and have links. */
  private static boolean hasOwnEvent(Change one) {
    return one.signal.source() instanceof Signal.Full full
        && List.of(Occupancy.Kind.HEALTHY_HOSTS, Occupancy.Kind.LEVEL, Occupancy.Kind.PORTS)
            .contains(full.thing().kind());
  }

  private boolean leadsToMain(Change one) {
    return main.stream().anyMatch(told -> told.causes.containsKey(one));
  }

  /** Whether it begins in the last fifth of a harm that passes. */
  private boolean isAftermath(Change one) {
    return !one.is(Sort.STEP)
        && !episode.lastsToEnd()
        && 5 * (episode.to().toNanos() - one.atNanos)
            < episode.to().minus(episode.from()).toNanos();
  }

  /** Whether two events begin together, as when one cause reaches several programs. */
  private boolean isEcho(Change one, Change told) {
    return one.is(Sort.EVENT) && one.period.fromNanos() == told.period.fromNanos();
  }

  /** Whether a change adds little to one that is told. */
  private boolean isAlike(Change one, Change told) {
    if (one.is(Sort.STEP)) {
      return told.is(Sort.STEP) && !isTrigger(told);
    }
    if (hasOwnEvent(one)) {
      return told.is(Sort.EVENT) && told.signal.node().equals(one.signal.node());
    }
    if (one.signal.source() instanceof Signal.Blocked mine
        && told.signal.source() instanceof Signal.Blocked other
        && (mine.awaited() == null) != (other.awaited() == null)) {
      return false; // some hold a pool's connections, and the others wait for one
    }
    if (one.is(Sort.WAIT) && told.is(Sort.LIMIT)) {
      return told.causes.containsKey(one); // its words have the wait
    }
    if (one.is(Sort.FAILURE) && told.is(Sort.FAILURE) && one.causes.containsKey(told)) {
      return one.signal.sign().purpose() != Purpose.HEALTH_CHECK;
    }
    if (one.is(Sort.EVENT)) {
      return one.signal.name().equals(told.signal.name());
    }
    boolean isSameNode =
        one.signal.node().equals(told.signal.node())
            || (loads.contains(one.signal.node()) && loads.contains(told.signal.node()));
    return isSameNode
        && (one.is(told.signal.sort())
            || (one.signal.sort().kind == told.signal.sort().kind
                && one.signal.name().equals(told.signal.name())));
  }
}
