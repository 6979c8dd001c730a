package dev.cascade.run.method;

import dev.cascade.engine.Engine;
import dev.cascade.engine.check.Cues;
import dev.cascade.engine.check.Patterns;
import dev.cascade.engine.check.ProgramLife;
import dev.cascade.engine.check.TurnEffect;
import dev.cascade.engine.check.UsersWrites;
import dev.cascade.fault.FaultKind;
import dev.cascade.fault.FaultSpace;
import dev.cascade.node.Address;
import dev.cascade.property.SteadyState;
import dev.cascade.property.SteadyStateCheck;
import dev.cascade.random.RandomStream;
import dev.cascade.run.Design;
import dev.cascade.run.MetricVocabulary;
import dev.cascade.scenario.DrawnFault;
import dev.cascade.scenario.DrawnSteps;
import dev.cascade.scenario.MethodStep;
import dev.cascade.scenario.Scenario;
import dev.cascade.scenario.Timing;
import dev.cascade.scenario.TopologyEntry;
import dev.cascade.schedule.Branch;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Objects;
import java.util.function.Consumer;
import java.util.function.ToIntFunction;
import org.jspecify.annotations.Nullable;

/**
 * Draws a run's faults while it goes on: at uniform times, right after cues, inside turns, and soon
 * after the start or end of another fault. Each is done as a step at its time, so the scenario with
 * these steps has the same history. The weights are guesses, as in {@link FaultChoice}.
 *
 * <p>At each branch of the run's schedule it draws its weights anew, from that branch's seed. No
 * draw before a branch depends on it.
 */
final class FaultDraw {

  /** Draws follow the steps of their instant, also those that were drawn inside the turn before. */
  private static final int FIRST_PLACE = 1 << 29;

  private final Scenario scenario;
  private final Engine engine;
  private final Agenda agenda;
  private final Consumer<MethodStep> perform;
  private final FaultSpace space;
  private final FaultChoice choice;
  private final CrashPoints points;
  private final List<String> transactional;
  private final long periodNanos;
  private final long untilNanos;

  /** The branches that have not begun. */
  private final Deque<Branch> branches = new ArrayDeque<>();

  /** The branch that has begun, and waits for its crash point. */
  private @Nullable Branch aim;

  private RandomStream random;
  private EffectLottery lottery;
  private CueLottery cues;
  private int place = FIRST_PLACE;
  private long interruptedNanos = -1;
  private final boolean awaitsRestarts;
  private final boolean isIndependent;
  private boolean isSystemUp;

  FaultDraw(
      Scenario scenario, Engine engine, Agenda agenda, Calm calm, Consumer<MethodStep> perform) {
    this.space = Objects.requireNonNull(scenario.faults());
    Timing timing = scenario.timing();
    long fromNanos = beginNanos(scenario);
    this.scenario = scenario;
    this.engine = engine;
    this.agenda = agenda;
    this.perform = perform;
    this.random = engine.random("drawn faults");
    this.untilNanos = timing.warmup().plus(space.period(timing.measured())).toNanos();
    this.periodNanos = Math.max(1_000_000, untilNanos - fromNanos); // an empty period draws nothing
    for (Branch branch : DrawnSteps.branches(scenario)) {
      long atNanos = Math.max(fromNanos, branch.at().toNanos());
      if (atNanos < untilNanos) {
        branches.add(
            new Branch(
                Duration.ofNanos(atNanos),
                branch.seed(),
                atNanos > fromNanos ? branch.host() : "",
                atNanos > fromNanos && branch.isCrashPoint()));
        agenda.addStep(atNanos, place++, this::branch);
      }
    }
    if (timing.schedule() != null) { // as each run of a search has
      engine
          .inspection()
          .watch(
              new Patterns(
                  branches.isEmpty() ? fromNanos : branches.getLast().at().toNanos(), untilNanos));
    }
    this.isIndependent = branches.isEmpty();
    this.choice =
        new FaultChoice(scenario, random, calm, engine, periodNanos, untilNanos, branches);
    this.points = new CrashPoints(space, engine, choice);
    this.lottery = new EffectLottery(engine.random("drawn effects"), fromNanos, periodNanos);

    this.awaitsRestarts = engine.random("drawn waits").chance(2.0 / 3);
    List<String> own = Design.ownEntries(scenario);
    this.transactional =
        scenario.topology().stream()
            .filter(entry -> !own.contains(entry.name()) && !(entry.model() instanceof UsersWrites))
            .map(TopologyEntry::name)
            .toList();
    this.cues = new CueLottery(random, fromNanos, periodNanos / 2, periodNanos, space.perRun());
    planLast();
    planUniform(fromNanos, (int) StrictMath.pow(1 + space.perRun() / 2.0, random.nextDouble()));
  }

  private void planLast() {
    if (random.chance(0.5) && branches.isEmpty()) {
      Duration rest = scenario.timing().duration().minusNanos(untilNanos);
      agenda.addStep(
          untilNanos + 1, place++, () -> inject(choice.last(random, engine.hosts(), rest)));
    }
  }

  private long grainNanos() {
    return periodNanos < 1_000_000_000 ? 1_000 : 1_000_000;
  }

  private void planUniform(long fromNanos, int faults) {
    long grainNanos = grainNanos();
    for (int i = 0; i < faults; i++) {
      plan(
          fromNanos + grainNanos * (1 + random.nextLong(periodNanos / grainNanos - 1)),
          List.of(),
          random);
    }
    // At a uniform time, a rolling restart is often cut short, or does not fit. Some runs keep
    // that risk, so that an upgrade also meets a system that has run for long.
    if (choice.mayDraw(FaultKind.Type.ROLLING_RESTART) && random.chance(0.75)) {
      plan(
          fromNanos + grainNanos * (1 + random.nextLong(periodNanos / grainNanos / 8)),
          List.of(),
          random);
    }
  }

  /**
   * Begins the next branch: at a crash point, with faults near a host's rare state, or with a
   * storm.
   */
  private void branch() {
    Branch branch = branches.remove();
    long nowNanos = branch.at().toNanos();
    aim = branch.isCrashPoint() ? branch : null;
    if (aim != null) {
      cues.spendAll();
      lottery.spendAll();
      return;
    }
    random = RandomStream.of(branch.seed());
    lottery = new EffectLottery(random.fork("effects"), nowNanos, periodNanos);
    cues =
        new CueLottery(
            random,
            nowNanos,
            branch.host().isEmpty() ? periodNanos / 2 : 1,
            periodNanos,
            space.perRun());
    planLast();
    if (branch.host().isEmpty()) {
      beginStorm(nowNanos);
      return;
    }
    Storm storm = choice.storm();
    if (storm != null && random.chance(0.6)) {
      planStorm(nowNanos, storm);
    } else {
      choice.preferOutages(random);
    }
    if (random.chance(0.7)) {
      plan(nowNanos, List.of(branch.host()), random);
    }
    for (int i = random.nextInt(4); i > 0; i--) {
      plan(nowNanos + FaultChoice.time(random, periodNanos / 3, 0.1), List.of(), random);
    }
  }

  private void beginStorm(long nowNanos) {
    Storm storm = Storm.draw(random, space, engine.hosts(), periodNanos);
    choice.follow(storm);
    planLasting(nowNanos + grainNanos(), storm);
    planStorm(nowNanos, storm);
  }

  /** Faults at cues would often use up the run's faults in its first moments. */
  private void planStorm(long nowNanos, Storm storm) {
    if (random.chance(0.7)) {
      cues.spendAll();
    }
    if (random.chance(0.7)) {
      lottery.spendAll();
    }
    planUniform(nowNanos, storm.faults());
  }

  private void planLasting(long timeNanos, Storm storm) {
    plan(
        timeNanos,
        () -> {
          if (mustWait(timeNanos)) {
            planLasting(timeNanos + periodNanos / 20, storm);
            return;
          }
          inject(choice.lasting(storm, FaultKind.Type.LATENCY, timeNanos, engine.hosts()));
          inject(choice.lasting(storm, FaultKind.Type.LOSS, timeNanos, engine.hosts()));
          endPatternsIfSpent(timeNanos);
        });
  }

  /** The steady state is tested before the first fault, so its probes must have their data. */
  private static long beginNanos(Scenario scenario) {
    long warmup = scenario.timing().warmup().toNanos();
    SteadyState steady = scenario.steadyState();
    return steady == null
        ? warmup
        : warmup
            + scenario.timing().sampling().toNanos()
            + new SteadyStateCheck(steady, MetricVocabulary.vocabulary(scenario))
                .longestWindowNanos();
  }

  /**
   * No fault falls before all programs have been ready. Most runs also wait after a restart, whose
   * rare messages would attract all further faults.
   */
  private boolean mustWait(long nowNanos) {
    boolean isStartingUp = !isSystemUp && engine.inspection().hasProgram(ProgramLife::isStartingUp);
    isSystemUp = !isStartingUp && nowNanos > 0; // at first, some hosts have yet to boot
    return isStartingUp
        || (awaitsRestarts && engine.inspection().hasProgram(ProgramLife::isUnready));
  }

  List<DrawnFault> drawn() {
    return choice.drawn();
  }

  /**
   * Draws a fault that begins before an effect, at most one in an instant; null for none.
   *
   * @param earlier the effects of this instant
   * @param passed counts those of them that a fault's step must let pass
   */
  @Nullable MethodStep before(
      long nowNanos,
      TurnEffect effect,
      List<TurnEffect> earlier,
      ToIntFunction<DrawnFault> passed) {
    if (nowNanos == interruptedNanos
        || mustWait(nowNanos)
        || splitsTransaction(effect, earlier)
        || syncsOneWrite(effect, earlier)
        || !picks(nowNanos, effect, earlier)) {
      return null;
    }
    DrawnFault fault = choice.inside(lottery.random(), nowNanos, engine.hosts(), effect, passed);
    if (fault == null) {
      return null;
    }
    interruptedNanos = nowNanos;
    lottery.spend();
    if (aim != null) {
      aim = null;
      choice.drawOnly(space.kinds());
    }
    planFollowers(fault);
    return fault.step(DrawnSteps.name(drawn().size() - 1), scenario);
  }

  private boolean picks(long nowNanos, TurnEffect effect, List<TurnEffect> earlier) {
    if (isIndependent) {
      points.note(nowNanos, effect, earlier);
    }
    List<FaultKind> aimed = aim == null ? List.of() : points.aimedBy(aim, effect, earlier);
    if (aimed.isEmpty()) {
      return lottery.picks(nowNanos, effect, earlier);
    }
    choice.drawOnly(aimed);
    return true;
  }

  /**
   * A crash before the sync of a single write equals one before the write or after the sync, but
   * would part the write from its published state. Only a kill and a later crash make it differ.
   */
  private boolean syncsOneWrite(TurnEffect effect, List<TurnEffect> earlier) {
    if (effect.kind() != Cues.Kind.SYNC || effect.isObserved() || choice.killsAndCrashes()) {
      return false;
    }
    List<Cues.Kind> own =
        earlier.stream()
            .filter(one -> one.process().equals(effect.process()))
            .map(TurnEffect::kind)
            .toList();
    return own.subList(own.lastIndexOf(Cues.Kind.SYNC) + 1, own.size())
        .equals(List.of(Cues.Kind.WRITE));
  }

  /** See {@link UsersWrites}. */
  private boolean splitsTransaction(TurnEffect effect, List<TurnEffect> earlier) {
    return effect.kind() == Cues.Kind.WRITE
        && transactional.contains(effect.host().entry())
        && earlier.stream()
            .anyMatch(
                one -> one.kind() == Cues.Kind.WRITE && one.process().equals(effect.process()));
  }

  /** May plan a fault for right after a cue. */
  void after(
      long nowNanos, Cues.Kind kind, String label, Address process, @Nullable Address receiver) {
    if (cues.isSpent() || nowNanos >= untilNanos || mustWait(nowNanos)) {
      return;
    }
    RandomStream choices = cues.picks(nowNanos, kind, label, process);
    if (choices != null) {
      plan(
          nowNanos + (choices.chance(0.6) ? 1 : FaultChoice.time(choices, periodNanos / 50, 0.5)),
          receiver == null ? List.of(process.host()) : List.of(process.host(), receiver.host()),
          choices);
    }
  }

  private void plan(long timeNanos, List<String> suspects, RandomStream choices) {
    plan(timeNanos, () -> draw(timeNanos, suspects, choices));
  }

  private void plan(long timeNanos, Runnable draw) {
    Branch next = branches.peek();
    // A fault in the instant of a crash point may have led to it.
    long endNanos = next == null ? untilNanos : next.at().toNanos() + (next.isCrashPoint() ? 1 : 0);
    if (timeNanos < endNanos) {
      agenda.addStep(timeNanos, place++, draw);
    }
  }

  private void draw(long nowNanos, List<String> suspects, RandomStream choices) {
    if (mustWait(nowNanos)) {
      plan(nowNanos + 1 + random.nextLong(untilNanos - nowNanos), suspects, choices);
      return;
    }
    DrawnFault fault =
        choice.next(choices, nowNanos, engine.hosts(), engine::processesOn, suspects);
    if (fault == null) {
      return;
    }
    inject(fault);
    planFollowers(fault);
  }

  /** A branch after the last allowed fault could draw nothing. */
  private void endPatternsIfSpent(long nowNanos) {
    if (drawn().size() == space.perRun()) {
      engine.inspection().patterns().endAt(nowNanos);
    }
  }

  private void planFollowers(DrawnFault fault) {
    endPatternsIfSpent(fault.at().toNanos());
    for (long edgeNanos : new long[] {fault.at().toNanos(), FaultChoice.endOf(fault)}) {
      if (choice.storm() == null && cues.isFollowed()) {
        plan(edgeNanos + FaultChoice.time(random, periodNanos / 8, 0.4), List.of(), random);
      }
    }
  }

  private void inject(@Nullable DrawnFault last) {
    if (last != null) {
      perform.accept(last.step(DrawnSteps.name(drawn().size() - 1), scenario));
    }
  }
}
