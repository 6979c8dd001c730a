package dev.cascade.study.story;

import dev.cascade.engine.check.Cues;
import dev.cascade.engine.check.Patterns;
import dev.cascade.engine.check.TurnEffect;
import dev.cascade.fault.Fault;
import dev.cascade.node.HostInfo;
import dev.cascade.node.MessageEffect;
import dev.cascade.random.Hash64;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** A send, write or sync in a run of a story. */
final class SeenEffect {
  /** The order in which they happen. */
  static final Comparator<SeenEffect> ORDER =
      Comparator.comparingLong(SeenEffect::timeNanos).thenComparingInt(one -> one.place);

  private final long timeNanos;
  private final TurnEffect effect;
  private final List<TurnEffect> instant;
  private final int place;
  private final long site;
  private final String caller;
  private final @Nullable TurnEffect previous;

  /** Its number among the steps of its name, from 1; 0 if idle work makes that doubtful. */
  int number;

  /** Its place among the effects that its run has followed. */
  int index;

  /** The time until which the delay of a chain has held it back; else 0. */
  long heldUntilNanos;

  /** Only a named program's request in an attempt has one. */
  Identity identity = Identity.NONE;

  /**
   * Notes an effect that is about to happen.
   *
   * @param instant the effects of its instant so far; later ones may be added
   * @param site the hash of the calling code
   * @param caller the user's innermost frame; empty if there is none
   * @param previous the write before it in its stream, if there is one
   */
  SeenEffect(
      long timeNanos,
      TurnEffect effect,
      List<TurnEffect> instant,
      long site,
      String caller,
      @Nullable TurnEffect previous) {
    this.timeNanos = timeNanos;
    this.effect = effect;
    this.instant = instant;
    this.place = instant.size();
    this.site = site;
    this.caller = caller;
    this.previous = previous;
  }

  long timeNanos() {
    return timeNanos;
  }

  TurnEffect effect() {
    return effect;
  }

  /** The afterEffects that let a fault begin right before it. */
  int effectsBefore(Fault fault) {
    return (int) instant.stream().limit(place).filter(one -> one.countsFor(fault)).count();
  }

  /** Whether the write before it in its stream has left a message unfinished. */
  boolean isAmidMessage() {
    return previous != null && previous.stream() != null && previous.stream().isPart();
  }

  HostInfo sender() {
    return effect.host();
  }

  /** Its own host, unless it is a message to another. */
  HostInfo receiver() {
    return Objects.requireNonNullElse(effect.receiver(), effect.host());
  }

  /** Whether it is a heartbeat, a login or the like. */
  boolean isRoutine() {
    return effect.stream() != null && effect.stream().naming() == TurnEffect.Naming.ROUTINE;
  }

  /** Whether the code that has made it is known, unlike that of a Linux program. */
  boolean hasPlace() {
    return site != 0;
  }

  /** Equal for effects of one name from the same code. Any thread may send a routine message. */
  long kind() {
    long name = Patterns.withoutDigits(isRoutine() ? effect.shown() : effect.label());
    String receiver = effect.receiver() == null ? "" : effect.receiver().entry();
    return Hash64.combine(
        Hash64.combine(
            Hash64.of(effect.host().entry() + " " + effect.kind().name() + " " + receiver), name),
        isRoutine() ? 0 : site);
  }

  /** Whether it is a write to another host, on a connection that faults can meet. */
  boolean isOnConnection() {
    return effect.stream() != null && effect.crossesLink();
  }

  /** Whether it is a write to a connection whose protocol no decoder knows. */
  boolean isUnreadable() {
    return effect.stream() != null && effect.stream().naming() == TurnEffect.Naming.NONE;
  }

  boolean isReply() {
    return effect.stream() != null && effect.stream().isFromServer();
  }

  /** A name that depends on no line, thread, size or offset, as {@code COMMIT}. */
  String lastingName() {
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
  String words() {
    return effect.host().name()
        + (effect.receiver() == null ? "" : " -> " + effect.receiver().name())
        + "  "
        + name();
  }

  /** For people: {@code COMMIT (Shop.sell:42)}. */
  String name() {
    String what =
        switch (effect.kind()) {
          case SEND -> effect.shown();
          case WRITE -> "write of " + effect.shown();
          default -> "sync of " + effect.shown();
        };
    if (!caller.isEmpty()) {
      return what + " (" + caller + ")";
    }
    return isCommit() && previous != null ? what + " (after " + previous.label() + ")" : what;
  }

  /** Adds the peer if a client's own thread sends it, often with a name that says little. */
  String nameAlone() {
    return caller.isEmpty() && !isCommit() && effect.receiver() != null && !isReply()
        ? "%s (to %s)".formatted(name(), receiver().name())
        : name();
  }

  private boolean isCommit() {
    return effect.stream() != null
        && effect.stream().meaning().effects().equals(List.of(MessageEffect.COMMITS));
  }
}
