package dev.cascade.cli.live;

import dev.cascade.analysis.AnswerSearch;
import dev.cascade.cli.report.LiveMap;
import dev.cascade.metrics.SeriesStore;
import dev.cascade.property.MonitorState;
import dev.cascade.run.JournalEntry;
import dev.cascade.run.RunResult;
import dev.cascade.run.result.Answer;
import dev.cascade.scenario.Scenario;
import dev.cascade.scenario.edit.PlayedScenario;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Objects;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * One history of the system: a scenario with the user's actions, its run, and the data shown on the
 * page. Only the session thread touches the run; state read by other threads changes under the
 * session's lock.
 */
final class Branch {
  private final int id;
  private final Origin origin;
  private final PlayedScenario file;
  private final Scenario scenario;
  private final Recording recording;

  private @Nullable LiveRun run;
  private @Nullable RunResult result;
  private @Nullable Answer answer;
  private Map<String, MonitorState> properties = new LinkedHashMap<>();
  private long nowNanos;

  /** The series of its latest run, which outlive that run for the picture. */
  private SeriesStore series = new SeriesStore();

  private @Nullable LiveMap map;

  /**
   * Where a branch comes from.
   *
   * @param parent the branch that was changed; 0 for the first
   * @param words the change in words
   * @param atNanos the moment from which on the two may differ
   */
  record Origin(int parent, String words, long atNanos) {}

  /**
   * Creates a branch without a run.
   *
   * @param recording the data recorded so far
   */
  Branch(int id, Origin origin, PlayedScenario file, Scenario scenario, Recording recording) {
    this.id = id;
    this.origin = origin;
    this.file = file;
    this.scenario = scenario;
    this.recording = recording;
  }

  int id() {
    return id;
  }

  Origin origin() {
    return origin;
  }

  /** The file without its mitigations, with all that was done by hand. */
  PlayedScenario file() {
    return file;
  }

  /** The scenario that is run. */
  Scenario scenario() {
    return scenario;
  }

  Recording recording() {
    return recording;
  }

  /** Returns the state of each property, in order. */
  Map<String, MonitorState> properties() {
    return properties;
  }

  /** Virtual time that the run has reached. */
  long nowNanos() {
    return nowNanos;
  }

  /** How the run ended; null while it has not. */
  @Nullable RunResult result() {
    return result;
  }

  /** The outcome in sentences; null while the run goes on. */
  @Nullable Answer answer() {
    return answer;
  }

  /** Draws the picture of a moment; only the session thread may call this. */
  String map(Duration at, Predicate<String> isShown) {
    if (map == null) {
      map = new LiveMap(scenario);
    }
    // A run that was handed over goes on with another history.
    Duration reached = Duration.ofNanos(Math.min(at.toNanos(), nowNanos));
    return map.draw(series, recording.notes(), reached, isShown);
  }

  /** Whether the branch has an active run. */
  boolean isLive() {
    return run != null;
  }

  /** Whether its run was given up, or handed over, before its end. */
  boolean isUnfinished() {
    return run == null && result == null;
  }

  /**
   * Attaches a run of this scenario. The run may repeat recorded history, which is not recorded
   * twice.
   */
  void start(LiveRun next, Object lock) {
    next.takeWork(); // earlier work and journal entries are already recorded
    next.takeJournal();
    synchronized (lock) {
      run = next;
      series = next.readings().store();
      properties = next.properties();
      nowNanos = next.nowNanos();
    }
  }

  /** Advances one tick and returns whether a property became violated in it. */
  boolean advance(Object lock) {
    LiveRun going = run;
    if (going == null) {
      return false;
    }
    boolean hasTicked = going.advance();
    boolean isOver = going.isOver();
    synchronized (lock) {
      if (hasTicked) {
        recording.read(going, isOver); // read first: ending the run releases its state
      }
    }
    RunResult end = isOver ? going.end() : null;
    Answer told = end == null ? null : AnswerSearch.of(end);
    synchronized (lock) {
      for (JournalEntry entry : going.takeJournal()) {
        recording.add(entry);
      }
      Map<String, MonitorState> before = properties;
      properties = going.properties();
      nowNanos = going.nowNanos();
      if (end != null) {
        result = end.brief();
        answer = told;
        run = null;
      }
      return properties.entrySet().stream()
          .anyMatch(
              state ->
                  state.getValue() == MonitorState.VIOLATED
                      && before.get(state.getKey()) != MonitorState.VIOLATED);
    }
  }

  /** Detaches the run for use by a branch with the same history so far. */
  LiveRun handOver() {
    LiveRun going = Objects.requireNonNull(run, "it is live");
    run = null;
    return going;
  }

  /** Switches the run to a scenario with additional steps and returns whether that was possible. */
  boolean canGoOnAs(Scenario next) {
    return run != null && run.goOnAs(next);
  }

  /** Closes the run and keeps its recording. */
  void giveUp() {
    if (run != null) {
      run.close();
      run = null;
    }
  }

  /** The property that was violated first; empty if none was. */
  String violated() {
    return violations().findFirst().map(JournalEntry::name).orElse("");
  }

  private Stream<JournalEntry> violations() {
    return recording.notes().stream()
        .filter(note -> note.kind() == JournalEntry.Kind.PROPERTY)
        .filter(note -> "violated".equals(note.fields().get("to")));
  }

  /**
   * Returns the time of the first alert: a property violation or sustained request failures;
   * negative if there was none.
   */
  long alertNanos() {
    long hurt = recording.hurtNanos();
    long violated = violations().mapToLong(JournalEntry::timeNanos).findFirst().orElse(-1);
    return hurt < 0 || violated < 0 ? Math.max(hurt, violated) : Math.min(hurt, violated);
  }
}
