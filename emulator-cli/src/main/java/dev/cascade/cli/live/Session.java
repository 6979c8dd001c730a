package dev.cascade.cli.live;

import dev.cascade.property.MonitorState;
import dev.cascade.random.DurationText;
import dev.cascade.run.Emulation;
import dev.cascade.run.RunResult;
import dev.cascade.scenario.Overrides;
import dev.cascade.scenario.Scenario;
import dev.cascade.scenario.ScenarioException;
import dev.cascade.scenario.ScenarioFile;
import dev.cascade.scenario.ScenarioProblem;
import dev.cascade.scenario.ScenarioReader;
import dev.cascade.scenario.ScenarioSource;
import dev.cascade.scenario.Withholding;
import dev.cascade.scenario.edit.PlayedScenario;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * An interactive run. One thread advances it and executes user commands in order.
 *
 * <p>Each manual action becomes a step of the scenario's method. The run continues with that step
 * or, for an action in the past, is replayed up to it. Runs are deterministic: everything before
 * the step is unchanged, and the saved file reproduces the run. The original scenario keeps running
 * alongside.
 */
public final class Session implements AutoCloseable {
  /** Histories that are kept; the oldest goes first. */
  static final int BRANCHES_MAX = 12;

  private final ScenarioReader reader;
  private final long seed;
  private final PlayedScenario original;
  private final Remedies remedies;
  private final @Nullable Drill drill;
  private final @Nullable Emulation exposed;
  private final Orders orders = new Orders();
  private final RestingRuns resting = new RestingRuns();
  private final Thread thread = new Thread(this::run, "live");

  // Changed by the session's thread, under this object's lock.
  private final List<Branch> branches = new ArrayList<>();
  private Branch current;
  private @Nullable Branch compared;
  private boolean isPlaying;
  private boolean isToViolation;
  private long untilNanos = Long.MAX_VALUE;
  private long replayedToNanos;
  private PlaybackPace pace = new PlaybackPace(10, 0);
  private String trouble = "";
  private int version;
  private long changes;
  private int branchesMade;
  private boolean isOthersTurn;
  private volatile boolean isClosed;

  /**
   * Reads a scenario and sets its world up, paused before its first event.
   *
   * @param text the scenario file with the user's overrides merged in
   * @param drill the drill that hides the cause; null to show everything
   * @throws ScenarioException if it cannot be run
   */
  public Session(
      ScenarioReader reader,
      String text,
      List<String> mitigations,
      long seed,
      @Nullable Drill drill) {
    this(reader, text, mitigations, seed, drill, emulation -> {});
  }

  /**
   * Creates a session that may have real clients. Their run follows the wall clock, and can be
   * neither paused nor repeated.
   *
   * @param opening opens the real ports of the first emulation
   */
  public Session(
      ScenarioReader reader,
      String text,
      List<String> mitigations,
      long seed,
      @Nullable Drill drill,
      Consumer<Emulation> opening) {
    this.reader = reader;
    this.seed = seed;
    this.drill = drill;
    PlayedScenario file = PlayedScenario.of(text);
    this.original = drill == null ? file : file.withoutReactions();
    this.remedies = new Remedies(file(original));
    Branch.Origin origin = new Branch.Origin(0, "as in the file", 0);
    Scenario scenario = read(original, mitigations);
    this.current = new Branch(1, origin, original, scenario, new Recording(scenario.timing()));
    this.branchesMade = 1;
    LiveRun first = LiveRun.begin(scenario, opening);
    this.exposed = first.isExposed() ? first.emulation() : null;
    current.start(first, this);
    branches.add(current);
  }

  /** Starts accepting commands; a drill also starts playing. */
  public void start() {
    if (drill != null || isExposed()) {
      play(Double.POSITIVE_INFINITY, Long.MAX_VALUE, false);
    }
    thread.setDaemon(true);
    thread.start();
  }

  /** The drill that is played; null if there is none. */
  @Nullable Drill drill() {
    return drill;
  }

  /** The emulation that has real clients; null if there are none. */
  public @Nullable Emulation exposed() {
    return exposed;
  }

  boolean isExposed() {
    return exposed != null;
  }

  /** Refuses what would pause or repeat a run with real clients. */
  void refuseIfExposed(String what) {
    if (isExposed()) {
      throw new RefusedException(
          400,
          "Real clients take part and cannot wait or repeat, so you cannot %s. Maybe serve it without --expose?"
              .formatted(what));
    }
  }

  Remedies remedies() {
    return remedies;
  }

  /** Whether the page must hide the faults and their cause. */
  boolean isHidden() {
    return drill != null && !drill.isOver();
  }

  private void refuseInDrill(String why) {
    if (isHidden()) {
      throw new RefusedException(400, "This is a drill: " + why);
    }
  }

  // ---- state read by pages, under this object's lock

  List<Branch> branches() {
    return branches;
  }

  Branch current() {
    return current;
  }

  /** The branch that the current one is shown beside; null if there is none. */
  @Nullable Branch compared() {
    return compared;
  }

  boolean isPlaying() {
    return isPlaying;
  }

  double speed() {
    return pace.factor();
  }

  /** Whether the current run is being replayed up to the user's action. */
  boolean isReplaying() {
    return current.isLive() && current.nowNanos() < replayedToNanos;
  }

  /** Whether a spare run, kept for actions in the past, should advance. */
  boolean hasToRepeat() {
    boolean isFree = drill == null || (drill.isOver() && drill.left() == 0);
    return isFree && !isExposed() && resting.hasWork(current);
  }

  /** Moment that the page shows; while the run is repeated, the one that it goes to. */
  private long momentNanos() {
    return isReplaying() ? replayedToNanos : current.nowNanos();
  }

  long replayedToNanos() {
    return replayedToNanos;
  }

  /** Message of the failure that stopped the run; empty without one. */
  String trouble() {
    return trouble;
  }

  /** Grows whenever there is another branch, or another one is shown. */
  int version() {
    return version;
  }

  /** Grows with every change. */
  long changes() {
    return changes;
  }

  /** Waits until the change count differs from {@code seen}, or until the timeout. */
  synchronized void awaitChange(long seen, long millis) throws InterruptedException {
    long end = System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(millis);
    for (long left = millis; left > 0 && changes == seen && !isClosed; ) {
      wait(left);
      left = TimeUnit.NANOSECONDS.toMillis(end - System.nanoTime());
    }
  }

  /** Called after each comparison run of a drill; spare runs may advance after the last one. */
  private void hasCompared() {
    changed();
    orders.wake();
  }

  private synchronized void changed() {
    changes++;
    notifyAll();
  }

  /** Whether a step was in the file before anybody acted. */
  boolean isOriginal(String step) {
    return original.steps().contains(step);
  }

  // ---- commands

  private void change(Runnable change) {
    orders.give(
        () -> {
          synchronized (this) {
            change.run();
            changed();
          }
          return true;
        });
  }

  /**
   * Resumes the run.
   *
   * @param speed emulated seconds in a second; infinite for as fast as possible
   * @param until virtual time at which it pauses
   */
  void play(double speed, Duration until) {
    change(() -> play(speed, until.toNanos(), false));
  }

  /** Runs at full speed until the next property violation. */
  void playToViolation() {
    change(() -> play(Double.POSITIVE_INFINITY, Long.MAX_VALUE, true));
  }

  private void play(double speed, long until, boolean toViolation) {
    isPlaying = current.isLive();
    isToViolation = toViolation;
    untilNanos = until;
    pace = new PlaybackPace(speed, momentNanos());
  }

  /** Pauses the run. */
  void pause() {
    change(() -> isPlaying = false);
  }

  /** Advances to the next displayed sample and pauses. */
  void step() {
    change(
        () -> {
          long row =
              current.recording().ticksPerRow() * current.scenario().timing().sampling().toNanos();
          play(Double.POSITIVE_INFINITY, (current.nowNanos() / row + 1) * row, false);
        });
  }

  /**
   * Adds a manual action to the run as a new step.
   *
   * @param at virtual time; null for now
   * @param keys the step's keys, except name and time
   * @throws ScenarioException if the step is invalid
   */
  void act(@Nullable Duration at, Map<String, String> keys) {
    orders.give(
        () -> {
          Duration when = timeOfAction(at);
          Map<String, String> step = new LinkedHashMap<>();
          String name = nameFor(keys);
          step.put("name", name);
          step.put("at", DurationText.format(when));
          step.putAll(keys);
          forkAt(
              when.toNanos(),
              name + " at " + DurationText.instant(when),
              current.file().withStep(step));
          return true;
        });
  }

  /**
   * Applies a mitigation to the running system, by the steps that a drill compares with.
   *
   * @param at virtual time; null for now
   */
  void apply(@Nullable Duration at, String mitigation) {
    orders.give(
        () -> {
          if (!remedies.isPossible(mitigation)) {
            refuseInDrill("(%s) is not among the mitigations on offer.".formatted(mitigation));
          }
          Duration when = timeOfAction(at);
          forkAt(
              when.toNanos(),
              mitigation + " at " + DurationText.instant(when),
              current.file().withRemedy(remedies.next(mitigation, current.scenario()), when));
          return true;
        });
  }

  private Duration timeOfAction(@Nullable Duration at) {
    if (at != null && at.toNanos() < momentNanos()) {
      refuseInDrill("nobody can act in the past. Maybe move the slider to its end?");
      refuseIfExposed("act in the past");
    }
    Duration when = at == null ? Duration.ofNanos(momentNanos()) : at;
    if (when.compareTo(current.scenario().timing().duration()) >= 0) {
      throw new RefusedException(
          400, "The run is over by then. Maybe move the slider to an earlier moment?");
    }
    return when;
  }

  /** A name that no other step has: {@code pause-server}, {@code pause-server-2}. */
  private String nameFor(Map<String, String> keys) {
    String given = keys.getOrDefault("target", "");
    String target = given.startsWith("{") ? "" : given;
    String plain = keys.getOrDefault("action", "step") + (target.isEmpty() ? "" : "-" + target);
    plain = plain.replaceAll("/.*", "").replace(':', '-');
    List<String> taken = current.file().steps();
    String name = plain;
    for (int i = 2; taken.contains(name); i++) {
      name = plain + "-" + i;
    }
    return name;
  }

  /** Leaves a step out: the run is repeated without it. */
  void remove(String step) {
    orders.give(
        () -> {
          refuseInDrill("its steps can be left out when it is over.");
          if (!current.file().steps().contains(step)) {
            throw new RefusedException(400, "The method has no step (%s).".formatted(step));
          }
          PlayedScenario without = current.file().withoutStep(step);
          List<String> active = current.scenario().active();
          if (read(without, active).method().stream().anyMatch(one -> one.name().equals(step))) {
            throw new RefusedException(
                400,
                "A mitigation that is on does the step (%s). Maybe switch it off?".formatted(step));
          }
          fork("without " + step, without, active);
          return true;
        });
  }

  /** Repeats the run from its beginning with a mitigation switched on or off. */
  void mitigate(String name, boolean on) {
    orders.give(
        () -> {
          refuseInDrill(
              "a run can be repeated with a mitigation when it is over. Maybe apply it now?");
          List<String> active = new ArrayList<>(current.scenario().active());
          active.remove(name);
          if (on) {
            active.add(name);
          }
          fork((on ? "with " : "without ") + name, current.file(), active);
          return true;
        });
  }

  /** Shows another branch, beside the one that was shown. */
  void show(int id) {
    orders.give(
        () -> {
          refuseInDrill("other histories are shown when it is over.");
          Branch wanted =
              branches.stream()
                  .filter(branch -> branch.id() == id)
                  .findFirst()
                  .orElseThrow(
                      () -> new RefusedException(400, "There is no history (%d).".formatted(id)));
          if (wanted != current) {
            long now = Math.max(wanted.nowNanos(), momentNanos());
            if (wanted.isUnfinished()) {
              wanted.start(runOf(wanted), this);
            }
            show(wanted, now);
          }
          return true;
        });
  }

  /**
   * Returns the picture of the current branch at a moment; a drill's faults are not written on it.
   */
  String map(Duration at) {
    return orders.give(() -> current.map(at, step -> !isHidden() || !isOriginal(step)));
  }

  /** Returns a standalone scenario file that reproduces the current branch. */
  String saved() {
    return orders.give(
        () -> {
          refuseInDrill("the scenario can be saved when it is over.");
          if (isReplaying()) {
            throw new RefusedException(
                503, "The run is still being repeated. Maybe save in a moment?");
          }
          Scenario scenario = current.scenario();
          boolean isChanged = current.file() != original || !scenario.active().isEmpty();
          PlayedScenario alone = PlayedScenario.of(scenario.merged());
          return Withholding.saved(
              isChanged ? alone.expecting(resultsOf(current)).text() : alone.text());
        });
  }

  /** Returns the property results; during a run, properties not yet violated count as holding. */
  private static Map<String, String> resultsOf(Branch branch) {
    Map<String, String> results = new LinkedHashMap<>();
    RunResult end = branch.result();
    if (end != null) {
      end.findings()
          .properties()
          .forEach(property -> results.put(property.name(), property.result().result().word()));
      return results;
    }
    branch
        .properties()
        .forEach(
            (name, state) ->
                results.put(name, state == MonitorState.VIOLATED ? "violated" : "holds"));
    return results;
  }

  // ---- branches

  /** Forks a branch at time zero. */
  private void fork(String words, PlayedScenario file, List<String> mitigations) {
    long now = momentNanos();
    Scenario scenario = read(file, mitigations);
    Branch next = branch(words, 0, file, scenario, new Recording(scenario.timing()));
    begin(next, LiveRun.begin(scenario));
    show(next, now);
  }

  /**
   * Forks a branch at the given time. Reuses a run that has not passed that time, or else replays
   * from the start.
   */
  private void forkAt(long atNanos, String words, PlayedScenario file) {
    Scenario scenario = read(file, current.scenario().active());
    Branch next = branch(words, atNanos, file, scenario, current.recording().until(atNanos));
    boolean isAhead = current.nowNanos() <= atNanos && current.canGoOnAs(scenario);
    if (!isAhead) {
      refuseIfExposed("take this step, which needs a run from the start");
    }
    LiveRun going = isAhead ? current.handOver() : resting.take(scenario, atNanos);
    begin(next, going == null ? LiveRun.begin(scenario) : going);
    // After an action in the past, show its effects from that time on.
    show(next, atNanos);
  }

  private Branch branch(
      String words, long atNanos, PlayedScenario file, Scenario scenario, Recording recording) {
    Branch.Origin origin = new Branch.Origin(current.id(), words, atNanos);
    return new Branch(++branchesMade, origin, file, scenario, recording);
  }

  private void begin(Branch next, LiveRun run) {
    next.start(run, this);
    synchronized (this) {
      branches.add(next);
    }
  }

  /** Returns a run for a branch that no longer has one. */
  private LiveRun runOf(Branch branch) {
    LiveRun going = resting.take(branch.scenario(), branch.nowNanos());
    return going == null ? LiveRun.begin(branch.scenario()) : going;
  }

  private ScenarioFile file(PlayedScenario file) {
    return reader.readToRun(new ScenarioSource("the live scenario", file.text()), Overrides.NONE);
  }

  private Scenario read(PlayedScenario file, List<String> mitigations) {
    return file(file).scenario(mitigations).seed(seed);
  }

  /**
   * Makes a branch current. The original branch runs alongside, so users can compare their actions
   * with the original outage; all other runs are closed.
   */
  private synchronized void show(Branch next, long toNanos) {
    Branch first = branches.get(0);
    Branch beside = next == first ? current : first;
    if (beside.isUnfinished() && !isExposed()) {
      beside.start(runOf(beside), this);
    }
    compared = isExposed() ? null : beside;
    current = next;
    replayedToNanos = toNanos;
    trouble = "";
    pace = new PlaybackPace(pace.factor(), toNanos);
    untilNanos = Long.MAX_VALUE;
    for (Branch branch : branches) {
      if (branch != current && branch != compared) {
        branch.giveUp();
      }
    }
    if (branches.size() > BRANCHES_MAX) {
      branches.stream()
          .filter(branch -> branch != current && branch != compared && branch != first)
          .findFirst()
          .ifPresent(branches::remove);
    }
    version++;
    changed();
  }

  // ---- the run

  private void run() {
    while (!isClosed) {
      Branch next = next();
      boolean isIdle = next == null && !hasToRepeat();
      try {
        if (orders.performNext(isIdle ? Long.MAX_VALUE : next == null ? 0 : waitFor(next))) {
          continue;
        }
        if (next != null) {
          advance(next);
        } else {
          resting.advance(current);
        }
      } catch (InterruptedException closed) {
        break;
      } catch (RuntimeException | Error failed) { // including OutOfMemoryError
        stop(next == null ? current : next, failed);
      }
    }
  }

  /** A run that failed goes no further; the others do. */
  private synchronized void stop(Branch branch, Throwable failed) {
    if (branch == current) {
      trouble = String.valueOf(failed.getMessage());
      isPlaying = false;
    }
    branch.giveUp();
    changed();
  }

  /**
   * Chooses the branch to advance; null when idle. The current branch leads and the compared one
   * follows. They alternate when both can advance, as the compared one may be far behind.
   */
  private @Nullable Branch next() {
    if (isReplaying()) {
      return current;
    }
    boolean goesOn = isPlaying && current.isLive();
    Branch other = compared;
    if (other == null || !other.isLive() || other.nowNanos() >= current.nowNanos()) {
      return goesOn ? current : null;
    }
    isOthersTurn = !isOthersTurn || !goesOn || pace.nanosUntil(current.nowNanos()) > 0;
    return isOthersTurn ? other : current;
  }

  private long waitFor(Branch next) {
    return next != current || isReplaying() ? 0 : pace.nanosUntil(next.nowNanos());
  }

  private void advance(Branch branch) {
    boolean wasReplaying = isReplaying();
    boolean isViolated = branch.advance(this);
    synchronized (this) {
      boolean isThere = branch.nowNanos() >= untilNanos || (isToViolation && isViolated);
      if (branch == current && (!branch.isLive() || (isThere && !wasReplaying))) {
        isPlaying = false;
      }
      boolean rings =
          drill != null
              && branch == current
              && drill.follow(branch, () -> file(original), this::hasCompared);
      isPlaying &= !rings;
      changed();
    }
  }

  @Override
  public void close() {
    isClosed = true;
    orders.wake(); // a run is not interrupted within a tick
    try {
      thread.join(TimeUnit.SECONDS.toMillis(Orders.PATIENCE_SECONDS));
    } catch (InterruptedException stopped) {
      Thread.currentThread().interrupt();
    }
    branches.forEach(Branch::giveUp);
    resting.close();
    if (drill != null) {
      drill.close();
    }
    changed();
  }

  /** The first problems of a scenario, in a few lines. */
  static String words(ScenarioException wrong) {
    return wrong.problems().stream()
        .map(ScenarioProblem::message)
        .distinct()
        .limit(3)
        .collect(Collectors.joining(" "));
  }

  /** Whether it was closed. */
  boolean isClosed() {
    return isClosed;
  }

  /** The scenario before anybody acted. */
  Scenario scenario() {
    return Objects.requireNonNull(branches.get(0)).scenario();
  }
}
