package dev.cascade.run.diagram;

import dev.cascade.engine.Inspection;
import dev.cascade.engine.RunFailure;
import dev.cascade.engine.Tape;
import dev.cascade.engine.Tape.Shown;
import dev.cascade.engine.Tape.Taped;
import dev.cascade.engine.check.ExplainedCondition;
import dev.cascade.engine.check.Identified;
import dev.cascade.engine.check.InvariantWatch;
import dev.cascade.engine.check.PublishedState;
import dev.cascade.engine.dump.ConnectionState;
import dev.cascade.engine.dump.ProgramDump;
import dev.cascade.history.Linearizability;
import dev.cascade.history.RecordedOperation;
import dev.cascade.history.RecordedOperation.Status;
import dev.cascade.node.Invariant;
import dev.cascade.os.tcp.Label;
import dev.cascade.property.CompiledProperty;
import dev.cascade.run.Checks;
import dev.cascade.run.diagram.SpaceTime.Bar;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Finds the evidence of a violation on a tape, and the chains of its {@link Predecessors}. */
final class Causes {
  /** Messages that are traced in each chain. */
  private static final int CHAIN_MAX = 12;

  /** Operations whose messages are traced: a read, its write and a later one. */
  private static final int TRACED_MAX = 3;

  /** Up to this many messages, a diagram has room for more than the two sides of an overlap. */
  private static final int FEW_MESSAGES = 200;

  private final Tape tape;
  private final List<Taped> messages;
  private final Predecessors predecessors;
  private final List<List<Taped>> chains = new ArrayList<>();
  private final List<Shown> evidence = new ArrayList<>();
  private final List<Bar> operations = new ArrayList<>();
  private final Set<String> gauges = new TreeSet<>();
  private final List<Taped> consequences = new ArrayList<>();
  private final Set<String> clients = new TreeSet<>();

  /** The guilty states in full, as the tape cuts long texts. */
  private final List<String> states = new ArrayList<>();

  private final List<RecordedOperation> unsuccessful = new ArrayList<>();
  private final List<Taped> unanswered = new ArrayList<>();
  private Waits waits = Waits.NONE;
  private boolean missesDeadline;
  private long timeNanos;
  private boolean isStandstill;
  private boolean isOverdue;
  private @Nullable Overlap overlap;

  Causes(Tape tape, long timeNanos) {
    this.tape = tape;
    this.messages = tape.messages();
    this.predecessors = new Predecessors(tape);
    this.timeNanos = timeNanos;
  }

  Predecessors predecessors() {
    return predecessors;
  }

  long timeNanos() {
    return timeNanos;
  }

  List<Shown> evidence() {
    return evidence;
  }

  /** Returns the texts of the evidence and of the traced operations. */
  List<String> texts() {
    return Stream.concat(
            states.isEmpty() ? evidence.stream().map(Shown::what) : states.stream(),
            operations.stream().limit(TRACED_MAX).map(Bar::label))
        .toList();
  }

  /** Returns the chains of messages, each from the evidence backwards. */
  List<List<Taped>> chains() {
    return chains;
  }

  boolean isClient(String process) {
    return clients.contains(process);
  }

  /** Returns the processes of the evidence; where some of their states are equal, the others. */
  List<String> suspects() {
    List<Shown> odd =
        Story.grouped(evidence.stream(), Shown::what).stream()
            .filter(equal -> equal.size() == 1)
            .flatMap(List::stream)
            .toList();
    return Stream.concat(
            (odd.isEmpty() ? evidence : odd).stream().map(one -> Labels.process(one.who())),
            operations.stream().filter(one -> one.isCulprit() && !isStandstill).map(Bar::process))
        .toList();
  }

  List<Bar> operations() {
    return operations;
  }

  /** Whether the violation is that something did not happen, so that no message caused it. */
  boolean isStandstill() {
    return isStandstill;
  }

  /** Returns the messages of all chains, those nearest to the evidence first. */
  List<Taped> nearestFirst() {
    Set<Taped> all = new LinkedHashSet<>(unanswered);
    all.addAll(consequences);
    for (int depth = 0; depth < CHAIN_MAX; depth++) {
      for (List<Taped> chain : chains) {
        if (depth < chain.size()) {
          all.add(chain.get(depth));
        }
      }
    }
    return List.copyOf(all);
  }

  /** Whether it follows the blamed operations forwards, in place of chains. */
  boolean followsOperations() {
    return !consequences.isEmpty();
  }

  /**
   * Adds what each crashed process did with the followed operations; a client only goes on to
   * others.
   */
  void followUntilCrashes(List<SpaceTime.Band> faults) {
    for (SpaceTime.Band fault : faults) {
      for (String process : fault.isCrash() ? fault.processes() : List.<String>of()) {
        if (!isClient(process)) {
          consequences.addAll(
              Consequences.beforeCrash(process, fault.fromNanos(), consequences, tape));
        }
      }
    }
  }

  /** The other side of a race; null if none is known. */
  @Nullable Overlap overlap() {
    return overlap;
  }

  /** Whether a message of the chains belongs only to the other side of a race. */
  boolean isRival(Taped cause) {
    return overlap != null && !chains.get(0).contains(cause);
  }

  /** Whether a value may be drawn: a property that names gauges hides the others. */
  boolean admits(Shown value) {
    return value.kind() != Tape.Kind.GAUGE || gauges.isEmpty() || isNamedGauge(value);
  }

  private boolean isNamedGauge(Shown value) {
    return value.kind() == Tape.Kind.GAUGE && gauges.contains(value.name().split("\\{", 2)[0]);
  }

  /** Starts from the property's event, or the last change of its gauges, or the last message. */
  void ofProperty(CompiledProperty property) {
    property.selectors().forEach(selector -> gauges.add(selector.name()));
    List<String> events = property.events();
    Shown found = null;
    for (Shown one : tape.shown()) {
      boolean isEvent = one.kind() == Tape.Kind.EVENT && events.contains(one.name());
      if (one.timeNanos() <= timeNanos && (isEvent || (events.isEmpty() && isNamedGauge(one)))) {
        found = one;
        if (isEvent && one.timeNanos() == timeNanos) {
          break; // an event that must never happen: the first of this instant
        }
      }
    }
    if (found != null) {
      timeNanos = found.timeNanos();
      evidence.add(found);
      follow(found);
    } else {
      followWithRivals(lastHandled(one -> one.handledNanos() <= timeNanos));
    }
  }

  private void follow(Shown found) {
    List<Taped> own = chainBefore(found.turn(), 0);
    if (found.kind() == Tape.Kind.EVENT && messages.size() > FEW_MESSAGES && !tape.hasPrograms()) {
      overlap = Overlap.find(tape, found, own).orElse(null);
    }
    if (overlap == null) {
      followBack(found.turn());
    } else {
      long began = own.get(own.size() - 1).sentNanos();
      chains.add(own);
      overlap
          .rivals()
          .forEach(rival -> chains.add(chain(rival, Math.min(began, rival.sentNanos()))));
    }
  }

  void ofCheck(String name, Inspection inspection, RunFailure failure) {
    inspection.operations().history().forEach(one -> clients.add(Labels.process(one.client())));
    List<InvariantWatch> watches =
        inspection.invariants().watches().stream()
            .filter(watch -> watch.invariant().name().equals(name))
            .toList();
    if (!watches.isEmpty()) {
      ofInvariant(
          Objects.requireNonNullElse(inspection.invariants().violated(), watches.get(0)),
          inspection.operations().history());
    } else if (name.equals(Checks.LINEARIZABLE)) {
      Linearizability.Judgement judgement =
          Linearizability.check(inspection.operations().modelled(), Linearizability.STEP_LIMIT);
      // A slow or unanswered operation is the likeliest to have met a fault.
      judgement.unexplained().stream()
          .sorted(
              Comparator.comparing((RecordedOperation one) -> !one.equals(judgement.culprit()))
                  .thenComparingLong(one -> one.invoked().timeNanos() - endNanos(one)))
          .forEach(one -> ofOperation(one, one.equals(judgement.culprit())));
    } else if (name.equals(Checks.TIME_LIMIT)) {
      isOverdue = true;
      ofStandstill(List.of(Objects.requireNonNull(inspection.operations().overdue())));
    } else if (name.equals(Checks.PROGRESS)) {
      RecordedOperation stalled = inspection.operations().stalled();
      ofStandstill(stalled == null ? inspection.operations().history() : List.of(stalled));
    } else {
      missesDeadline = !name.equals(Checks.ASSERTIONS) && !name.equals(Checks.EXCEPTIONS);
      ofThrown(name, failure);
    }
  }

  /** Adds the state of the programs, if the check waited for something in vain. */
  void addWaits(long dumpNanos, List<ProgramDump> dumps, long firstFaultNanos) {
    if (missesDeadline) {
      List<String> failing = unsuccessful.stream().map(one -> Labels.host(one.client())).toList();
      waits =
          new Waits(
              dumpNanos,
              dumps,
              unsuccessful,
              isOverdue,
              new NewLogLines(tape.log(), timeNanos).since(firstFaultNanos, failing));
    }
    if (isStandstill) {
      Stream.concat(waits.awaitedConnections(), waits.stalled().stream())
          .filter(one -> one.phase() == ConnectionState.Phase.SENT)
          .limit(TRACED_MAX)
          .forEach(one -> lastWriteOf(one).ifPresent(unanswered::add));
      unanswered.forEach(tape::unfold);
    }
  }

  private Optional<Taped> lastWriteOf(ConnectionState connection) {
    return Stream.concat(messages.stream(), tape.folded().stream())
        .filter(one -> Predecessors.isSoonAfter(one.sentNanos(), connection.activeNanos()))
        .filter(one -> !one.type().equals(Label.PART))
        .filter(
            one ->
                one.from().host().equals(connection.host())
                    && one.to().host().equals(connection.peer()))
        .min(Comparator.comparingLong(Taped::order));
  }

  Waits waits() {
    return waits;
  }

  /** Returns the last messages on the connections that wait. */
  List<Taped> unanswered() {
    return unanswered;
  }

  /** Whether a program sent it to itself in a standstill, and no thread waits for its answer. */
  boolean isInternal(Taped one) {
    return isStandstill
        && tape.isInProgram(one.cause())
        && one.from().host().equals(one.to().host())
        && !isClient(Labels.process(one.from()))
        && !unanswered.contains(one);
  }

  private void ofThrown(String name, RunFailure failure) {
    List<Tape.Turn> turns = tape.turnsOf(failure.actor(), timeNanos);

    Tape.Turn last = turns.isEmpty() ? Tape.Turn.UNKNOWN : turns.get(turns.size() - 1);
    evidence.add(
        new Shown(
            timeNanos,
            failure.actor(),
            failure.message(),
            Tape.Kind.EVENT,
            name,
            last,
            Long.MAX_VALUE));
    followBack(last);
  }

  private void ofInvariant(InvariantWatch watch, List<RecordedOperation> history) {
    isStandstill =
        watch.invariant().mode() == Invariant.Mode.EVENTUALLY
            || watch.invariant().mode() == Invariant.Mode.AT_END;
    missesDeadline = isStandstill;
    List<PublishedState> read =
        watch.lapses().stream()
            .filter(lapse -> lapse.fromNanos() <= timeNanos)
            .reduce((earlier, later) -> later)
            .map(lapse -> lapse.shown().guilty())
            .orElse(List.of());
    read.stream()
        .filter(state -> state.timeNanos() <= timeNanos)
        .forEach(state -> evidence.add(0, shown(state)));
    read.forEach(state -> states.add(state.value().toString()));
    if (watch.invariant().condition() instanceof ExplainedCondition condition) {
      // The messages before a last check's report are only its own queries.
      List<String> ids =
          read.stream()
              .map(PublishedState::value)
              .filter(Identified.class::isInstance)
              .map(state -> ((Identified) state).id())
              .distinct()
              .toList();
      consequences.addAll(Consequences.carrying(ids, tape));
      history.stream()
          .filter(this::beginsWithEvidence)
          .forEach(one -> consequences.addAll(Consequences.of(one, tape, predecessors)));
      missesDeadline &= ids.isEmpty() || condition.needsTime(); // no wait explains a duplicate
    }
    if (followsOperations()) {
      isStandstill = false;
    } else if (evidence.size() == 1) {
      followBack(evidence.get(0).turn());
    } else {
      evidence.forEach(state -> chains.add(chainBefore(state.turn(), 0)));
    }
  }

  /** A client's later evidence, such as a confirmation, may coincide with its next operation. */
  private boolean beginsWithEvidence(RecordedOperation operation) {
    return evidence.stream()
            .filter(one -> one.who().equals(operation.client()))
            .mapToLong(Shown::timeNanos)
            .min()
            .orElse(Tape.NEVER)
        == operation.invoked().timeNanos();
  }

  private Shown shown(PublishedState state) {
    String who = state.process().toString();
    String what = Tape.text(state.value());
    return tape.shown().stream()
        .filter(
            one ->
                one.timeNanos() == state.timeNanos()
                    && one.who().equals(who)
                    && one.what().equals(what))
        .min(Comparator.comparing(evidence::contains)) // equal states may come in one instant
        .orElse(
            new Shown(
                state.timeNanos(),
                who,
                what,
                Tape.Kind.STATE,
                "",
                Tape.Turn.UNKNOWN,
                Long.MAX_VALUE));
  }

  /** Starts from each client's first operation after its last success. */
  private void ofStandstill(List<RecordedOperation> history) {
    isStandstill = true;
    missesDeadline = true;
    Map<String, RecordedOperation> waiting = new LinkedHashMap<>();
    for (RecordedOperation one : history) {
      if (one.status() == Status.OK && endNanos(one) <= timeNanos) {
        waiting.remove(one.client());
      } else {
        waiting.putIfAbsent(one.client(), one);
      }
    }
    unsuccessful.addAll(waiting.values());
    waiting.values().stream().limit(TRACED_MAX).forEach(one -> ofOperation(one, true));
  }

  private static long endNanos(RecordedOperation operation) {
    RecordedOperation.Point ended = operation.ended();
    return ended == null || operation.status() == Status.UNKNOWN
        ? Long.MAX_VALUE
        : ended.timeNanos();
  }

  private void ofOperation(RecordedOperation operation, boolean isCulprit) {
    long from = operation.invoked().timeNanos();
    if (from > timeNanos) {
      return;
    }
    Object result = operation.result();
    String outcome =
        switch (operation.status()) {
          case OK -> result == null ? " ok" : " → " + Tape.text(result);
          case FAILED -> " failed";
          case UNKNOWN -> ", outcome unknown";
        };
    operations.add(
        isCulprit ? 0 : operations.size(),
        new Bar(
            Labels.process(operation.client()),
            Tape.text(operation.operation()) + outcome,
            from,
            endNanos(operation),
            isCulprit));
    if (operations.size() > TRACED_MAX) {
      return;
    }
    // After a pause, several answers come in one instant: take the one that leads back furthest.
    List<Taped> chain =
        tape.turnsOf(operation.client(), endNanos(operation)).stream()
            .map(turn -> chainBefore(turn, from))
            .filter(found -> !found.isEmpty())
            .min(Comparator.comparingLong(found -> found.get(found.size() - 1).sentNanos()))
            .orElseGet(() -> effects(operation));
    chains.add(isCulprit ? 0 : chains.size(), chain);
    if (tape.hasPrograms()) { // the last messages before its end need not lead back to its request
      chains.add(effects(operation));
      chains.add(isCulprit ? 0 : chains.size(), sentDuring(operation));
    }
  }

  /** Returns the first messages of a client until its operation's end, such as its retries. */
  private List<Taped> sentDuring(RecordedOperation operation) {
    RecordedOperation.Point ended = operation.ended();
    return messages.stream()
        .filter(one -> Predecessors.isOwn(one) && one.from().toString().equals(operation.client()))
        .filter(one -> operation.invoked().timeNanos() <= one.sentNanos())
        .filter(one -> ended == null || one.sentNanos() < ended.timeNanos())
        .limit(CHAIN_MAX)
        .toList();
  }

  /** Returns the first message of each type and link that follows the start of an operation. */
  private List<Taped> effects(RecordedOperation operation) {
    Map<List<Object>, Taped> effects = new LinkedHashMap<>();
    long from = operation.invoked().timeNanos();
    for (Taped one : messages) {
      boolean isRequest =
          one.from().toString().equals(operation.client())
              && (tape.isInProgram(one.cause())
                  ? Predecessors.isSoonAfter(one.sentNanos(), from)
                      && one.sentNanos() <= endNanos(operation)
                  : one.sentNanos() == from);
      if (one.sentNanos() >= from
          && effects.size() < CHAIN_MAX
          && (isRequest || predecessors.follows(one, effects.values()))) {
        effects.putIfAbsent(List.of(one.from(), one.to(), one.type()), one);
      }
    }
    return List.copyOf(effects.values());
  }

  private void followBack(Tape.Turn turn) {
    if (tape.isInProgram(turn)) {
      chains.add(chainBefore(turn, 0));
    } else {
      followWithRivals(tape.behind(turn));
    }
  }

  /**
   * A conflict has two sides. Where the evidence names only one, the candidates for the other are
   * the receiver's previous message, and an earlier one of the same type: the last from another
   * sender, unless only one from the same sender overlaps with this chain.
   */
  private void followWithRivals(@Nullable Taped last) {
    if (last == null) {
      return;
    }
    String receiver = Labels.process(last.to());
    Predicate<Taped> isEarlier =
        one -> turnOf(one) < turnOf(last) && Labels.process(one.to()).equals(receiver);
    Predicate<Taped> isAlike = isEarlier.and(one -> one.type().equals(last.type()));
    List<Taped> own = chain(last, 0);
    Taped alike = lastHandled(isAlike);
    Taped foreign = lastHandled(isAlike.and(one -> !one.from().equals(last.from())));
    long began = own.get(own.size() - 1).sentNanos();
    boolean isOnlyOverlap =
        alike != null
            && foreign != null
            && foreign.handledNanos() < began
            && began <= alike.handledNanos();
    chains.add(own);
    chains.add(chain(foreign == null || isOnlyOverlap ? alike : foreign, 0));
    chains.add(chain(lastHandled(isEarlier), 0));
  }

  static long turnOf(Taped handled) {
    return Objects.requireNonNull(handled.handled()).number();
  }

  private @Nullable Taped lastHandled(Predicate<Taped> filter) {
    return messages.stream()
        .filter(one -> one.handled() != null)
        .filter(filter)
        .max(Comparator.comparingLong(Taped::handledNanos).thenComparingLong(Causes::turnOf))
        .orElse(null);
  }

  private List<Taped> chain(@Nullable Taped last, long sinceNanos) {
    return chainFrom(Stream.ofNullable(last).toList(), sinceNanos);
  }

  private List<Taped> chainBefore(Tape.Turn turn, long sinceNanos) {
    return chainFrom(predecessors.of(turn), sinceNanos);
  }

  /** Returns some messages and their predecessors, the nearest first. */
  private List<Taped> chainFrom(List<Taped> last, long sinceNanos) {
    List<Taped> chain = new ArrayList<>();
    Deque<Taped> open = new ArrayDeque<>(last);
    while (!open.isEmpty() && chain.size() < CHAIN_MAX) {
      Taped next = open.remove();
      if (next.sentNanos() >= sinceNanos && !chain.contains(next)) {
        chain.add(next);
        open.addAll(predecessors.of(next));
      }
    }
    return chain;
  }
}
