package dev.cascade.models.database;

import dev.cascade.models.keys.KeyDistribution;
import dev.cascade.node.Demand;
import dev.cascade.node.Utilization;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;

/**
 * Estimates a database's utilization from its configuration alone. Its primary is the busiest host:
 * it does all writes, and its share of the reads.
 *
 * @param asked queries a second, by path
 * @param hosts the primary and its replicas
 * @param readers hosts that share the reads
 * @param cores the cores that one of them can use
 */
record QueryLoad(DatabaseConfig config, List<Demand> asked, int hosts, int readers, double cores) {
  /**
   * CPU time of a session that PostgreSQL 15.18 forks, without TLS or a password: the mean of 1,000
   * by {@code pgbench -C} on a busy machine. Only a warning uses it.
   */
  private static final Duration LOGIN_CPU = Duration.ofMillis(6);

  /** Share of the cores from which logins get a warning: twice the load would take them all. */
  private static final double LOGIN_SHARE = 0.5;

  private double perSecond(Query query) {
    return Demand.total(
        asked.stream().filter(demand -> demand.path().equals(query.path())).toList());
  }

  private double atPrimary(Query query) {
    return query.write() ? perSecond(query) : perSecond(query) / readers;
  }

  List<Utilization> utilization() {
    double cpu = 0;
    double connections = 0;
    double writes = 0;
    TreeMap<String, Double> locks = new TreeMap<>();
    for (Query query : config.queries()) {
      cpu += atPrimary(query) * query.cpu().mean().toNanos() / 1e9;
      connections += atPrimary(query) * query.seconds();
      writes += query.write() ? perSecond(query) : 0;
      RowLock lock = query.rowLock();
      KeyDistribution rows = lock == null ? null : lock.drawn();
      if (lock != null && rows != null && lock.mode() == RowLock.Mode.EXCLUSIVE) {
        double locked = atPrimary(query) * rows.hottest() * query.hold().mean().toNanos() / 1e9;
        locks.merge("busiest row of " + lock.table(), locked, Double::sum);
      }
      if (query.exclusiveTable() != null) {
        locks.merge(
            "lock of " + query.exclusiveTable(), atPrimary(query) * query.seconds(), Double::sum);
      }
    }
    List<Utilization> resources = new ArrayList<>();
    resources.add(new Utilization("cores", cpu / cores));
    resources.add(new Utilization("connections", connections / config.slots()));
    locks.forEach((lock, locked) -> resources.add(new Utilization(lock, locked)));
    if (hosts > 1) {
      double applied = writes * config.apply().mean().toNanos() / 1e9;
      resources.add(new Utilization("replicas, which apply its changes", applied));
    }
    return resources;
  }

  /** Warns if a login for each query would take much of the CPU; a dearer query may include it. */
  Optional<String> loginWarning(String name) {
    double logins =
        config.queries().stream()
            .filter(query -> query.cpu().mean().compareTo(LOGIN_CPU) < 0)
            .mapToDouble(this::atPrimary)
            .sum();
    double share = logins * LOGIN_CPU.toNanos() / 1e9 / cores;
    return config.preset() == Preset.POSTGRESQL && !config.hasPooler() && share >= LOGIN_SHARE
        ? Optional.of(
            "No pool keeps connections to (%s), and logins cost nothing here. %d a second would take about %d %% of its cores. Maybe give its callers a connectionPool, or add %dms to the cpu of its queries?"
                .formatted(name, Math.round(logins), Math.round(100 * share), LOGIN_CPU.toMillis()))
        : Optional.empty();
  }
}
