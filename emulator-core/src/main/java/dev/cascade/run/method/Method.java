package dev.cascade.run.method;

import dev.cascade.engine.Engine;
import dev.cascade.engine.check.ProgramFaults;
import dev.cascade.engine.check.RunsStories;
import dev.cascade.engine.check.TurnEffect;
import dev.cascade.fault.Fault;
import dev.cascade.fault.ProgramFault;
import dev.cascade.fault.Target;
import dev.cascade.metrics.Readings;
import dev.cascade.node.HostInfo;
import dev.cascade.node.Operation;
import dev.cascade.node.Reconfigurable;
import dev.cascade.node.internal.Failover;
import dev.cascade.node.internal.MovingName;
import dev.cascade.property.CompiledProperty;
import dev.cascade.property.MonitorState;
import dev.cascade.property.Occurrence;
import dev.cascade.property.PropertySpec;
import dev.cascade.property.PropertyWatch;
import dev.cascade.property.Vocabulary;
import dev.cascade.random.DurationText;
import dev.cascade.run.Blueprint;
import dev.cascade.run.JournalEntry;
import dev.cascade.run.MetricVocabulary;
import dev.cascade.run.MissedFault;
import dev.cascade.run.RunJournal;
import dev.cascade.run.UnsupportedScenarioException;
import dev.cascade.scenario.DrawnFault;
import dev.cascade.scenario.DrawnSteps;
import dev.cascade.scenario.FaultReach;
import dev.cascade.scenario.MethodStep;
import dev.cascade.scenario.Scenario;
import dev.cascade.scenario.TopologyEntry;
import dev.cascade.search.FailedHosts;
import dev.cascade.search.FaultDraw;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * The timeline of a run: faults and operators act while the engine is stopped, each exactly at its
 * virtual time. An operator looks at every tick, like somebody in front of a dashboard, and acts
 * once, unless the step has more {@code times}.
 */
public final class Method {
  /** The journal lists this many affected names, then only their count. */
  private static final int AFFECTED_SHOWN = 12;

  /** The field of a step that reached nothing. */
  private static final String NOTE = "note";

  /** The field of a step that began inside a turn: the effect that it came before. */
  public static final String BEFORE = "before";

  /** The field of a failover that says where the name went, as in {@code to db-2}. */
  public static final String MOVED = "moved";

  /** The fields of a fault of programs: the last thing that it met, when, and how many it met. */
  public static final String MET = "met";

  public static final String MET_AT = "metAt";
  public static final String MET_COUNT = "metCount";

  private static final int ROLLBACKS = 1 << 30;

  private Scenario scenario;
  private final Engine engine;
  private final Targets targets;
  private final Blueprint blueprint;
  private final HostFaults hostFaults;
  private final Stoppages stoppages;
  private final Quorums quorums = new Quorums();
  private final Misses misses;
  private final RequestWatches watches;
  private final RunJournal journal;
  private final Consumer<Occurrence> events;
  private final Agenda agenda = new Agenda();
  private final List<MethodStep> waiting = new ArrayList<>();
  private final PropertyWatch visible;
  private final @Nullable FaultDraw draw;
  private final @Nullable FailedHosts replayed;
  private final Calm calm;
  private final Interruptions interruptions;
  private final List<Runnable> lastNotes = new ArrayList<>(); // one for each fault of programs
  private int storySteps;
  private final Set<String> seen = new TreeSet<>();
  private final Map<String, Integer> runs = new TreeMap<>(); // of steps with a condition

  /** Each entry as the last {@code configure} step for all its hosts has left it. */
  private final Map<String, TopologyEntry<?>> current = new TreeMap<>();

  public Method(
      Scenario scenario,
      Engine engine,
      Blueprint blueprint,
      RunJournal journal,
      Consumer<Occurrence> events,
      Readings readings) {
    this.scenario = scenario;
    this.engine = engine;
    this.calm = new Calm(scenario);
    this.interruptions = new Interruptions(scenario, engine.inspection(), agenda, this::perform);
    FaultReach reach = new FaultReach(scenario);
    this.stoppages = new Stoppages(engine);
    this.misses = new Misses(reach);
    this.watches = new RequestWatches(scenario, engine, reach);
    this.targets = new Targets(engine, scenario, stoppages, reach, readings.store());
    this.blueprint = blueprint;
    this.hostFaults = new HostFaults(engine, blueprint);
    this.journal = journal;
    this.events = events;
    scenario.topology().forEach(entry -> current.put(entry.name(), entry));
    Vocabulary vocabulary = MetricVocabulary.vocabulary(scenario);
    List<CompiledProperty> conditions = new ArrayList<>();
    for (MethodStep step : MetricVocabulary.steps(scenario)) {
      if (step.trigger() instanceof MethodStep.At) {
        schedule(step, placeOf(step, scenario));
      } else if (step.trigger() instanceof MethodStep.When when) {
        waiting.add(step);
        conditions.add(condition(step, when, vocabulary));
      }
    }
    this.visible = new PropertyWatch(conditions, readings);
    this.draw =
        scenario.drawsFaults()
            ? new DrawTimeline(agenda, calm, this::perform).begin(scenario, engine)
            : null;
    this.replayed =
        draw == null && scenario.faults() != null ? new FailedHosts(scenario, engine) : null;
    if (draw != null) {
      interruptions.drawWith(draw);
    }
    if (scenario.timing().schedule() != null && current.containsKey(RunsStories.ENTRY)) {
      engine.inspection().listen(interruptions); // so that the engine can pause for its faults
      engine.inspection().story().injectWith(this::injectForStory);
    }
  }

  /** Takes a fault within a turn: that of the story's program, or that of an effect. */
  private void injectForStory(Fault fault, @Nullable TurnEffect before) {
    long nowNanos = engine.inspection().story().nowNanos();
    long timeNanos = before == null ? nowNanos + 1 : nowNanos;
    MethodStep step =
        new MethodStep(
            "story-" + ++storySteps,
            new MethodStep.At(Duration.ofNanos(timeNanos), before == null ? null : 0),
            new MethodStep.Inject(fault),
            true);
    if (before == null) {
      agenda.add(timeNanos, () -> perform(step));
    } else {
      interruptions.begin(nowNanos, step, scenario.method().size() + storySteps, before);
    }
    engine.inspection().pauseAt(nowNanos + 1);
  }

  /** The faults that it has drawn so far. */
  public List<DrawnFault> drawn() {
    return draw == null ? List.of() : draw.drawn();
  }

  /**
   * The time of the last step, or the end of the last fault; the largest long if one never ends.
   */
  public long quietFromNanos() {
    return calm.fromNanos();
  }

  /** Steps that put things right again come after all others, however many those are. */
  private static int placeOf(MethodStep step, Scenario scenario) {
    int place = scenario.method().indexOf(step);
    return place >= 0 ? place : ROLLBACKS + scenario.rollbacks().indexOf(step);
  }

  private void schedule(MethodStep step, int place) {
    if (step.trigger() instanceof MethodStep.At at && at.afterEffects() != null) {
      interruptions.await(step, place, at);
    } else if (step.trigger() instanceof MethodStep.At at) {
      agenda.addStep(at.time().toNanos(), place, () -> perform(step));
    }
  }

  /**
   * Takes the steps that another scenario has more, if it would do the same until now.
   *
   * @return false if it would not, as far as one can tell; nothing has changed then
   */
  public boolean takeStepsOf(Scenario next, long nowNanos) {
    List<MethodStep> more = new ArrayList<>();
    int known = 0;
    for (MethodStep step : MetricVocabulary.steps(next)) {
      MethodStep same = stepLike(step);
      if (same == null) {
        more.add(step);
      } else if (placeOf(same, scenario) != placeOf(step, next)) {
        return false; // at one instant they would be done in another order
      } else {
        known++;
      }
    }
    if (known < MetricVocabulary.steps(scenario).size()
        || !more.stream().allMatch(step -> canStillBeDone(step, nowNanos))) {
      return false;
    }
    more.forEach(step -> schedule(step, placeOf(step, next)));
    scenario = next;
    return true;
  }

  private @Nullable MethodStep stepLike(MethodStep other) {
    return MetricVocabulary.steps(scenario).stream()
        .filter(step -> step.isSameAs(other))
        .findFirst()
        .orElse(null);
  }

  /** The engine has the configurations of {@code configure} steps from its start on only. */
  private boolean canStillBeDone(MethodStep step, long nowNanos) {
    return step.trigger() instanceof MethodStep.At at
        && at.afterEffects() == null
        && at.time().toNanos() >= nowNanos
        && !agenda.hasTakenFrom(at.time().toNanos())
        && !(step.deed() instanceof MethodStep.Configure);
  }

  /** Compiles the condition that an operator waits for; it need be true only once. */
  public static CompiledProperty condition(
      MethodStep step, MethodStep.When when, Vocabulary vocabulary) {
    return CompiledProperty.of(PropertySpec.sometimes(step.name(), when.condition()), vocabulary);
  }

  /** Time of the next step or undo, in nanoseconds since the start. */
  public long nextTimeNanos() {
    return agenda.nextTimeNanos();
  }

  /** Performs the next step or undo; the engine has stopped at its time. */
  public void doNext() {
    agenda.take().run();
  }

  /** An event of the run, which operators may wait for. */
  public void onEvent(Occurrence occurrence) {
    visible.onEvent(occurrence);
    misses.onEvent(occurrence);
  }

  /** There is a new tick: operators look. */
  public void onTick(long timeNanos) {
    lookAgain();
    visible.onTick();
    List<MonitorState> states = visible.states();
    for (int i = 0; i < states.size(); i++) {
      MethodStep step = waiting.get(i);
      if (states.get(i) == MonitorState.REACHED
          && seen.add(step.name())
          && step.trigger() instanceof MethodStep.When when) {
        journal.note(
            timeNanos,
            JournalEntry.Kind.VISIBLE,
            step.name(),
            "condition",
            when.condition(),
            "after",
            DurationText.format(when.after()));
        agenda.add(timeNanos + when.after().toNanos(), () -> respond(step, when));
      }
    }
  }

  private void respond(MethodStep step, MethodStep.When when) {
    int run = runs.merge(step.name(), 1, Integer::sum);
    perform(step);
    if (run < when.times()) {
      Duration lasts =
          step.deed() instanceof MethodStep.Inject inject ? inject.fault().duration() : null;
      Duration rest = when.cooldown().plus(Objects.requireNonNullElse(lasts, Duration.ZERO));
      visible.restartAfter(waiting.indexOf(step), engine.nowNanos() + rest.toNanos());
      seen.remove(step.name());
      targets.drawAnew(step.name());
    }
  }

  /**
   * Ends the method: returns the faults that have reached nothing, and marks them in the journal.
   */
  public List<MissedFault> finish() {
    interruptions.unmet(engine.nowNanos()).forEach(misses::foundNoEffect);
    lastNotes.forEach(Runnable::run);
    List<MissedFault> missed = misses.all();
    missed.forEach(
        fault ->
            journal.amend(fault.step(), fault.time().toNanos(), NOTE, noEffect(fault.reason())));
    return byStep(missed);
  }

  /** The faults that had reached nothing at the last look. */
  public List<MissedFault> missed() {
    return byStep(misses.all());
  }

  /** Asks the engine which faults have met something since. */
  public void lookAgain() {
    misses.lookAgain();
    watches.lookAgain();
  }

  /** Notes that a real port has begun to refuse connections. */
  public void portClosed() {
    watches.portClosed();
  }

  /** The faults that had reached nothing, or met no request, at the last look. */
  public List<MissedFault> unmet() {
    List<MissedFault> all = new ArrayList<>(misses.all());
    for (MissedFault fault : watches.unmet()) {
      if (all.stream()
          .noneMatch(one -> one.step().equals(fault.step()) && one.time().equals(fault.time()))) {
        all.add(fault);
      }
    }
    all.sort(Comparator.comparing(MissedFault::time));
    return byStep(all);
  }

  /** A step that repeats has missed only if each of its runs has; the last one stands for all. */
  private List<MissedFault> byStep(List<MissedFault> missed) {
    Map<String, Integer> left = new TreeMap<>(runs);
    return missed.stream()
        .filter(fault -> left.merge(fault.step(), -1, Integer::sum) <= 0)
        .toList();
  }

  /** Does a step that began inside a turn, and journals before which effect. */
  private void perform(MethodStep step, @Nullable TurnEffect before) {
    perform(step);
    if (before != null) {
      journal.amend(step.name(), engine.nowNanos(), BEFORE, before.words());
    }
  }

  private void perform(MethodStep step) {
    long now = engine.nowNanos();
    calm.add(step, startNanos(step));
    if (replayed != null) {
      DrawnSteps.drawn(step).ifPresent(replayed::replay);
    }
    engine.beginStep(step.name());
    if (step.deed() instanceof MethodStep.Inject inject) {
      inject(now, step, inject.fault(), inject.fault().action());
    } else if (step.deed() instanceof MethodStep.Operate<?, ?> operate) {
      operate(now, step, operate);
    } else if (step.deed() instanceof MethodStep.Configure configure) {
      List<String> configured = configure(now, step, configure);
      noteStep(now, step, MethodStep.Configure.ACTION, configured, null, List.of());
    }
    events.accept(new Occurrence(now, step.name(), new TreeMap<>(), ""));
  }

  /** The time from which the duration of the present step counts; it may have begun in a turn. */
  private long startNanos(MethodStep step) {
    return step.trigger() instanceof MethodStep.At at
            && (at.afterEffects() != null
                || (step.deed() instanceof MethodStep.Inject inject
                    && inject.fault() instanceof ProgramFault.Stall))
        ? at.time().toNanos()
        : engine.nowNanos();
  }

  /** All hosts at once, so that the moment of the change is one. */
  private List<String> configure(long now, MethodStep step, MethodStep.Configure configure) {
    String entry = configure.entry().name();
    List<String> chosen =
        targets.all(configure.target(), step.name()).stream().map(HostInfo::name).toList();
    boolean all = configure.isForWholeEntry();
    if (all || !chosen.isEmpty()) { // to none would mean to all
      engine.release(entry, all ? List.of() : chosen, step.name());
    } else {
      misses.foundNoHost(now, step, configure.target());
    }
    if (all && isTakenWhileRunning(step, configure.target(), configure.entry())) {
      misses.operated(now, step, MethodStep.Configure.ACTION, entry);
      return List.of(entry);
    }
    List<String> running = chosen.stream().filter(engine::isUp).toList();
    running.forEach(host -> stoppages.forget(host, null));
    running.forEach(engine::shutDownHost);
    running.forEach(engine::bootHost);
    return chosen; // those that are down have it at their next boot
  }

  /** Makes a configuration the entry's own; false if its hosts must start again to have it. */
  @SuppressWarnings("unchecked") // the versions of an entry have one model
  private <C> boolean isTakenWhileRunning(MethodStep step, Target target, TopologyEntry<C> after) {
    TopologyEntry<?> before = current.put(after.name(), after);
    if (before == null || !(after.model() instanceof Reconfigurable<?> model)) {
      return false;
    }
    Operation<C> operation =
        new EngineOperation<>(
            engine, targets, step.name(), after.name(), target, (C) before.config());
    return ((Reconfigurable<C>) model).reconfigure(operation, after.config());
  }

  private void inject(long now, MethodStep step, Fault fault, String action) {
    Injection injection =
        new Injection(
            engine,
            blueprint,
            targets,
            hostFaults,
            stoppages,
            quorums,
            step.name(),
            fault.duration() != null);
    fault.inject(injection);
    String whyMissed = misses.judge(now, step, fault, injection.footprint());
    if (whyMissed == null) {
      watches.injected(step, fault, injection.footprint());
    }
    noteStep(
        now,
        step,
        action,
        injection.footprint().names(),
        whyMissed,
        injection.footprint().controlPlanes());
    injection.programFault().ifPresent(begun -> lastNotes.add(() -> noteHits(step, now, begun)));
    Duration duration = fault.duration();
    if (duration != null) {
      long over = startNanos(step) + duration.toNanos();
      agenda.add(
          over,
          () -> {
            misses.ended(injection.footprint());
            watches.ended(injection.footprint());
            engine.beginUndo(step.name());
            injection.undo();
            journal.note(over, JournalEntry.Kind.UNDO, step.name(), "action", action);
          });
    }
  }

  private void noteHits(MethodStep step, long stepNanos, ProgramFaults.Begun begun) {
    begun
        .last()
        .ifPresent(
            hit -> {
              journal.amend(step.name(), stepNanos, MET, hit.words());
              journal.amend(
                  step.name(),
                  stepNanos,
                  MET_AT,
                  DurationText.format(Duration.ofNanos(hit.timeNanos())));
              journal.amend(step.name(), stepNanos, MET_COUNT, Integer.toString(begun.hits()));
            });
  }

  private <C, P> void operate(long now, MethodStep step, MethodStep.Operate<C, P> operate) {
    String name = operate.target().name();
    String service = operate.target().process();
    TopologyEntry<?> entry =
        current.values().stream() // sorted, so that the longest name that owns the host is last
            .filter(candidate -> name != null && TopologyEntry.owns(candidate.name(), name))
            .reduce((shorter, longer) -> longer)
            .orElse(null);
    if (entry == null) {
      throw new UnsupportedScenarioException(
          "The step (%s) needs an entry of the topology as target, not (%s)."
              .formatted(step.name(), name));
    }
    @SuppressWarnings("unchecked") // the reader takes actions from the model of the target's entry
    C config = (C) entry.configFor(operate.action(), operate.target().process());
    EngineOperation<C> console =
        new EngineOperation<>(engine, targets, step.name(), entry.name(), operate.target(), config);
    if (operate.parameters() instanceof Failover.Keys keys) {
      if (moveName(now, step, operate.action().name(), entry.name(), keys)) {
        operate.action().perform(console, operate.parameters());
      }
      return;
    }
    operate.action().perform(console, operate.parameters());
    misses.operated(now, step, operate.action().name(), entry.name());
    noteStep(
        now,
        step,
        operate.action().name(),
        List.of(
            Objects.requireNonNullElse(name, entry.name())
                + (service == null ? "" : "/" + service)),
        null,
        List.of());
  }

  /** Takes an entry's name and the power from its primary; false if no standby can take over. */
  private boolean moveName(
      long now, MethodStep step, String action, String entry, Failover.Keys keys) {
    MovingName name = engine.movingName(entry);
    String next = engine.successor(entry);
    if (next == null) {
      noteStep(now, step, action, List.of(), misses.foundNoStandby(now, step, action), List.of());
      return false;
    }
    inject(now, step, new Fault.Crash(Target.of(name.host()), keys.duration()), action);
    engine.moveName(entry, new MovingName(next, name.term() + 1, null));
    journal.amend(step.name(), now, MOVED, "to " + next);
    return true;
  }

  /**
   * Journals a step; a note marks one that reached nothing.
   *
   * @param more further fields, as alternating keys and values
   */
  private void noteStep(
      long now,
      MethodStep step,
      String action,
      List<String> affected,
      @Nullable String whyMissed,
      List<String> more) {
    List<String> fields = new ArrayList<>(List.of("action", action));
    if (affected.isEmpty() || whyMissed != null) {
      String why = whyMissed == null ? "no running process matched the target" : whyMissed;
      fields.addAll(List.of(NOTE, noEffect(why)));
    } else {
      List<String> shown = affected.subList(0, Math.min(AFFECTED_SHOWN, affected.size()));
      String rest = shown.size() < affected.size() ? ", … (" + affected.size() + ")" : "";
      fields.addAll(List.of("target", String.join(", ", shown) + rest));
      fields.addAll(more);
    }
    journal.note(now, JournalEntry.Kind.STEP, step.name(), fields.toArray(String[]::new));
  }

  private static String noEffect(String reason) {
    return "no effect: " + reason.replace("`", "");
  }
}
