package dev.cascade.cli.live;

import dev.cascade.cli.live.Column.Group;
import dev.cascade.cli.live.Column.Reading;
import dev.cascade.engine.WorkCounts;
import dev.cascade.engine.WorkCounts.Amount;
import dev.cascade.engine.WorkCounts.End;
import dev.cascade.metrics.Aggregation;
import dev.cascade.metrics.Selector;
import dev.cascade.metrics.Series;
import dev.cascade.metrics.SeriesKey;
import dev.cascade.metrics.SeriesStore;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Function;

/**
 * Chooses the numbers that the page shows of a run. Series appear when they are first touched, so
 * that columns are added while the run goes on; none is ever taken away.
 */
final class Columns {
  /** Maximum rows per table; more are unreadable, and each costs a value per sample. */
  static final int ROWS_MAX = 100;

  private static final double SLOW_SHARE = 0.95;
  private static final String BUSY = "_threads_busy";

  private final List<Column> all = new ArrayList<>();
  private final Set<String> rows = new LinkedHashSet<>();
  private int seriesKnown;
  private boolean leftOut;

  /** Returns an independent copy. */
  Columns copy() {
    Columns copy = new Columns();
    copy.all.addAll(all);
    copy.rows.addAll(rows);
    copy.leftOut = leftOut;
    return copy;
  }

  /** All columns so far. */
  List<Column> all() {
    return all;
  }

  /**
   * Returns the index of the overall success ratio within a row; out of range if there are no
   * users.
   */
  int successPlace() {
    for (int i = 0; i < all.size(); i++) {
      if (all.get(i).group() == Group.TOTAL) {
        return i + 1;
      }
    }
    return Integer.MAX_VALUE;
  }

  /** Whether a table has more rows than are shown. */
  boolean leftOut() {
    return leftOut;
  }

  /** Adds columns for series that are new in the store, and for new kinds of work. */
  void update(SeriesStore store, WorkCounts work) {
    for (End end : End.values()) {
      work(end.word(), work, all -> all.of(end));
    }
    work(WorkCounts.OWN, work, WorkCounts::own);
    List<Series> series = store.series();
    if (series.size() == seriesKnown) {
      return;
    }
    seriesKnown = series.size();
    for (Series each : series) {
      add(each);
    }
  }

  /** Adds a column for the share of CPU time spent on one request outcome. */
  private void work(String word, WorkCounts now, Function<WorkCounts, Amount> part) {
    if (part.apply(now).cpuNanos() > 0 && isNew(Group.WORK, word)) {
      add(
          Group.WORK,
          word,
          "CPU time",
          "share",
          moment -> {
            WorkCounts done = moment.work();
            double settled = done.total().cpuNanos() - done.unfinished().cpuNanos();
            return settled > 0 ? part.apply(done).cpuNanos() / settled : null;
          });
    }
  }

  private void add(Series series) {
    SeriesKey key = series.key();
    String name = key.name();
    String load = key.label("load");
    if (name.startsWith("http_client_") && load != null) {
      if (isNew(Group.TOTAL, "")) {
        add(Group.TOTAL, "all users", "success", "ratio", successes("http_client_requests_total"));
      }
      if (isNew(Group.USERS, load)) {
        users(load);
      }
    } else if (name.endsWith(BUSY)) {
      String kind = name.substring(0, name.length() - BUSY.length());
      String server = key.label(kind);
      if (server != null && isNew(Group.SERVICES, server)) {
        server(kind, server);
      }
    } else if (name.equals("http_client_calls_total")) {
      String service = key.label("service");
      String target = key.label("target");
      if (service != null && target != null && isNew(Group.LINKS, service + " → " + target)) {
        link(service, target);
      }
    } else if (!isCovered(name) && isNew(Group.OTHERS, name)) {
      other(series);
    }
  }

  private boolean isNew(Group group, String row) {
    String id = group + " " + row;
    if (rows.contains(id)) {
      return false;
    }
    String prefix = group + " ";
    if (rows.stream().filter(other -> other.startsWith(prefix)).count() >= ROWS_MAX) {
      leftOut = true;
      return false;
    }
    return rows.add(id);
  }

  /** Whether another table already shows the metric. */
  private static boolean isCovered(String name) {
    return name.startsWith("http_client_")
        || name.endsWith("_threads")
        || name.endsWith("_queue_length");
  }

  private void users(String load) {
    String of = labels("load", load);
    String ended = "http_client_requests_total" + of;
    add(
        Group.USERS,
        load,
        "success",
        "ratio",
        successes("http_client_requests_total", "load", load));
    add(Group.USERS, load, "requests", "/s", rate(ended));
    add(Group.USERS, load, "p95", "s", slowest("http_client_request_duration_seconds" + of));
    add(Group.USERS, load, "attempts", "/s", rate("http_client_attempts_total" + of));
  }

  private void server(String kind, String server) {
    String of = labels(kind, server);
    add(Group.SERVICES, server, "busy", "", sum(kind + BUSY + of));
    add(Group.SERVICES, server, "threads", "", sum(kind + "_threads" + of));
    add(Group.SERVICES, server, "queue", "", sum(kind + "_queue_length" + of));
    add(Group.SERVICES, server, "rejected", "/s", rate(kind + "_rejected_total" + of));
  }

  private void link(String service, String target) {
    String row = service + " → " + target;
    String of = labels("service", service, "target", target);
    add(Group.LINKS, row, "calls", "/s", rate("http_client_calls_total" + of));
    add(
        Group.LINKS,
        row,
        "success",
        "ratio",
        successes("http_client_calls_total", "service", service, "target", target));
    add(Group.LINKS, row, "retries", "/s", rate("http_client_call_retries_total" + of));
  }

  /** One number for all series of a metric: enough to see that something happens. */
  private void other(Series series) {
    String name = series.key().name();
    switch (series.kind()) {
      case COUNTER -> add(Group.OTHERS, name, "", "/s", rate(name));
      case GAUGE -> add(Group.OTHERS, name, "", "", sum(name));
      case HISTOGRAM -> add(Group.OTHERS, name, "p95", "s", slowest(name));
    }
  }

  private void add(Group group, String row, String what, String unit, Reading reading) {
    all.add(new Column(group, row, what, unit, reading));
  }

  private static Reading rate(String selector) {
    Selector parsed = Selector.parse(selector);
    return at -> at.readings().rate(parsed, at.tick(), at.windowNanos(), Aggregation.SUM);
  }

  private static Reading sum(String selector) {
    Selector parsed = Selector.parse(selector);
    return at -> at.readings().gaugeAtEnd(parsed, at.tick(), Aggregation.SUM);
  }

  private static Reading slowest(String selector) {
    Selector parsed = Selector.parse(selector);
    return at -> at.readings().quantileSeconds(SLOW_SHARE, parsed, at.tick(), at.windowNanos());
  }

  private static Reading successes(String metric, String... labels) {
    List<String> more = new ArrayList<>(List.of(labels));
    more.addAll(List.of("outcome", "success"));
    Selector part = Selector.parse(metric + labels(more.toArray(String[]::new)));
    Selector whole = Selector.parse(labels.length == 0 ? metric : metric + labels(labels));
    return at -> at.readings().ratio(part, whole, at.tick(), at.windowNanos());
  }

  /** Labels in braces, as selectors have them. */
  private static String labels(String... keysAndValues) {
    StringBuilder text = new StringBuilder("{");
    for (int i = 0; i < keysAndValues.length; i += 2) {
      String value = keysAndValues[i + 1].replace("\\", "\\\\").replace("\"", "\\\"");
      text.append(i == 0 ? "" : ",").append(keysAndValues[i]).append("=\"").append(value);
      text.append('"');
    }
    return text.append('}').toString();
  }
}
