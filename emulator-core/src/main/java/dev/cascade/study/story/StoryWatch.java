package dev.cascade.study.story;

import dev.cascade.engine.Engine;
import dev.cascade.engine.Inspection;
import dev.cascade.engine.check.Cues;
import dev.cascade.engine.check.ProgramLife;
import dev.cascade.engine.check.StoryLog;
import dev.cascade.engine.check.TurnEffect;
import dev.cascade.engine.dump.RunningProgram;
import dev.cascade.jvm.story.Attempts;
import dev.cascade.node.Address;
import dev.cascade.node.HostInfo;
import dev.cascade.run.Run;
import dev.cascade.search.SeenEffect;
import dev.cascade.search.StoryPoints;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** Follows one run of a story, and keeps the effects that an idle system does not have. */
public final class StoryWatch implements Run.Witness, Cues {
  /** The entry of the program that runs the test's method. */
  public static final String ENTRY = "story";

  /** Effects that are kept. A story with more steps would take days. */
  static final int KEPT_MAX = 5000;

  /**
   * The time after a step in which all else on its connection is one too, such as a commit that
   * looks like that of a poll; a guess at a transaction.
   */
  private static final long TRANSACTION_NANOS = 100_000_000;

  /** Connections whose last write is remembered; beyond them all are forgotten. */
  private static final int CONNECTIONS_MAX = 10_000;

  private final Predicate<HostInfo> isNamed;
  private final KnownEffects idle;

  /** Takes what the programs do outside attempts: in an idle run, all that they do. */
  private final KnownEffects plain = new KnownEffects();

  private final List<Row> rows = new ArrayList<>();
  private final List<SeenEffect> late = new ArrayList<>();
  private final List<TurnEffect> ofInstant = new ArrayList<>();
  private final Map<Object, String> lastLabels = new LinkedHashMap<>();
  private final Map<Object, Long> lastSteps = new LinkedHashMap<>();
  private final OpenRequests<Row> requests = new OpenRequests<>();
  private @Nullable Inspection inspection;
  private @Nullable Cues faults;
  private long instantNanos = -1;
  private long endOfCheckNanos;
  private int leftOut;
  private boolean isFull;

  /** A step, or a request of the story itself. */
  public static final class Row {
    private final SeenEffect seen;
    private final boolean isStep;
    private final boolean isToModel;
    private final boolean isOfStart;
    private final StoryLog.Phase phase;
    private @Nullable SeenEffect reply;

    private Row(
        SeenEffect seen,
        boolean isStep,
        boolean isToModel,
        boolean isOfStart,
        StoryLog.Phase phase) {
      this.isOfStart = isOfStart;
      this.seen = seen;
      this.isStep = isStep;
      this.isToModel = isToModel;
      this.phase = phase;
    }

    public SeenEffect seen() {
      return seen;
    }

    /** Whether its program was not ready yet. */
    public boolean isOfStart() {
      return isOfStart;
    }

    public Optional<SeenEffect> reply() {
      return Optional.ofNullable(reply);
    }
  }

  /** Takes the effects that are no steps. */
  StoryWatch(Predicate<HostInfo> isNamed, KnownEffects idle) {
    this.isNamed = isNamed;
    this.idle = idle;
  }

  @Override
  public void onStart(Engine engine) {
    inspection = engine.inspection();
    faults = inspection.cues();
    inspection.listen(this);
    inspection.story().mustBeginBy(Attempts.PATIENCE.toNanos());
  }

  /** A story that has exited would never end the run. */
  @Override
  public boolean onTick(Engine engine, long timeNanos) {
    StoryLog.Phase phase = log().phase();
    return phase == StoryLog.Phase.STARTING
        || phase == StoryLog.Phase.OVER
        || engine
            .inspection()
            .programAt(Address.of(ENTRY + "-1", ENTRY))
            .flatMap(ProgramLife::running)
            .isPresent();
  }

  @Override
  public void before(long nowNanos, TurnEffect effect) {
    if (instantNanos != nowNanos) {
      instantNanos = nowNanos;
      ofInstant.clear();
    }
    StoryLog.Phase phase = log().phase();
    if (phase != StoryLog.Phase.STARTING && phase != StoryLog.Phase.OVER) {
      note(nowNanos, effect, phase);
    }
    if (ofInstant.size() < KEPT_MAX) {
      ofInstant.add(effect);
    }
    if (faults != null) {
      faults.before(nowNanos, effect);
    }
  }

  private void note(long nowNanos, TurnEffect effect, StoryLog.Phase phase) {
    Inspection all = Objects.requireNonNull(inspection);
    ProgramLife program = all.programAt(effect.process()).orElse(null);
    boolean isActing = phase != StoryLog.Phase.PLAIN && phase != StoryLog.Phase.AFTER;
    boolean isOwn = effect.host().entry().equals(ENTRY);
    boolean isStep = isNamed.test(effect.host());
    TurnEffect.Stream stream = effect.stream();
    Row request = stream != null && stream.isFromServer() ? requests.answeredBy(stream) : null;
    boolean isWatched = isStep || (program != null && !program.isInfrastructure());
    if (program == null || !(isWatched || request != null)) {
      return;
    }
    SeenEffect seen = seen(nowNanos, effect, isWatched ? program.running() : Optional.empty());
    Row row = null;
    if (request != null) {
      request.reply = seen;
    }
    if (isActing && (isOwn ? stream != null : isStep && isNew(seen))) {
      boolean isToModel = effect.receiver() != null && all.programOn(effect.receiver()).isEmpty();
      row = new Row(seen, !isOwn, isToModel, program.isUnready(), phase);
      add(row);
    } else if (isActing && isStep && phase != StoryLog.Phase.FOLLOWING) {
      leftOut++;
    } else if (!isActing && isWatched && !isOwn) {
      noteAtRest(seen, phase);
    }
    if (stream != null && !stream.isFromServer()) {
      requests.add(stream, isFull ? null : row);
    }
  }

  private SeenEffect seen(long nowNanos, TurnEffect effect, Optional<RunningProgram> program) {
    if (lastLabels.size() == CONNECTIONS_MAX) {
      lastLabels.clear();
    }
    String previous =
        effect.stream() == null ? null : lastLabels.put(effect.stream().id(), effect.label());
    return new SeenEffect(
        nowNanos,
        effect,
        List.copyOf(ofInstant),
        program.map(RunningProgram::callSite).orElse(0L),
        program.map(RunningProgram::caller).orElse(""),
        Objects.requireNonNullElse(previous, ""));
  }

  private boolean isNew(SeenEffect seen) {
    TurnEffect.Stream stream = seen.effect().stream();
    boolean isNew = !idle.hasWayOf(seen);
    if (stream == null || seen.isRoutine()) {
      return isNew;
    } else if (isNew && !isFull) {
      lastSteps.put(stream.connection(), seen.timeNanos());
    }
    Long last = lastSteps.get(stream.connection());
    return isNew || (last != null && seen.timeNanos() - last <= TRANSACTION_NANOS);
  }

  private void add(Row row) {
    late.clear();
    isFull = rows.size() == KEPT_MAX;
    if (!isFull) {
      rows.add(row);
    }
  }

  private void noteAtRest(SeenEffect seen, StoryLog.Phase phase) {
    if (phase == StoryLog.Phase.PLAIN) {
      plain.add(seen);
    }
    if (log().shortSettling().isPresent()
        && !seen.isRoutine()
        && !idle.hasKindOf(seen)
        && late.size() < KEPT_MAX) {
      late.add(seen);
      endOfCheckNanos = phase == StoryLog.Phase.PLAIN ? seen.timeNanos() : endOfCheckNanos;
    }
  }

  @Override
  public void on(
      long nowNanos, Kind kind, String label, Address process, @Nullable Address receiver) {
    if (faults != null) {
      faults.on(nowNanos, kind, label, process, receiver);
    }
  }

  @Override
  public void atNewPlace(long nowNanos, HostInfo host, String place, boolean isOwn) {
    if (faults != null) {
      faults.atNewPlace(nowNanos, host, place, isOwn);
    }
  }

  @Override
  public long pauseAtNanos() {
    return faults == null ? Long.MAX_VALUE : faults.pauseAtNanos();
  }

  StoryLog log() {
    return Objects.requireNonNull(inspection).story();
  }

  /** The effects outside attempts. */
  KnownEffects plain() {
    return plain;
  }

  /** The steps and the story's own requests, in their order. */
  public List<Row> rows() {
    return rows;
  }

  List<StoryPoints.Step> steps() {
    return rows.stream()
        .filter(row -> row.isStep && row.phase != StoryLog.Phase.FOLLOWING)
        .map(
            row ->
                new StoryPoints.Step(
                    row.seen,
                    row.reply,
                    row.isToModel,
                    row.phase == StoryLog.Phase.LEADING,
                    log().settledAfter(row.seen.timeNanos())))
        .toList();
  }

  /**
   * Returns the first work after a short settling.
   *
   * @param ofCheck the effects that the story's own check causes
   */
  Optional<SeenEffect> lateWork(KnownEffects ofCheck) {
    return late.stream()
        .filter(one -> one.timeNanos() > endOfCheckNanos || !ofCheck.hasKindOf(one))
        .findFirst();
  }

  /** The effects of named programs that are no steps, as an idle system has them too. */
  public int leftOut() {
    return leftOut;
  }

  boolean isFull() {
    return isFull;
  }
}
