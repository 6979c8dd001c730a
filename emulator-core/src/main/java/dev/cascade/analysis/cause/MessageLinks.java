package dev.cascade.analysis.cause;

import dev.cascade.analysis.cause.Signal.Sort;
import dev.cascade.engine.census.Census.Row;
import dev.cascade.engine.census.Sign;
import dev.cascade.engine.census.Sign.What;
import dev.cascade.node.ResourceMetrics;
import dev.cascade.run.result.Fact.Evidence;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** Reads the links that messages, timers and stored causes have carried. */
final class MessageLinks {
  /** Share of an effect for which a cause must have been recorded. */
  static final double SHARE = 0.2;

  /** Shares are stored in hundredths, and 0 means that one is unknown. */
  private static final double LEAST_SHARE = 0.01;

  /** The events of a full store. The message that took its last byte did not fill it. */
  static final List<String> OF_FULL_STORES =
      List.of(ResourceMetrics.OOM_KILLED_EVENT, ResourceMetrics.DISK_FULL, ResourceMetrics.PAUSES);

  /** Share of an untold sign from which it stands for one cause. */
  private static final double NEARLY_ALL = 0.8;

  private final Records records;
  private final List<String> loads;
  private final Map<Long, Change> bySign = new TreeMap<>();

  MessageLinks(Records records, List<Change> changes, Window window) {
    this.records = records;
    this.loads = records.run().loads();
    for (Change change : changes) {
      if (change.is(Sort.STEP)) {
        bySign.put(Sign.ofStep(change.signal.name()).id(), change);
      } else if (change.is(Sort.EVENT, Sort.FAILURE, Sort.REPEAT, Sort.MORE)) {
        change.signal.rows().forEach(row -> bySign.put(row.sign().id(), change));
      }
    }
    for (int known = 0; known < bySign.size(); ) {
      known = bySign.size();
      records.flows().kinds().values().forEach(rows -> passThrough(rows, window));
    }
  }

  /**
   * Credits all that follows from an untold sign, such as the end of a process, to its own cause.
   */
  private void passThrough(List<Row> rows, Window window) {
    Sign sign = rows.get(0).sign();
    if (!List.of(What.EXIT, What.EVENT, What.FAILED).contains(sign.what())
        || bySign.containsKey(sign.id())) {
      return;
    }
    Map<Change, Long> counts = new LinkedHashMap<>();
    long all = window.count(rows);
    for (Row row : rows) {
      Change cause = bySign.get(row.cause());
      if (cause != null && counts.merge(cause, window.count(row), Long::sum) > NEARLY_ALL * all) {
        rows.forEach(one -> bySign.put(one.sign().id(), cause));
        return;
      }
    }
  }

  /** Links a change to the causes that its own occurrences carry. */
  void link(Change effect) {
    if (effect.is(Sort.EVENT, Sort.FAILURE, Sort.REPEAT, Sort.MORE)
        && !OF_FULL_STORES.contains(effect.signal.name())) {
      link(effect, effect.signal.rows(), row -> carried(row, effect));
    }
  }

  /**
   * Whether a change's messages carry an event or a failure often enough for a link, and that
   * seldom occurs without them. A miss in a cache precedes many failures, and most successes too.
   */
  static boolean accountsFor(Signal cause, Change effect, Window window) {
    Set<Long> ids = new TreeSet<>();
    cause.rows().forEach(row -> ids.add(row.sign().id()));
    List<Row> rows = effect.signal.rows();
    long led = effect.period.count(rows.stream().filter(row -> ids.contains(row.cause())).toList());
    return led > SHARE * Math.max(effect.period.count(rows), window.count(cause.rows()));
  }

  /**
   * Links a change to the cause of its very first occurrence. What has started a loop is soon a
   * small share of it.
   */
  void linkStart(Change effect) {
    Window first = new Window(effect.atNanos, effect.atNanos + 1);
    for (Row row : effect.signal.rows()) {
      Change cause = carried(row, effect);
      if (cause != null && first.count(row) > 0 && !OF_FULL_STORES.contains(effect.signal.name())) {
        double share =
            (double) effect.period.count(row) / effect.period.count(effect.signal.rows());
        effect.follows(cause, Evidence.MESSAGE, 1, Math.max(LEAST_SHARE, share));
      }
    }
  }

  /** An attempt after a failure meets that failure's cause again, and does not make it. */
  static void dropNextAttempts(Change event) {
    event
        .causes
        .keySet()
        .removeIf(
            cause ->
                event.is(Sort.EVENT) && cause.is(Sort.FAILURE) && cause.causes.containsKey(event));
  }

  /** Links a limit to the added messages among those whose work held it. */
  void linkWork(Change limit, List<Row> work) {
    link(
        limit,
        work,
        row -> {
          Change added =
              row.sign().what() == What.EVENT
                  ? null
                  : bySign.get(records.flows().asked(row.sign()).id());
          Change carried = bySign.get(row.cause());
          return carried != null
                  && (carried.is(Sort.REPEAT) || (added == null && carried.is(Sort.EVENT)))
                  && !row.sign().repeats()
              ? carried
              : added;
        });
  }

  private @Nullable Change carried(Row row, Change effect) {
    Change cause = bySign.get(row.cause());
    if (cause == null) {
      return null;
    }
    if (cause.is(Sort.STEP) && loads.contains(cause.signal.node())) {
      // The step that began a load brings its requests, but not what these meet.
      return effect.is(Sort.MORE) && effect.signal.node().equals(cause.signal.node())
          ? cause
          : null;
    }
    if (effect.is(Sort.MORE)) {
      // Whoever goes on after a failure would have done the usual work anyway.
      return cause.is(Sort.FAILURE) && !effect.isNew() ? null : cause;
    }
    return cause.is(Sort.REPEAT) ? null : cause; // a retry brings work, but not what that meets
  }

  private void link(Change effect, List<Row> rows, Function<Row, @Nullable Change> causeOf) {
    Map<Change, List<Row>> byCause = new LinkedHashMap<>();
    for (Row row : rows) {
      Change cause = causeOf.apply(row);
      if (cause != null) {
        byCause.computeIfAbsent(cause, any -> new ArrayList<>()).add(row);
      }
    }
    long all = effect.period.count(rows);
    byCause.forEach(
        (cause, led) -> {
          Window time =
              effect.period.within(
                  cause.is(Sort.MORE)
                      ? cause.period
                      : new Window(cause.period.fromNanos(), Long.MAX_VALUE));
          if (time.count(led) > SHARE * all) {
            Course course = Course.counted(records.run(), led);
            effect.follows(
                cause, Evidence.MESSAGE, course.active(time), (double) time.count(led) / all);
          }
        });
  }
}
