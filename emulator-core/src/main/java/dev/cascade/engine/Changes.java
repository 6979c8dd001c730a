package dev.cascade.engine;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** The turns in which certain series changed, and in which certain events were recorded. */
public final class Changes {
  /** Number of recent turns kept per series. */
  private static final int KEPT = 4_096;

  private final List<String> events;
  private final Map<String, int[]> rings = new TreeMap<>(); // each begins with its count

  /** Keeps the turns that record these events, and those that {@link #add} names. */
  public Changes(List<String> events) {
    this.events = List.copyOf(events);
  }

  void happened(String event, int turn) {
    if (events.contains(event)) {
      add("event('" + event + "')", turn);
    }
  }

  void add(String series, int turn) {
    int[] ring = rings.computeIfAbsent(series, key -> new int[1 + KEPT]);
    ring[1 + ring[0] % KEPT] = turn;
    ring[0]++;
  }

  /** Returns the recent turns in which a series changed, in order, starting at {@code first}. */
  public List<Integer> turns(String series, int first) {
    int[] ring = rings.getOrDefault(series, new int[1]);
    List<Integer> turns = new ArrayList<>();
    for (int i = Math.max(0, ring[0] - KEPT); i < ring[0]; i++) {
      int turn = ring[1 + i % KEPT];
      if (turn >= first) {
        turns.add(turn);
      }
    }
    return turns;
  }

  /** How often each series has changed so far. */
  public Map<String, Integer> counts() {
    Map<String, Integer> counts = new TreeMap<>();
    rings.forEach((series, ring) -> counts.put(series, ring[0]));
    return counts;
  }
}
