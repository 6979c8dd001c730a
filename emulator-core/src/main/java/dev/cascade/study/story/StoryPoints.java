package dev.cascade.study.story;

import dev.cascade.engine.check.Cues;
import dev.cascade.engine.check.TurnEffect;
import dev.cascade.engine.story.RunningStory;
import dev.cascade.engine.story.RunningStory.Phase;
import dev.cascade.engine.story.StoryPlan.Mode;
import dev.cascade.fault.Fault;
import dev.cascade.fault.ProgramFault;
import dev.cascade.fault.ProgramFault.Moment;
import dev.cascade.fault.Target;
import dev.cascade.node.HostInfo;
import dev.cascade.study.story.Point.Draft;
import dev.cascade.study.story.Point.Kind;
import dev.cascade.study.story.Point.Trigger;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** The strategy of a story: each fault that fits, at each step of its run without a fault. */
final class StoryPoints {
  /** A fault of a connection waits this long for its write, which comes in the same instant. */
  private static final Duration WAIT = Duration.ofMillis(1);

  /** A step ends a piece of work if its host has no other this soon. */
  private static final long PAUSE_NANOS = 1_000_000_000;

  /** A power cut after a step lets that arrive, also if it is sent in pieces; a guess. */
  private static final long DELIVERY_NANOS = 10_000_000;

  private final StoryTerms terms;
  private final Mode mode;
  private final List<RunningStory.Rest> rests;
  private final Set<StoryRow> changes;
  private final StepNames names;
  private final Map<Trigger, Ranked> byTrigger = new LinkedHashMap<>();

  /** The order in which points are tried. */
  private enum Rank {
    KILL_AFTER_CHANGE,
    KILL_OR_LOSS_BESIDE_CHANGE,
    BESIDE_CHANGE,
    PLAIN,
    /** At a login, a part of a message or a line of a log. */
    MINOR
  }

  private record Ranked(Draft draft, Rank rank) {}

  /** A step of a host, which has sent or received it. */
  private record Step(StoryRow row, boolean isIncoming, boolean isChange, boolean followsChange) {}

  private StoryPoints(StoryTerms terms, Mode mode, StoryWatch watch) {
    List<StoryRow> steps = stepsOf(watch, terms);
    this.terms = terms;
    this.mode = mode;
    this.rests = watch.story().rests();
    this.changes = Changes.among(steps);
    changes.removeIf(watch.proofs()::leavesNothing); // as an UPDATE of no row
    changes.addAll(watch.proofs().hiddenChanges(steps, changes));
    this.names = new StepNames(steps, terms);
  }

  /** The rows of a run at which faults can fall. */
  static List<StoryRow> stepsOf(StoryWatch watch, StoryTerms terms) {
    return watch.steps().rows().stream()
        .filter(row -> !row.isOwn() || row.seen().isReply())
        .filter(
            row ->
                row.setting.phase() == Phase.ACTING
                    || (row.setting.phase() == Phase.LEADING && terms.names(row.seen().sender())))
        .toList();
  }

  /**
   * Returns the points in the order in which they are tried: those beside lasting changes first.
   *
   * @param canRestart whether a host's model has a stop signal
   * @param before the number of points in other runs of the story
   */
  static List<Point> of(
      StoryTerms terms, Mode mode, StoryWatch watch, Predicate<HostInfo> canRestart, int before) {
    StoryPoints points = new StoryPoints(terms, mode, watch);
    stepsOf(watch, terms).stream()
        .collect(Collectors.groupingBy(points::hostOf, LinkedHashMap::new, Collectors.toList()))
        .forEach((host, rows) -> points.addFor(host, rows, canRestart.test(host)));
    List<Ranked> all =
        points.byTrigger.values().stream()
            .sorted(
                Comparator.comparing(Ranked::rank)
                    .thenComparing(one -> one.draft.write(), SeenEffect.ORDER))
            .toList();
    List<Point> numbered = new ArrayList<>();
    for (Ranked one : all) {
      boolean looksAhead =
          before == 0
              && (numbered.isEmpty()
                  || one.rank.compareTo(Rank.BESIDE_CHANGE) < 0
                  || (one.rank == Rank.BESIDE_CHANGE && all.get(0).rank == one.rank));
      numbered.add(
          new Point(
              before + numbered.size() + 1,
              mode,
              one.draft,
              looksAhead,
              one.rank.compareTo(Rank.BESIDE_CHANGE) <= 0));
    }
    return numbered;
  }

  private HostInfo hostOf(StoryRow row) {
    return terms.names(row.seen().sender()) ? row.seen().sender() : row.seen().receiver();
  }

  /**
   * A stretch is what a host does from one lasting change up to the next, or to new work. It has
   * one outage of each peer, and another at the first step that would get under half of it.
   */
  private void addFor(HostInfo host, List<StoryRow> rows, boolean canRestart) {
    Map<String, Long> nextOutages = new TreeMap<>();
    boolean followsChange = false;
    for (int i = 0; i < rows.size(); i++) {
      StoryRow row = rows.get(i);
      if (row.setting.phase() == Phase.LEADING) {
        addHolds(new Step(row, false, false, false));
        continue;
      }
      boolean isIncoming = !row.seen().sender().equals(host);
      boolean isChange = isIncoming || row.hasFoundWork || changes.contains(row);
      Step step = new Step(row, isIncoming, isChange, followsChange);
      boolean isFirst = i == 0 || rows.get(i - 1).setting.rests() != row.setting.rests();
      StoryRow next =
          rows.subList(i + 1, rows.size()).stream()
              .filter(later -> later.seen().sender().equals(host))
              .findFirst()
              .orElse(null);
      if (!isIncoming) {
        addKills(step, next);
      }
      if (canRestart) {
        addSignals(step, host, isFirst && !isIncoming, next);
      }
      if (isFirst) {
        nextOutages.clear();
      }
      if (row.seen().isOnConnection()) {
        addLosses(step);
        HostInfo server = row.seen().isReply() ? row.seen().sender() : row.seen().receiver();
        long nowNanos = row.first().timeNanos();
        if (!server.equals(host) && nowNanos >= nextOutages.getOrDefault(server.name(), 0L)) {
          nextOutages.put(server.name(), nowNanos + terms.outage().toNanos() / 2);
          Fault outage = new ProgramFault.Outage(Target.of(server.name()), terms.outage());
          add(step, row.seen(), Kind.OUTAGE, Trigger.before(row.first(), outage));
        }
      }
      if (isChange) {
        nextOutages.clear();
      }
      followsChange = isChange;
    }
  }

  private void addHolds(Step step) {
    if (step.row.seen().isOnConnection()) {
      SeenEffect write = step.row.seen();
      add(step, write, Kind.HOLD, delayAt(write, terms.hold()));
    }
  }

  /** Kills the program that has an effect, and starts it again. */
  static Fault.Crash killOf(SeenEffect seen) {
    TurnEffect effect = seen.effect();
    String program = effect.host().name() + "/" + effect.process().process().split("/", 2)[0];
    return new Fault.Crash(Target.of(program), RunningStory.DOWNTIME);
  }

  private void addKills(Step step, @Nullable StoryRow next) {
    SeenEffect last = step.row.seen();
    Fault.Crash kill = killOf(last);
    Fault.Crash cut = new Fault.Crash(writerOf(last), RunningStory.DOWNTIME);
    for (SeenEffect write : step.row.cuts()) {
      add(step, write, Kind.KILL, Trigger.before(write, kill));
      add(step, write, Kind.POWER_CUT, Trigger.before(write, cut));
    }
    if (next == null || next.first().timeNanos() - last.timeNanos() >= PAUSE_NANOS) {
      add(step, last, Kind.KILL_AFTER, new Trigger(kill, last.timeNanos() + 1, null));
      add(
          step,
          last,
          Kind.POWER_CUT_AFTER,
          new Trigger(cut, last.timeNanos() + DELIVERY_NANOS, null));
    }
  }

  /** The signal comes as each stretch begins, when the program has seen the change before it. */
  private void addSignals(Step step, HostInfo host, boolean isFirst, @Nullable StoryRow next) {
    Point.Restart restart = Point.Restart.of(host.name());
    SeenEffect last = step.row.seen();
    if (isFirst) {
      long timeNanos = step.row.first().timeNanos() - 1;
      add(step, last, Kind.SIGTERM, new Trigger(restart, timeNanos, null));
    }
    if (step.isChange) {
      long timeNanos = step.row.lastNanos() + StepFilter.WORK_NANOS;
      if (next != null && next.first().timeNanos() > step.row.lastNanos()) {
        timeNanos = Math.min(timeNanos, next.first().timeNanos() - 1);
      } else if (next != null) {
        timeNanos = step.row.lastNanos() + 1;
      }
      add(step, last, Kind.SIGTERM_AFTER, new Trigger(restart, timeNanos, null));
    }
  }

  private void addLosses(Step step) {
    StoryRow row = step.row;
    SeenEffect last = row.seen();
    for (SeenEffect write : row.cuts()) {
      add(
          step,
          write,
          last.isReply() ? Kind.LOST_REPLY : Kind.LOST_REQUEST,
          Kind.LOST_REQUEST.words,
          resetAt(write));
    }
    SeenEffect reply = step.isIncoming ? null : row.reply().map(StoryRow::first).orElse(null);
    if (reply != null) {
      add(step, last, Kind.LOST_REPLY, resetAt(reply));
    } else if (row.setting.isToModel() && !last.isReply()) {
      ProgramFault.Reset reset =
          new ProgramFault.Reset(
              writerOf(last), readerOf(last), Moment.BEFORE_REPLY, terms.delay());
      add(step, last, Kind.LOST_REPLY, new Trigger(reset, last.timeNanos(), null));
    }
    add(step, last, Kind.DELAY, delayAt(last, terms.delay()));
    if (reply != null && row.hasFoundWork) {
      add(step, last, Kind.DELAYED_REPLY, delayAt(reply, terms.delay()));
    }
    if (!step.isIncoming && row.beginsHttpRequest()) {
      Fault refusal = new ProgramFault.Unavailable(writerOf(last), readerOf(last), WAIT);
      add(step, last, Kind.HTTP_503, Trigger.before(row.first(), refusal));
    }
  }

  private static Trigger resetAt(SeenEffect write) {
    return Trigger.before(
        write, new ProgramFault.Reset(writerOf(write), readerOf(write), momentOf(write), WAIT));
  }

  private static Trigger delayAt(SeenEffect write, Duration longest) {
    return Trigger.before(
        write,
        new ProgramFault.Hold(writerOf(write), readerOf(write), momentOf(write), longest, WAIT));
  }

  private static Moment momentOf(SeenEffect write) {
    return write.isReply() ? Moment.BEFORE_REPLY : Moment.BEFORE_REQUEST;
  }

  private static Target writerOf(SeenEffect write) {
    return Target.of(write.sender().name());
  }

  private static Target readerOf(SeenEffect write) {
    return Target.of(write.receiver().name());
  }

  private void add(Step step, SeenEffect write, Kind kind, Trigger trigger) {
    add(step, write, kind, kind.words, trigger);
  }

  /** The loss of a reply between two named programs is one point, with its request's name. */
  private void add(Step step, SeenEffect write, Kind kind, String words, Trigger trigger) {
    int rest = step.row.setting.rests();
    boolean isWanted =
        kind == Kind.HOLD || (mode == Mode.AS_WRITTEN && terms.kinds().contains(kind));
    if (!isWanted || (rest < rests.size() && trigger.timeNanos() >= rests.get(rest).endNanos())) {
      return;
    }
    String start =
        (kind != Kind.HOLD ? "" : mode == Mode.SWAPPED ? "second attempt: " : "first attempt: ")
            + words
            + " ";
    Draft draft =
        new Draft(
            step.row,
            write,
            kind,
            start + names.nameOf(write),
            start + names.lastingNameOf(write),
            trigger);
    byTrigger.merge(
        trigger,
        new Ranked(draft, rankOf(step, write, kind)),
        (one, other) ->
            SeenEffect.ORDER.compare(other.draft.write(), one.draft.write()) < 0 ? other : one);
  }

  private static Rank rankOf(Step step, SeenEffect write, Kind kind) {
    boolean isLast = write.equals(step.row.seen());
    boolean followsChange = step.followsChange && write.equals(step.row.first());
    if (followsChange && kind == Kind.KILL) {
      return Rank.KILL_AFTER_CHANGE;
    } else if (isLast
        ? step.isChange || step.followsChange
        : followsChange && kind.preventsStep()) {
      return kind.isKillOrLoss() ? Rank.KILL_OR_LOSS_BESIDE_CHANGE : Rank.BESIDE_CHANGE;
    }
    return write.isRoutine() || write.effect().kind() == Cues.Kind.WRITE ? Rank.MINOR : Rank.PLAIN;
  }
}
