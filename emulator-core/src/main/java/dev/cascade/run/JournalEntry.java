package dev.cascade.run;

import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.Locale;
import java.util.Map;

/**
 * One entry in a run's journal.
 *
 * @param timeNanos virtual time since the start
 * @param kind type of the entry
 * @param name name of the step, event, property or probe
 * @param fields details, in order
 */
public record JournalEntry(long timeNanos, Kind kind, String name, Map<String, String> fields) {
  /** Types of journal entries. */
  public enum Kind {
    /** A step of the method was done. */
    STEP,
    /** A step was reverted because its duration expired. */
    UNDO,
    /** The condition that an operator waits for became visible. */
    VISIBLE,
    /** A process recorded an event. */
    EVENT,
    /** A property changed its state. */
    PROPERTY,
    /** A probe of the steady state was tested. */
    STEADY_STATE,
    /** The run ended. */
    END;

    /** The name used in files. */
    public String word() {
      return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }
  }

  public JournalEntry {
    fields = Collections.unmodifiableMap(new LinkedHashMap<>(fields));
  }
}
