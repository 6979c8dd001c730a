package dev.cascade.engine.check;

import dev.cascade.node.Invariant;
import java.util.List;

/**
 * What a run examines in its processes, beyond their metrics and events.
 *
 * @param isStrict whether messages and the values of files are copied, so that a later change of
 *     one does not reach a peer or a disk, and failed assertions pass supervisors
 * @param ownEntries the entries with a user's own behaviors, whose timers are followed
 * @param keepsStates whether published states are kept also without invariants
 * @param bootsLater whether the first hosts wait for {@code Engine.boot}, so that faults can meet
 *     their first turns
 * @param endingNanos the time from which {@code Env.isEnding} is true
 * @param quietNanos the time, halfway from there to the end, at which last checks begin
 * @param stalledEntries those whose threads a stall may hold, which costs some speed
 */
public record Scrutiny(
    boolean isStrict,
    List<Invariant> invariants,
    List<String> ownEntries,
    boolean keepsStates,
    boolean bootsLater,
    long endingNanos,
    long quietNanos,
    List<String> stalledEntries) {
  public static final Scrutiny NONE =
      new Scrutiny(
          false, List.of(), List.of(), false, false, Long.MAX_VALUE, Long.MAX_VALUE, List.of());

  public Scrutiny {
    invariants = List.copyOf(invariants);
  }
}
