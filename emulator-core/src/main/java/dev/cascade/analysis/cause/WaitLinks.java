package dev.cascade.analysis.cause;

import dev.cascade.analysis.cause.Signal.Sort;
import dev.cascade.analysis.limit.LimitUse;
import dev.cascade.analysis.limit.LimitedThing;
import dev.cascade.analysis.limit.Occupancies;
import dev.cascade.analysis.series.DoneStep;
import dev.cascade.analysis.series.Span;
import dev.cascade.engine.census.Census.Row;
import dev.cascade.engine.census.Sign;
import dev.cascade.engine.census.Sign.Place;
import dev.cascade.engine.census.Sign.What;
import dev.cascade.node.Awaited;
import dev.cascade.node.Holder;
import dev.cascade.node.MetricInfo.Role;
import dev.cascade.node.Occupancy;
import dev.cascade.node.OccupancyMeter.Measure;
import dev.cascade.node.OccupancyMeter.SampleKey;
import dev.cascade.node.Purpose;
import dev.cascade.node.Reference;
import dev.cascade.node.ResourceMetrics;
import dev.cascade.run.result.Fact.Evidence;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;

/** Reads the links that samples have shown: who held a limited thing, and who waited for what. */
final class WaitLinks {
  /** Share of a thing from which some holders speak for it. */
  private static final double MOST = 0.5;

  private final Records records;
  private final Occupancies occupancies;
  private final List<Change> changes;
  private final MessageLinks messages;
  private final List<DoneStep> steps;

  WaitLinks(Records records, List<Change> changes, MessageLinks messages) {
    this.records = records;
    this.occupancies = records.limits().occupancies();
    this.changes = changes;
    this.messages = messages;
    this.steps = DoneStep.of(records.run().result());
  }

  void link(Change effect) {
    Signal signal = effect.signal;
    if (effect.hasEased()) {
      return;
    }
    if (signal.source() instanceof Signal.Full full && full.thing().use() != null) {
      linkHolders(effect, full.thing().use().in(ticks(effect.period)));
    } else if (signal.source() instanceof Signal.Calling calling) {
      Occupancies.HoldUp own =
          occupancies.holdingUp(signal.node(), calling.call(), ticks(effect.period)).orElse(null);
      for (Change cause : changes) {
        if (own != null
            && cause.signal.source() instanceof Signal.Full full
            && full.thing().use() != null
            && full.thing().use().limit().equals(own.use().limit())) {
          add(cause, effect, own.share());
        }
      }
      linkCallee(effect, calling.call());
    } else if (effect.is(Sort.FAILURE, Sort.SLOW)) {
      for (Place server : records.flows().servers(signal.sign(), effect.period)) {
        linkServer(effect, signal.sign(), records.flows().node(server));
      }
    } else {
      for (Change cause : changes) {
        if (cause.signal.source() instanceof Signal.Full full && isMetBy(full.thing(), signal)) {
          add(cause, effect, 1);
        }
      }
    }
  }

  private void linkCallee(Change effect, Awaited.Call call) {
    String caller = effect.signal.node();
    for (Sign kind : records.flows().kinds().keySet()) {
      if (kind.what() == What.ASKED
          && !kind.repeats()
          && kind.subject().equals(call.path())
          && records.flows().node(kind.at()).equals(caller)) {
        linkServer(effect, kind, occupancies.callee(caller, call.target()));
      }
    }
  }

  /**
   * Whether a signal counts the waiters of a thing, the engine's answer to a full store, or what a
   * program missed for lack of CPU.
   */
  private boolean isMetBy(LimitedThing thing, Signal signal) {
    if (signal.source() instanceof Signal.Queueing queueing) {
      return queueing.thing().equals(thing);
    }
    LimitUse use = thing.use();
    if (signal.source() instanceof Signal.Blocked blocked) {
      return use != null && use.limit().equals(blocked.awaited());
    }
    return use != null
        && thing.node().equals(signal.node())
        && switch (use.kind()) {
          case MEMORY -> signal.name().equals(ResourceMetrics.OOM_KILLED_EVENT);
          case DISK_SPACE -> signal.name().equals(ResourceMetrics.DISK_FULL);
          case CPU, CPU_LIMIT -> hasRole(signal.name(), Role.STARVED);
          default -> false;
        };
  }

  private Span ticks(Window window) {
    return window.ticks(records.run());
  }

  private void add(Change cause, Change effect, double share) {
    Window both = cause.period.within(effect.period);
    if (!both.isEmpty() && share > MessageLinks.SHARE) {
      effect.follows(
          cause, Evidence.WAIT, cause.signal.course().apply(records).active(both), share);
    }
  }

  /** Links a limit to what its holders waited for or, if they did not, to what sent their work. */
  private void linkHolders(Change limit, LimitUse use) {
    if (use.kind() == Occupancy.Kind.POOL
        && use.awaitedBy(SampleKey::isFull) instanceof Awaited.Call call) {
      linkCallee(limit, call);
    }
    for (Change cause : changes) {
      if (cause.is(Sort.LIMIT, Sort.WAIT)) {
        LimitUse then = use.in(ticks(limit.period.within(cause.period)));
        double waiting = (double) then.sum(Measure.HELD, key -> key.isFull() && awaits(key, cause));
        add(cause, limit, waiting / Math.max(1, use.sum(Measure.HELD, SampleKey::isFull)));
      }
    }
    if (use.kind() != Occupancy.Kind.MEMORY && use.share(key -> key.awaited() != null) > MOST) {
      return;
    }
    Optional<Holder> mostOfQueue = use.mostOfQueue();
    for (Holder holder : use.works()) {
      if (use.shareOf(holder) > MessageLinks.SHARE && isSent(holder)) {
        List<Row> work =
            requests(
                holder.node().isEmpty() ? use.node() : occupancies.node(holder.node()),
                holder.name());
        messages.linkWork(
            limit, work.isEmpty() && use.shareOf(holder) > MOST ? kills(limit) : work);
        linkCostlyWork(limit, holder, use.shareOf(holder));
      } else if (isSent(holder) && mostOfQueue.equals(Optional.of(holder))) {
        // Short work that comes in bursts holds little, but the others wait behind it.
        messages.linkWork(limit, requests(use.node(), holder.name()));
      }
    }
  }

  /**
   * Links a limit to what a model has counted as making a holder's work costly, or to its cause.
   */
  private void linkCostlyWork(Change limit, Holder holder, double share) {
    records
        .flows()
        .kinds()
        .forEach(
            (kind, rows) -> {
              if (kind.what() == What.EVENT
                  && hasRole(kind.subject(), Role.COSTLY_WORK)
                  && records.flows().node(rows.getFirst().sign().at()).equals(limit.signal.node())
                  && rows.getFirst().bins().getFirst().about().contains(holder.name())) {
                changes.stream()
                    .filter(one -> one.isNew() && one.signal.rows().equals(rows))
                    .findFirst()
                    .ifPresentOrElse(
                        counted -> add(counted, limit, share),
                        () -> messages.linkWork(limit, rows));
              }
            });
  }

  private boolean hasRole(String counter, Role role) {
    return records.run().metrics().metrics(role).stream()
        .anyMatch(one -> one.name().equals(counter));
  }

  /**
   * The kills at a memory limit. Where one piece of work fills it, they carry the cause of that.
   */
  private List<Row> kills(Change limit) {
    List<Row> rows = new ArrayList<>();
    for (Change event : changes) {
      if (event.is(Sort.EVENT)
          && limit.signal.source() instanceof Signal.Full full
          && isMetBy(full.thing(), event.signal)) {
        rows.addAll(event.signal.rows());
      }
    }
    return rows;
  }

  private static boolean isSent(Holder holder) {
    return switch (holder.kind()) {
      case ENDPOINT -> true;
      case QUERY, RECONNECT, MESSAGE, OTHER -> !holder.name().isEmpty();
      default -> false;
    };
  }

  /** The messages that brought some work to a node; all for an empty name. */
  private List<Row> requests(String node, String work) {
    List<Row> rows = new ArrayList<>(records.flows().into(node));
    rows.removeIf(
        row -> !work.isEmpty() && !work.equals(occupancies.work(node, row.sign().subject())));
    return rows;
  }

  /** Whether a sample is of a holder that waited for a change's limit or call. */
  private boolean awaits(SampleKey key, Change cause) {
    if (cause.signal.source() instanceof Signal.Blocked blocked) {
      return blocked.has(key);
    }
    if (cause.signal.source() instanceof Signal.Calling calling) {
      // A call that has its connection no longer waits for one.
      return key.limit().kind() != Occupancy.Kind.POOL
          && key.holder().kind() != Holder.Kind.CALL
          && occupancies.node(key.holder().node()).equals(cause.signal.node())
          && key.awaited() instanceof Awaited.Call call
          && call.target().equals(calling.call().target())
          && call.path().equals(calling.call().path());
    }
    return cause.signal.source() instanceof Signal.Full full
        && full.thing().use() != null
        && (full.thing().use().limit().equals(key.awaited())
            || (key.awaited() == null && computes(key, full.thing().use(), cause.period)));
  }

  /** Whether a holder of workers ran on a full CPU, and held them twice as long as before. */
  private boolean computes(SampleKey held, LimitUse cpu, Window full) {
    Predicate<SampleKey> own = key -> key.holder().equals(held.holder()) && key.awaited() == null;
    Span span = ticks(full);
    if (!isCpu(cpu.kind())
        || isCpu(held.limit().kind())
        || 2 * cpu.in(span).sum(Measure.HELD, own.and(SampleKey::isFull))
            <= cpu.in(span).sum(Measure.HELD, own)) {
      return false;
    }
    LimitUse now = occupancies.of(held.limit(), span).orElseThrow();
    LimitUse before = now.in(new Span(-1, span.after()));
    return (double) now.sum(Measure.HELD, own) * before.sum(Measure.TAKEN, own)
        > 2.0 * before.sum(Measure.HELD, own) * now.sum(Measure.TAKEN, own);
  }

  private static boolean isCpu(Occupancy.Kind kind) {
    return kind == Occupancy.Kind.CPU || kind == Occupancy.Kind.CPU_LIMIT;
  }

  /**
   * Links calls to what their work waited for at a server, or to what turned it away. Samples do
   * not name the caller, so only those count that are left once all other calls have got theirs.
   */
  private void linkServer(Change effect, Sign call, String server) {
    if (effect.is(Sort.FAILURE) && !effect.causes.isEmpty()) {
      return; // the failures carry their cause
    }
    String work = occupancies.work(server, call.subject());
    List<Row> requests = requests(server, work);
    if (work.isEmpty() || call.purpose() == Purpose.CONNECTION) {
      return;
    }
    Set<Sign> asked = new LinkedHashSet<>();
    requests.forEach(
        row ->
            asked.add(
                records.flows().outcome(records.flows().asked(row.sign()), What.ANSWERED, "")));
    List<Row> outcomes = new ArrayList<>();
    asked.forEach(sign -> outcomes.addAll(records.flows().outcomes(sign)));
    List<Row> calls =
        effect.is(Sort.WAIT, Sort.LIMIT) ? records.flows().outcomes(call) : effect.signal.rows();
    if (!asked.contains(records.flows().outcome(call, What.ANSWERED, ""))
        || (asked.size() > 1 && hasFault(effect))) {
      return; // its calls may never have arrived, and work that others gave up is sampled too
    }
    double ticks = ticksTaken(calls, effect.period);
    double otherTicks = ticksTaken(outcomes, effect.period) - ticks;
    boolean isWait = !effect.is(Sort.FAILURE) || call.detail().equals(Flows.TIMED_OUT);
    outcomes.removeIf(row -> row.sign().what() != What.FAILED);
    long failed = effect.period.count(calls);
    long otherFailures = effect.period.count(outcomes) - failed;
    Predicate<SampleKey> own =
        key ->
            key.holder().name().equals(work)
                && occupancies.node(key.holder().node()).equals(server);
    for (Change cause : changes) {
      Window both = cause.period.within(effect.period);
      if (!cause.is(Sort.LIMIT, Sort.WAIT)
          || both.seconds() < MessageLinks.SHARE * effect.period.seconds()) {
        continue;
      }
      double waited =
          isWait && ticks > 0 && otherTicks >= 0
              ? (samples(cause, server, own, false, ticks(both)) - otherTicks) / ticks
              : 0;
      double refused =
          effect.is(Sort.FAILURE) && otherFailures >= 0
              ? (double) (samples(cause, server, own, true, ticks(both)) - otherFailures) / failed
              : 0;
      add(cause, effect, Math.max(waited, refused));
    }
  }

  /** The time that the calls took which ended in a period, in ticks. */
  private double ticksTaken(List<Row> outcomes, Window period) {
    Course ended = Course.counted(records.run(), outcomes);
    return Arrays.stream(ended.seconds, ended.first(period), ended.end(period)).sum()
        * 1e9
        / records.run().tickLength().toNanos();
  }

  /** Whether a fault acted on the sender of some calls meanwhile. */
  private boolean hasFault(Change calls) {
    Set<String> sender =
        new TreeSet<>(List.of(calls.signal.node(), Reference.owner(calls.signal.node())));
    for (DoneStep step : steps) {
      if (step.isFault()
          && step.touches(sender, records.run().graph())
          && step.at().compareTo(calls.period.to()) < 0
          && (step.over() == null || step.over().compareTo(calls.period.from()) > 0)) {
        return true;
      }
    }
    return false;
  }

  /**
   * The samples of some work that waited for a change's limit or call, or was turned away by it.
   */
  private long samples(
      Change cause, String server, Predicate<SampleKey> work, boolean isRefusal, Span span) {
    long sum = 0;
    if (cause.signal.source() instanceof Signal.Full full && full.thing().use() != null) {
      sum = full.thing().use().in(span).sum(isRefusal ? Measure.REFUSED : Measure.WAITING, work);
    }
    for (LimitUse workers : isRefusal ? List.<LimitUse>of() : occupancies.of(server, span)) {
      sum =
          Math.max(
              sum,
              workers.limitsThreads() || workers.kind() == Occupancy.Kind.CONNECTIONS
                  ? workers.sum(Measure.HELD, work.and(key -> awaits(key, cause)))
                  : 0);
    }
    return sum;
  }
}
