package dev.cascade.study.story;

import dev.cascade.engine.check.TurnEffect;
import dev.cascade.engine.story.Attempt;
import dev.cascade.engine.story.RunningStory;
import dev.cascade.fault.Fault;
import dev.cascade.fault.ProgramFault;
import dev.cascade.study.story.Point.Trigger;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;

/** Gives each try of a chain's run its fault, and tells afterwards which tries were harmless. */
final class ChainWatch {
  final ChainTraffic traffic;
  private final Chain chain;
  private final Set<Long> listed;
  private final List<Trigger> triggers = new ArrayList<>();

  /** The tries whose step the next one has sent again. */
  private final BitSet resent = new BitSet();

  /**
   * The connections that a fault has taken, each with the place of the first write that is lost.
   */
  private final Map<Object, Integer> lost = new LinkedHashMap<>();

  /** Takes the run that has listed the chain's points. */
  ChainWatch(Chain chain, StoryRun listing) {
    this.chain = chain;
    this.listed =
        listing.watch.steps().rows().stream()
            .filter(row -> row.setting.attempts() == chain.attempt())
            .map(row -> row.first().identity.content())
            .collect(Collectors.toCollection(TreeSet::new));
    this.traffic = new ChainTraffic(chain, listing);
  }

  /** Takes a client's write that is about to happen. */
  void before(SeenEffect seen, TurnEffect.Stream stream, RunningStory story) {
    int open = story.repeater().openTry();
    if (!isDue(open, story)) {
      return;
    } else if (open > 0 && isStepOf(chain.linkOf(open - 1), seen)) {
      resent.set(open - 1);
    }
    Point link = chain.linkOf(triggers.size());
    if (isStepOf(link, seen)) {
      Fault fault = (Fault) link.trigger().action();
      triggers.add(Trigger.before(seen, fault));
      story.injectBefore(seen.effect(), fault);
      if (link.kind() != Point.Kind.DELAY) {
        lost.put(stream.connection(), seen.index);
      } else if (chain.isInOneTry() && triggers.size() > 1) {
        story.allow(((ProgramFault.Hold) fault).hold());
      }
    }
  }

  /**
   * Takes a server's write. Until a delay is over, the server's own work is none of its request.
   */
  void beforeReply(RunningStory story) {
    if (!triggers.isEmpty() && chain.linkOf(0).kind() == Point.Kind.DELAY) {
      Objects.requireNonNull(triggers.getLast().before()).heldUntilNanos = story.faultEndNanos();
    }
  }

  /** Two delays at once would keep the order that each one alone changes. */
  private boolean isDue(int openTry, RunningStory story) {
    return chain.isInOneTry()
        ? openTry == 0
            && triggers.size() < chain.faults()
            && story.nowNanos() >= story.faultEndNanos()
        : openTry == triggers.size();
  }

  private boolean isStepOf(Point link, SeenEffect seen) {
    SeenEffect own = link.step().first();
    return seen.sender().equals(own.sender())
        && seen.receiver().equals(own.receiver())
        && seen.identity.is(own.identity, listed);
  }

  /** The faults that have met their steps, as those of a scenario. */
  List<Trigger> triggers() {
    return List.copyOf(triggers);
  }

  /** Whether the rest of the run can show nothing, as a try has taken another course. */
  boolean isBroken(RunningStory story) {
    List<Attempt> tries = story.repeater().tries();
    boolean hasEnded = !tries.isEmpty() && tries.getLast().hasEnded();
    return chain.isInOneTry()
        ? !triggers.isEmpty()
            && (traffic.hasOtherWork() || (hasEnded && triggers.size() < chain.faults()))
        : tries.size() > 1 && hasEnded && tries.getLast().failure().isEmpty();
  }

  /** Whether a try has failed without its fault, as that of a service whose pool is used up. */
  boolean isStuck(RunningStory story) {
    List<Attempt> tries = story.repeater().tries();
    return !triggers.isEmpty() && tries.size() > triggers.size() && tries.getLast().isStuck();
  }

  /** Returns the tries that have failed at their fault, and changed nothing. */
  BitSet harmlessTries(StoryRun run) {
    List<Attempt> tries = run.story().repeater().tries();
    BitSet harmless = new BitSet();
    for (int i = 0; i < triggers.size(); i++) {
      Attempt one = tries.get(i);
      boolean isLast = i == tries.size() - 1;
      // A step that does not come again may have left its failure in a cache.
      boolean isForgotten = isLast || resent.get(i);
      harmless.set(
          i,
          one.failure().isPresent()
              && !one.hasFailedAssertion()
              && isForgotten
              && isHarmless(run, one, isLast ? one.endNanos() : tries.get(i + 1).begunNanos()));
    }
    return harmless;
  }

  /**
   * Whether a try's fault has ended the only connection that it has used. On any other, a later try
   * could release a lock or a transaction that it has left. The check sees what the last has left.
   */
  boolean leavesNoSession(int number, RunningStory story) {
    List<Attempt> tries = story.repeater().tries();
    if (number == tries.size() - 1) {
      return true;
    }
    Trigger fault = triggers.get(number);
    SeenEffect write = Objects.requireNonNull(fault.before());
    long quietNanos =
        tries.get(number + 1).begunNanos() - story.repeater().pauseAfter(number).toNanos();
    boolean isClosed = // a delay ends early once its client has closed the connection
        !(fault.action() instanceof ProgramFault.Hold delay)
            || quietNanos - fault.timeNanos() < delay.hold().toNanos();
    return isClosed
        && traffic.hasUsedOnly(
            number, Objects.requireNonNull(write.effect().stream()).connection());
  }

  /** Whether no stored failure explains the last try, unless it is in a mapped file. */
  boolean isHarmlessBeforeLastTry(StoryRun run) {
    List<Attempt> tries = run.story().repeater().tries();
    return showsNoHarm(run, tries.getFirst(), tries.getLast().begunNanos());
  }

  /** Whether the last try has failed, and nothing may have lasted until the system had settled. */
  boolean isHarmlessToTheEnd(StoryRun run) {
    List<Attempt> tries = run.story().repeater().tries();
    return tries.getLast().failure().isPresent()
        && run.story().rests().stream()
            .filter(rest -> rest.endNanos() > tries.getLast().endNanos())
            .findFirst()
            .filter(rest -> isHarmless(run, tries.getFirst(), rest.endNanos()))
            .isPresent();
  }

  private boolean isHarmless(StoryRun run, Attempt from, long untilNanos) {
    return run.watch.proofs().seesAllChanges() && showsNoHarm(run, from, untilNanos);
  }

  private boolean showsNoHarm(StoryRun run, Attempt from, long untilNanos) {
    return run.watch.proofs().harmsIn(from.begunNanos(), untilNanos, this::isExcused).isEmpty();
  }

  private boolean isExcused(StoryRow row) {
    TurnEffect.Stream stream = row.first().effect().stream();
    return Chain.isCallOf(chain.links().getFirst(), row)
        || (stream != null
            && lost.getOrDefault(stream.connection(), Integer.MAX_VALUE) <= row.first().index);
  }
}
