package dev.cascade.run;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** Collects a run's journal entries in the order in which they are reported. */
public final class RunJournal {
  /** Events that are kept whatever their names; after them, only rare ones are. */
  public static final int EVENTS_MAX = 50_000;

  /**
   * Further events that are kept of each name, so that a flood of one does not hide the others.
   * Together they are at most {@link #EVENTS_MAX} again.
   */
  static final int FURTHER_BY_NAME = 2_000;

  private final List<JournalEntry> entries = new ArrayList<>();
  private final RunListener listener;
  private final Map<String, Long> further = new TreeMap<>(); // by name
  private long kept;
  private long leftOut;

  RunJournal(RunListener listener) {
    this.listener = listener;
  }

  /** Adds an entry; the fields are alternating keys and values. */
  public void note(long timeNanos, JournalEntry.Kind kind, String name, String... fields) {
    Map<String, String> map = new LinkedHashMap<>();
    for (int i = 0; i < fields.length; i += 2) {
      map.put(fields[i], fields[i + 1]);
    }
    add(new JournalEntry(timeNanos, kind, name, map));
  }

  /**
   * Adds a field to a step's entry, for what is known only later; listeners have had it without.
   */
  public void amend(String step, long timeNanos, String key, String value) {
    entries.replaceAll(
        entry -> {
          if (entry.kind() != JournalEntry.Kind.STEP
              || !entry.name().equals(step)
              || entry.timeNanos() != timeNanos) {
            return entry;
          }
          Map<String, String> fields = new LinkedHashMap<>(entry.fields());
          fields.put(key, value);
          return new JournalEntry(entry.timeNanos(), entry.kind(), step, fields);
        });
  }

  /** Notes an event of a process. */
  void event(long timeNanos, String name, String process, Map<String, String> fields) {
    if (!hasRoomFor(name)) {
      leftOut++;
      return;
    }
    kept++;
    Map<String, String> map = new LinkedHashMap<>();
    map.put("process", process);
    map.putAll(fields);
    add(new JournalEntry(timeNanos, JournalEntry.Kind.EVENT, name, map));
  }

  private boolean hasRoomFor(String name) {
    return kept < EVENTS_MAX
        || (kept < 2 * EVENTS_MAX && further.merge(name, 1L, Long::sum) <= FURTHER_BY_NAME);
  }

  private void add(JournalEntry entry) {
    entries.add(entry);
    listener.onJournal(entry);
  }

  /** Notes the end, and how many events were not kept if there were too many. */
  void end(long timeNanos, Ending how, Verdict verdict) {
    if (leftOut > 0) {
      String left = Long.toString(leftOut);
      note(
          timeNanos,
          JournalEntry.Kind.END,
          how.word(),
          "verdict",
          verdict.word(),
          "eventsLeftOut",
          left);
    } else {
      note(timeNanos, JournalEntry.Kind.END, how.word(), "verdict", verdict.word());
    }
  }

  List<JournalEntry> entries() {
    return List.copyOf(entries);
  }
}
