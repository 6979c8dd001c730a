package dev.cascade.search;

import dev.cascade.engine.check.Cues;
import dev.cascade.engine.check.Patterns;
import dev.cascade.engine.check.TurnEffect;
import dev.cascade.random.Hash64;
import java.util.Comparator;
import java.util.List;

/**
 * A send, write or sync in a run of a story.
 *
 * @param earlier the effects of its instant that came before it
 * @param site the hash of the calling code
 * @param caller the user's innermost frame; empty if there is none
 * @param previous the label of the write before it in its stream; else empty
 */
public record SeenEffect(
    long timeNanos,
    TurnEffect effect,
    List<TurnEffect> earlier,
    long site,
    String caller,
    String previous) {

  /** The order in which they happen. */
  public static final Comparator<SeenEffect> ORDER =
      Comparator.comparingLong(SeenEffect::timeNanos).thenComparingInt(one -> one.earlier().size());

  /** Whether it is a heartbeat, a login or the like. */
  public boolean isRoutine() {
    return effect.stream() != null && effect.stream().naming() == TurnEffect.Naming.ROUTINE;
  }

  /** Equal for effects of one name from the same code. Any thread may send a routine message. */
  public long kind() {
    long name = Patterns.withoutDigits(isRoutine() ? effect.shown() : effect.label());
    String receiver = effect.receiver() == null ? "" : effect.receiver().entry();
    return Hash64.combine(
        Hash64.combine(
            Hash64.of(effect.host().entry() + " " + effect.kind().name() + " " + receiver), name),
        isRoutine() ? 0 : site);
  }

  /** Whether it is a write to another host, on a connection that faults can meet. */
  public boolean isOnConnection() {
    return effect.stream() != null && effect.crossesLink();
  }

  public boolean isReply() {
    return effect.stream() != null && effect.stream().isFromServer();
  }

  /** A name that depends on no line, thread, size or offset, as {@code COMMIT}. */
  public String lastingName() {
    TurnEffect.Stream stream = effect.stream();
    if (effect.kind() != Cues.Kind.SEND) {
      return (effect.kind() == Cues.Kind.WRITE ? "write of " : "sync of ")
          + Patterns.withoutIds(effect.label(), "N");
    } else if (stream != null && stream.naming() != TurnEffect.Naming.NONE) {
      return isRoutine() ? effect.shown() : effect.label();
    }
    return effect.receiver() == null ? "data" : "data to " + effect.receiver().entry();
  }

  /** For people: {@code shop-1 -> db-1 COMMIT (Shop.sell:42)}. */
  public String words() {
    return effect.host().name()
        + (effect.receiver() == null ? "" : " -> " + effect.receiver().name())
        + "  "
        + name();
  }

  /** For people: {@code COMMIT (Shop.sell:42)}. */
  public String name() {
    String what =
        switch (effect.kind()) {
          case SEND -> effect.shown();
          case WRITE -> "write of " + effect.shown();
          default -> "sync of " + effect.shown();
        };
    if (!caller.isEmpty()) {
      return what + " (" + caller + ")";
    }
    return isCommit() && !previous.isEmpty() ? what + " (after " + previous + ")" : what;
  }

  /** Whether it is a commit in SQL. */
  public boolean isCommit() {
    return effect.label().equals("COMMIT");
  }
}
