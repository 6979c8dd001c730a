package dev.cascade.engine.check;

import dev.cascade.random.Hash64;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Tells turns apart by the shapes of what they take and give, which stand for their paths through
 * the code. A shape is a value without its numbers and texts, such as a refused vote. A pattern is
 * one turn, or two successive turns that change a host's state.
 */
final class TurnShapes {
  /** Turns of one run that are read; some milliseconds. */
  private static final int TURNS_MAX = 20_000;

  /** Levels of records that count. */
  private static final int DEPTH = 2;

  private final Consumer<Sighting> sightings;
  private final Map<String, Long> lastChanges = new LinkedHashMap<>();
  private int turns;
  private @Nullable String host;
  private long timeNanos;
  private long input;

  /** Two bits for each shape, so that neither order nor repeats count. */
  private long outputs;

  private boolean changesState;

  TurnShapes(Consumer<Sighting> sightings) {
    this.sightings = sightings;
  }

  void begin(long nowNanos, String newHost, long type, @Nullable Object message) {
    end();
    if (turns < TURNS_MAX) {
      turns++;
      host = newHost;
      timeNanos = nowNanos;
      input = type + (message instanceof String name ? Patterns.kindOf(name) : of(message, DEPTH));
      outputs = 0;
      changesState = false;
    }
  }

  void sent(long label, @Nullable Object message) {
    if (host != null) {
      long shape = Hash64.combine(label, of(message, DEPTH));
      outputs |= (1L << (shape & 63)) | (1L << (shape >>> 58));
    }
  }

  void changed(long name, @Nullable Object value) {
    changesState = true;
    sent(name, value instanceof List<?> log && !log.isEmpty() ? log.get(log.size() - 1) : value);
  }

  void end() {
    String ended = host;
    if (ended == null) {
      return;
    }
    host = null;
    long turn = Hash64.combine(input, outputs);
    sightings.accept(new Sighting(Sighting.Source.TURNS, turn, timeNanos, ended));
    Long before = changesState ? lastChanges.put(ended, turn) : null;
    if (before != null) {
      sightings.accept(
          new Sighting(Sighting.Source.TURNS, Hash64.combine(before, turn), timeNanos, ended));
    }
  }

  private static long of(@Nullable Object value, int depth) {
    if (value instanceof Record && depth > 0) {
      long shape = ReleasedNames.of(value.getClass()).hashCode();
      for (Object part : ValueHash.components(value)) {
        shape = Hash64.combine(shape, of(part, depth - 1));
      }
      return shape;
    } else if (value instanceof Enum<?> constant) {
      return constant.name().hashCode();
    }
    boolean isBlank =
        value == null
            || Boolean.FALSE.equals(value)
            || (value instanceof Collection<?> elements && elements.isEmpty());
    return isBlank ? 0 : 1;
  }
}
