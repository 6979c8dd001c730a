package dev.cascade.engine.check;

import dev.cascade.node.Address;
import dev.cascade.node.Invariant;
import dev.cascade.node.World;
import java.util.List;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** The published states of a run, and the invariants over them. */
public final class Invariants {
  private final PublishedStates states = new PublishedStates();
  private final List<InvariantWatch> watches;
  private final Consumer<InvariantWatch> onViolation;
  private final boolean keepsStates;
  private @Nullable InvariantWatch violated;

  public Invariants(Scrutiny scrutiny, Consumer<InvariantWatch> onViolation) {
    this.keepsStates = scrutiny.keepsStates();
    this.watches = scrutiny.invariants().stream().map(InvariantWatch::new).toList();
    this.onViolation = onViolation;
  }

  /** Whether states are still tested. */
  public boolean isActive() {
    return (keepsStates || !watches.isEmpty()) && violated == null && !states.isFull();
  }

  /** Takes a state that nobody changes any more; false for a repeat that violates nothing. */
  public boolean publish(PublishedState state, BooleanSupplier alive) {
    boolean isNew = states.add(state, alive);
    test(state.timeNanos(), state);
    return isNew || violated != null;
  }

  /** Notes that a process has no state on purpose. */
  public void forget(Address process) {
    states.forget(process);
  }

  /** The states, for a reader that is no invariant. */
  public World world(long nowNanos) {
    states.beginReading(nowNanos, new ReadTypes());
    return states;
  }

  /** Returns an invariant's blind spots, judged by the final states. */
  public BlindSpots blindSpots(InvariantWatch watch, long nowNanos) {
    states.beginReading(nowNanos, new ReadTypes());
    return new BlindSpots(watch, states);
  }

  /** A hash of the values of all states. */
  public long statesHash() {
    return states.hash();
  }

  /** A process has ended, and its states with it. */
  public void ended(Address process, long nowNanos) {
    if (states.remove(process)) {
      test(nowNanos, null);
    }
  }

  /** The run is over. A condition that nothing has called may still hold without any state. */
  public void finish(long nowNanos) {
    for (InvariantWatch watch : watches) {
      Invariant.Mode mode = watch.invariant().mode();
      if (mode == Invariant.Mode.AT_END || (mode == Invariant.Mode.ALWAYS && states.isEmpty())) {
        watch.test(states, nowNanos, null);
      }
    }
  }

  private void test(long nowNanos, @Nullable PublishedState trigger) {
    for (InvariantWatch watch : watches) {
      if (watch.invariant().mode() != Invariant.Mode.AT_END
          && !watch.test(states, nowNanos, trigger)) {
        violated = watch;
        onViolation.accept(watch);
        return;
      }
    }
  }

  public List<InvariantWatch> watches() {
    return watches;
  }

  /** The invariant that has ended the run; null if none has. */
  public @Nullable InvariantWatch violated() {
    return violated;
  }

  /** Why later states were not tested; null if all were. */
  public @Nullable String overflow() {
    return states.isFull()
        ? "More than %d states were published. Maybe a shorter run?"
            .formatted(PublishedStates.KEPT_MAX)
        : null;
  }
}
