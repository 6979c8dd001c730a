package dev.cascade.engine.story;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * The data that a story has read from its stores, and the HTTP calls that its programs have
 * received.
 */
public final class Readings {
  public final ReceivedCalls calls = new ReceivedCalls();
  private @Nullable Reading open;
  private @Nullable Reading before;
  private @Nullable Reading after;
  private @Nullable Reading later;
  private @Nullable Attempt laterRequest;
  private boolean repeatsAttempt;

  /**
   * The stores at one time.
   *
   * @param problems the reasons for which other stores could not be read
   * @param calls the number of those that had begun by then
   */
  public record Reading(
      List<Table> tables, SortedSet<String> stores, SortedMap<String, String> problems, int calls) {
    static Reading empty(int calls) {
      return new Reading(new ArrayList<>(), new TreeSet<>(), new TreeMap<>(), calls);
    }
  }

  /** A first start begins with nothing. */
  void beginFromNothing() {
    before = Reading.empty(0);
  }

  public void begin() {
    open = Reading.empty(calls.count());
  }

  /** The reading under way, if any. */
  public Optional<Reading> open() {
    return Optional.ofNullable(open);
  }

  public void end() {
    if (before == null) {
      before = open;
    } else if (laterRequest == null) {
      after = open;
    } else {
      later = open;
    }
    open = null;
  }

  /** Fills in a first reading that was left out. */
  public void takeStart(Reading known) {
    if (before != null) {
      before = new Reading(known.tables, known.stores, known.problems, before.calls);
    }
  }

  /** An earlier reading is no end once a further attempt has begun. */
  void attempted() {
    after = null;
  }

  /** Whether the later request is the last attempt once more. */
  public boolean repeatsAttempt() {
    return repeatsAttempt;
  }

  void requestedLater(Attempt request, boolean isRepeat) {
    repeatsAttempt = isRepeat;
    laterRequest = request;
  }

  /** That before the first attempt. */
  public Optional<Reading> before() {
    return Optional.ofNullable(before);
  }

  /** That after the last settling, if no attempt has followed. */
  public Optional<Reading> after() {
    return Optional.ofNullable(after);
  }

  /** That after the later request. */
  public Optional<Reading> later() {
    return Optional.ofNullable(later);
  }

  public Optional<Attempt> laterRequest() {
    return Optional.ofNullable(laterRequest);
  }
}
