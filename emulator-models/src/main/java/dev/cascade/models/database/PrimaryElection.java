package dev.cascade.models.database;

import dev.cascade.models.database.ReplicationWire.Heartbeat;
import dev.cascade.models.database.ReplicationWire.Standing;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * The monitor's election state: the primary and the log position at which each term began.
 *
 * <p>When the primary's heartbeats stop, an election begins: all hosts report, and the one with the
 * newest log wins. The others follow it as soon as it takes writes.
 */
final class PrimaryElection {
  /**
   * State persisted on the monitor's disk.
   *
   * @param starts the log position at which each term began
   * @param out former primaries that must not join again
   */
  record Kept(
      long term, String primary, boolean started, Map<Long, Integer> starts, List<String> out) {
    Kept {
      starts = new TreeMap<>(starts);
      out = List.copyOf(out);
    }
  }

  /** The last heartbeat of a host, and whether it came in the current election. */
  private record Report(Heartbeat heartbeat, long nanos, boolean current) {}

  private static final Comparator<Report> OLDEST_LOG_FIRST =
      Comparator.comparingLong((Report report) -> report.heartbeat().term())
          .thenComparingInt(report -> report.heartbeat().received());

  private final List<String> hosts;
  private final long detectionNanos;
  private final Map<String, Report> reports = new TreeMap<>();
  private final TreeMap<Long, Integer> starts = new TreeMap<>();
  private final boolean rejoin;
  private final TreeSet<String> out = new TreeSet<>();

  private long term = 1;
  private String primary;
  private boolean started = true; // whether the primary takes writes
  private boolean electing;

  /**
   * Starts with the first host as primary.
   *
   * @param hosts the database's hosts in order, starting with the initial primary
   * @param detectionNanos time after which a silent host counts as dead
   * @param rejoin whether a former primary may follow the new one
   */
  PrimaryElection(List<String> hosts, long detectionNanos, boolean rejoin) {
    this.hosts = List.copyOf(hosts);
    this.detectionNanos = detectionNanos;
    this.rejoin = rejoin;
    this.primary = hosts.get(0);
  }

  Kept kept() {
    return new Kept(term, primary, started, starts, List.copyOf(out));
  }

  void restore(Kept kept) {
    term = kept.term();
    primary = kept.primary();
    started = kept.started();
    starts.putAll(kept.starts());
    out.addAll(kept.out());
  }

  long term() {
    return term;
  }

  /** The host that leads, or is to lead. */
  String primary() {
    return primary;
  }

  boolean isElecting() {
    return electing;
  }

  /**
   * Takes a heartbeat.
   *
   * @return whether the new primary has just become ready for followers
   */
  boolean heard(Heartbeat heartbeat, long nowNanos) {
    reports.put(heartbeat.host(), new Report(heartbeat, nowNanos, true));
    if (electing
        || started
        || !heartbeat.host().equals(primary)
        || heartbeat.term() != term
        || !heartbeat.writable()) {
      return false;
    }
    started = true;
    starts.put(term, heartbeat.start());
    return true;
  }

  /** The view that one host gets. */
  Standing standing(String host) {
    boolean isNamed = !electing && (started || host.equals(primary));
    Report report = reports.get(host);
    long since = report == null ? 0 : report.heartbeat().term();
    int fork =
        starts.tailMap(since, false).values().stream()
            .min(Comparator.naturalOrder())
            .orElse(Integer.MAX_VALUE);
    return new Standing(term, isNamed ? primary : null, fork);
  }

  /** The primary was silent for too long. */
  void beginElection() {
    electing = true;
    reports.replaceAll((host, report) -> new Report(report.heartbeat(), report.nanos(), false));
  }

  /** Whether every host that lives has reported in this election. */
  boolean haveAllReported(long nowNanos) {
    return reports.values().stream()
        .filter(one -> isLiving(one, nowNanos))
        .allMatch(Report::current);
  }

  /** Ends the election. Returns the new primary, or null if no host has reported. */
  @Nullable String elect() {
    Report best = null;
    for (String host : hosts) {
      Report report = reports.get(host);
      if (report != null
          && report.current()
          && !out.contains(host)
          && (best == null || OLDEST_LOG_FIRST.compare(report, best) > 0)) {
        best = report;
      }
    }
    if (best == null) {
      return null;
    }
    electing = false;
    started = false;
    term++;
    String before = primary;
    primary = best.heartbeat().host();
    if (!rejoin && !before.equals(primary)) {
      out.add(before);
    }
    return primary;
  }

  private boolean isLiving(@Nullable Report report, long nowNanos) {
    return report != null && nowNanos - report.nanos() < detectionNanos;
  }

  /** The hosts that readers are sent to: living replicas, or the primary if there is none. */
  List<String> readers(long nowNanos) {
    List<String> replicas =
        hosts.stream()
            .filter(host -> !host.equals(primary) && !out.contains(host))
            .filter(host -> isLiving(reports.get(host), nowNanos))
            .toList();
    return replicas.isEmpty() ? List.of(primary) : replicas;
  }
}
