package dev.cascade.study.story;

import dev.cascade.engine.Engine;
import dev.cascade.engine.Inspection;
import dev.cascade.engine.check.Cues;
import dev.cascade.engine.check.ProgramLife;
import dev.cascade.engine.check.Protocol;
import dev.cascade.engine.check.RunsStories;
import dev.cascade.engine.check.TurnEffect;
import dev.cascade.engine.dump.RunningProgram;
import dev.cascade.engine.dump.RunningProgram.CallSite;
import dev.cascade.engine.story.Attempt;
import dev.cascade.engine.story.RunningStory;
import dev.cascade.engine.story.RunningStory.Phase;
import dev.cascade.node.Address;
import dev.cascade.node.HostInfo;
import dev.cascade.node.MessageEffect;
import dev.cascade.node.MessageOutcome;
import dev.cascade.run.Run;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.BooleanSupplier;
import java.util.function.LongConsumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Follows one run of a story: its steps, and the work that comes late. */
final class StoryWatch implements Run.Witness, Cues {
  /** Effects of one instant that are kept; also streams, names and kinds of writes. */
  private static final int REMEMBERED_MAX = 10_000;

  /** Error replies to the story that are kept; it has a few. */
  private static final int REFUSALS_MAX = 100;

  /** The time for which a request of the story may explain work; a guess at a slow query. */
  private static final long CHECK_NANOS = 1_000_000_000;

  private final StoryTerms terms;
  private final @Nullable Supplier<Background> backgroundSource;
  private final boolean isIdle;
  private final LongConsumer ticks;
  private final @Nullable PreparedStart start;
  private final @Nullable ChainWatch chain;
  private final Proofs proofs = new Proofs();
  private final Identity.Counter identities = new Identity.Counter();
  private final Traffic traffic = new Traffic(this::add);
  private final StepFilter steps;
  private final LateWork late = new LateWork();
  private final Set<Long> kinds = new TreeSet<>();
  private final Map<Object, TurnEffect> lastWrites = new LinkedHashMap<>();

  /** The writes of each name so far; 0 once idle work has one of them too. */
  private final Map<String, Integer> numbers = new TreeMap<>();

  /** The first samples of the rounds that go on after the story, and have begun. */
  private final Set<Rounds.Sample> begunRounds = new LinkedHashSet<>();

  private final List<StoryRow> refusals = new ArrayList<>();
  private Background background = Background.UNKNOWN;
  private List<TurnEffect> ofInstant = new ArrayList<>();
  private @Nullable Inspection inspection;
  private @Nullable Cues faults;
  private @Nullable StoryRow lastOwn;
  private @Nullable String failingStart;
  private long instantNanos = -1;
  private int lookUps;
  private int effects;
  private int changesOfStart;
  private boolean hasChangeInFirstReading;
  private ProgramsAtEnd atEnd = ProgramsAtEnd.UNKNOWN;
  private @Nullable List<String> errorsBeforeLater;

  /**
   * The circumstances of a run.
   *
   * @param background null in the idle run, which finds it. It may wait for that run
   * @param start null to begin from zero
   */
  record Setting(
      StoryTerms terms, @Nullable Supplier<Background> background, @Nullable PreparedStart start) {}

  /** Takes a listener for the emulated time. */
  StoryWatch(Setting setting, @Nullable ChainWatch chain, LongConsumer ticks) {
    this.terms = setting.terms;
    this.backgroundSource = setting.background;
    this.isIdle = setting.background == null;
    this.start = setting.start;
    this.chain = chain;
    this.ticks = ticks;
    this.steps = new StepFilter(terms::names);
  }

  @Override
  public void onStart(Engine engine) {
    inspection = engine.inspection();
    faults = inspection.cues();
    inspection.listen(this);
    story().mustBeginWithin(RunningStory.PATIENCE);
    if (terms.firstStart() && terms.endStates() && !isIdle) {
      story().readings().calls.switchOn();
    }
    if (terms.firstStart()) { // no turn should wait for it
      awaitBackground();
    }
  }

  /** No program starts in the first nanosecond. */
  @Override
  public long lookNanos() {
    return start == null ? Long.MAX_VALUE : 1;
  }

  @Override
  public void look(Engine engine) {
    Objects.requireNonNull(start).installIn(engine);
  }

  /** A story that has exited would never end the run. */
  @Override
  public boolean onTick(Engine engine, long timeNanos) {
    ticks.accept(timeNanos);
    Phase phase = story().phase();
    if (isIdle) {
      failingStart = inspection().failingStart().orElse(null);
    } else if (story().absence().isEmpty()) { // the story begins some seconds later
      awaitBackground();
    }
    return failingStart == null
        && (chain == null || !chain.isBroken(story()))
        && (phase == Phase.STARTING
            || phase == Phase.OVER
            || inspection()
                .programAt(Address.of(RunsStories.ENTRY + "-1", RunsStories.ENTRY))
                .flatMap(ProgramLife::running)
                .isPresent());
  }

  private void awaitBackground() {
    if (backgroundSource != null) {
      background = backgroundSource.get();
    }
  }

  /** Takes the last writes and looks at the programs, before the run is closed. */
  void finish() {
    traffic.passOn(Long.MAX_VALUE);
    atEnd = ProgramsAtEnd.of(inspection(), terms);
    if (inspection().hosts().stream()
        .filter(host -> isWatched(host) || inspection().programOn(host).isEmpty()) // as for pods
        .anyMatch(host -> inspection().disksOf(host.name()).hasMappedForStores())) {
      proofs.addUnseenStores();
    }
  }

  @Override
  public void before(long nowNanos, TurnEffect effect) {
    if (instantNanos != nowNanos) {
      instantNanos = nowNanos;
      ofInstant = new ArrayList<>();
    }
    Phase phase = story().phase();
    if (phase != Phase.STARTING || terms.firstStart()) {
      awaitBackground();
    }
    hasChangeInFirstReading |= isInFirstReading() && isChange(effect);
    if (phase == Phase.LATER && errorsBeforeLater == null) {
      errorsBeforeLater = ProgramsAtEnd.errorsOfNamed(inspection(), terms);
    }
    if (phase != Phase.OVER) {
      proofs.add(nowNanos, effect, inspection().skewNanos(effect.host()));
    }
    if (phase != Phase.OVER && phase != Phase.LATER && !isAside(effect)) {
      note(
          nowNanos,
          effect,
          phase == Phase.STARTING && terms.firstStart() && !isIdle ? Phase.ACTING : phase);
    }
    if (ofInstant.size() < REMEMBERED_MAX) {
      ofInstant.add(effect);
    }
    if (faults != null) {
      faults.before(nowNanos, effect);
    }
  }

  private boolean isInFirstReading() {
    return story().readings().open().isPresent() && story().readings().before().isEmpty();
  }

  boolean hasChangeInFirstReading() {
    return hasChangeInFirstReading;
  }

  /** Whether the story only reads the stores, or its script talks to it or writes its own files. */
  private boolean isAside(TurnEffect effect) {
    HostInfo receiver = Objects.requireNonNullElse(effect.receiver(), effect.host());
    boolean isFromStory = RunsStories.isOwn(effect.host().entry());
    boolean isToStory = RunsStories.isOwn(receiver.entry());
    return story().readings().open().isPresent()
        ? isFromStory || isToStory
        : isFromStory
            && isToStory
            && (effect.crossesLink() || receiver.entry().equals(RunsStories.CLIENT));
  }

  /** A request from the time of the start may still wait for its reply, so it is followed too. */
  private void note(long nowNanos, TurnEffect effect, Phase phase) {
    ProgramLife program = inspection().programAt(effect.process()).orElse(null);
    HostInfo receiver = effect.receiver();
    boolean isWatched = isWatched(effect.host());
    if (program == null || !(isWatched || (receiver != null && isWatched(receiver)))) {
      return;
    }
    boolean isOfStep = phase.isActing() && terms.names(effect.host());
    if (phase == Phase.STARTING && isWatched && isChange(effect)) {
      changesOfStart++;
    }
    if (effect.isLookUp()) { // a kill before it equals one before the next step
      lookUps += isOfStep ? 1 : 0;
      return;
    } else if (phase == Phase.STARTING && effect.stream() == null) {
      return;
    }
    boolean hasPlace =
        isWatched
            && !RunsStories.isOwn(effect.host().entry())
            && !(phase == Phase.STARTING && program.isUnready() && isSql(effect));
    CallSite site =
        hasPlace
            ? program.running().map(RunningProgram::callSite).orElse(CallSite.NONE)
            : CallSite.NONE;
    SeenEffect seen = seen(nowNanos, effect, site);
    seen.index = effects++;
    if (isOfStep && effect.stream() != null && !seen.isReply()) {
      identify(seen, effect.stream());
    } else if (chain != null && seen.isReply()) {
      chain.beforeReply(story());
    }
    if (isIdle && phase != Phase.STARTING && kinds.size() < REMEMBERED_MAX) {
      kinds.add(seen.kind());
    }
    if (isOfStep && phase != Phase.FOLLOWING) {
      number(seen);
    }
    traffic.add(
        seen,
        new StoryRow.Setting(
            phase,
            story().attemptsBegun(),
            story().restsEnded(),
            receiver != null && inspection().programOn(receiver).isEmpty(),
            program.isUnready()));
  }

  /** Migrations have thousands of statements, and none is a long poll that outlasts the start. */
  private static boolean isSql(TurnEffect effect) {
    Protocol protocol = Objects.requireNonNull(effect.stream()).meaning().protocol();
    return protocol == Protocol.POSTGRES || protocol == Protocol.MYSQL;
  }

  private static boolean isChange(TurnEffect effect) {
    TurnEffect.Stream stream = effect.stream();
    return effect.kind() == Kind.SYNC
        || (stream != null
            && (stream.meaning().effects().contains(MessageEffect.STAGES)
                || stream.meaning().effects().contains(MessageEffect.CHANGES)));
  }

  private void identify(SeenEffect seen, TurnEffect.Stream stream) {
    seen.identity = identities.next(seen, stream, story().attemptsBegun());
    if (chain != null) {
      chain.before(seen, stream, story());
    }
  }

  /** A longer settling moves the steps of later attempts, so their numbers are doubtful too. */
  private void number(SeenEffect seen) {
    String name = seen.lastingName();
    Integer before = numbers.get(name);
    boolean isDoubtful =
        Objects.equals(before, 0)
            || background.kinds().contains(seen.kind())
            || (story().restsEnded() > 0 && !story().plan().rest().equals(RunningStory.REST));
    if (before != null || numbers.size() < REMEMBERED_MAX) {
      seen.number = isDoubtful ? 0 : Objects.requireNonNullElse(before, 0) + 1;
      numbers.put(name, seen.number);
    }
  }

  /** A ready-made server has background work of its own, such as checkpoints. */
  private boolean isWatched(HostInfo host) {
    return terms.names(host)
        || inspection().programOn(host).filter(one -> !one.isInfrastructure()).isPresent();
  }

  private SeenEffect seen(long nowNanos, TurnEffect effect, CallSite site) {
    if (lastWrites.size() == REMEMBERED_MAX) {
      lastWrites.clear();
    }
    TurnEffect previous =
        effect.stream() == null ? null : lastWrites.put(effect.stream().id(), effect);
    return new SeenEffect(nowNanos, effect, ofInstant, site.hash(), site.caller(), previous);
  }

  private void add(StoryRow row) {
    if (row.setting.phase() == Phase.STARTING) {
      return;
    }
    Rounds.Sample sample = Rounds.Sample.of(row);
    Optional<Rounds.Round> like = background.idle().like(sample);
    row.isOfIdleKind =
        background.kinds().contains(row.seen().kind()) && !(like.isEmpty() && servesStory(row));
    if (row.isOwn() && !row.seen().isReply()) {
      lastOwn = isWatched(row.seen().receiver()) && row.seen().isOnConnection() ? row : lastOwn;
    } else if (like.isEmpty()) {
      BooleanSupplier isPoll = row.isOfIdleKind ? () -> proofs.leavesNothing(row) : () -> false;
      String words = isIdle ? "" : row.seen().words();
      late.add(new LateWork.Seen(sample, words, isUnexplained(row), isPoll));
    }
    if (row.request != null
        && row.request.isOwn()
        && row.meaning().outcome() == MessageOutcome.REFUSED
        && refusals.size() < REFUSALS_MAX) {
      refusals.add(row);
    }
    Optional<Rounds.Round> later = background.afterwards().like(sample);
    row.goesOn = later.isPresent();
    if (chain != null && like.isEmpty() && !row.goesOn) {
      chain.traffic.add(row);
    }
    if (row.isActing()) {
      proofs.add(row, like.isPresent());
      steps.offer(
          row, like.or(() -> later.filter(round -> !begunRounds.add(round.first()))).orElse(null));
    }
  }

  /** Without a place in the code, a request's own query has the kind of any poll of its table. */
  private boolean servesStory(StoryRow row) {
    return row.isWork()
        && !row.seen().hasPlace()
        && lastOwn != null
        && lastOwn.seen().receiver().equals(row.seen().sender())
        && row.first().timeNanos() - lastOwn.seen().timeNanos() < CHECK_NANOS
        && !isAnsweredBefore(lastOwn, row);
  }

  private static boolean isAnsweredBefore(StoryRow request, StoryRow row) {
    return request
        .reply()
        .filter(reply -> reply.first().timeNanos() < row.first().timeNanos())
        .isPresent();
  }

  /** The check explains the replies that it gets, and all until a program has answered it. */
  private boolean isUnexplained(StoryRow row) {
    long nowNanos = row.first().timeNanos();
    return !row.isActing()
        && story().shortRest().filter(rest -> rest.endNanos() < nowNanos).isPresent()
        && !row.seen().isReply()
        && !RunsStories.isOwn(row.seen().receiver().entry())
        && (lastOwn == null
            || nowNanos - lastOwn.seen().timeNanos() >= CHECK_NANOS
            || isAnsweredBefore(lastOwn, row));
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

  Inspection inspection() {
    return Objects.requireNonNull(inspection);
  }

  RunningStory story() {
    return inspection().story();
  }

  /** What an idle run has shown. */
  Background background() {
    return Background.of(late.rounds(), kinds, story().begunNanos(), story().nowNanos());
  }

  /** What it has taken for idle work. */
  Background knownBackground() {
    return background;
  }

  StepFilter steps() {
    return steps;
  }

  /** The size of the first request that an attempt has sent. */
  Optional<Long> firstSizeOf(Attempt attempt) {
    return steps.rows().stream()
        .filter(row -> row.isOwn() && row.first().timeNanos() >= attempt.begunNanos())
        .findFirst()
        .map(row -> row.content().length() + row.restBytes());
  }

  Proofs proofs() {
    return proofs;
  }

  /** Null unless the run is that of a chain. */
  @Nullable ChainWatch chain() {
    return chain;
  }

  boolean isPrepared() {
    return start != null;
  }

  /** The syncs and changing messages of the user's programs before the story. */
  int changesOfStart() {
    return changesOfStart;
  }

  LateWork late() {
    return late;
  }

  LateWork.Need need() {
    return late.need(
        story(), story().hasIdleAttempt() ? background.periodOfAll() : background.period());
  }

  /** Says which program fails each of its starts, and why; only in an idle run. */
  Optional<String> failingStart() {
    return Optional.ofNullable(failingStart);
  }

  ProgramsAtEnd atEnd() {
    return atEnd;
  }

  /** Those of the named programs. A later request that succeeds would only push them out. */
  List<String> errorsOfAttempts() {
    return errorsBeforeLater != null
            && story().readings().laterRequest().filter(Attempt::isConfirmed).isPresent()
        ? errorsBeforeLater
        : atEnd.errorsOfNamed();
  }

  /** The errors with which servers have answered the story. */
  List<StoryRow> refusals() {
    return refusals;
  }

  /** The queries and answers of named programs' look-ups, which are no steps. */
  int lookUps() {
    return lookUps;
  }
}
