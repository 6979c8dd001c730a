package dev.cascade.models.database;

import dev.cascade.node.Surroundings;
import java.time.Duration;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Warns of locks and time-outs that do not act as their names suggest. */
record LockWarnings(String entry, DatabaseConfig config, Surroundings others) {
  void check() {
    for (Query query : config.queries()) {
      Timeouts timeouts = Timeouts.of(config, query);
      RowLock lock = query.lock();
      if (query.singleStatement() && query.rowLock() == null) {
        others.problem(
            entry,
            "singleStatement",
            "The query (%s) locks no row, so it is a single statement anyway. Maybe leave singleStatement out?"
                .formatted(query.path()));
      }
      if (lock != null && config.preset() == Preset.POSTGRESQL) {
        checkPostgresql(query, lock, timeouts);
      } else if (config.preset() == Preset.INNODB) {
        checkInnodb(query, timeouts);
      }
      if (lock != null) {
        checkOrder(query, lock, timeouts);
      }
    }
    checkSharedOrder();
    checkTables();
    if (config.preset() == Preset.POSTGRESQL && others.replicas(entry) > 1) {
      Query.exclusiveTables(config.queries()).forEach(this::checkReplicas);
    }
  }

  /** A hot standby replays each ACCESS EXCLUSIVE lock (PostgreSQL's manual, "Hot Standby"). */
  private void checkReplicas(String table) {
    if (config.queries().stream()
        .anyMatch(query -> query.uses(table) && !query.write() && query.lock() == null)) {
      others.warning(
          entry,
          "queries",
          "Reads on a replica do not wait for the lock on the table (%s), as they do on a real standby, which replays that lock. To see its harm, maybe set replicas: 1?"
              .formatted(table));
    }
  }

  private void checkPostgresql(Query query, RowLock lock, Timeouts timeouts) {
    if (query.rowLock() == null) {
      return;
    }
    boolean mayWaitForTable = Query.exclusiveTables(config.queries()).contains(lock.table());
    Duration timeout = timeouts.row();
    if (timeout != null
        && timeouts.statement() == null
        && (lock.givenTimeout() != null || !mayWaitForTable)
        && rivals(lock).anyMatch(Query::write)
        && rivals(lock).allMatch(rival -> rival.hold().mean().compareTo(timeout) < 0)) {
      others.warning(
          entry,
          lock.givenTimeout() == null ? "lockTimeout" : query.path(),
          "The lock timeout of %s does not limit its wait for a busy row: PostgreSQL starts it again at each commit, so it ends only a wait for one transaction that is longer than the timeout. Maybe use statementTimeout?"
              .formatted(query.path()));
    }
    if (lock.mode() == RowLock.Mode.SHARED
        && Integer.valueOf(1).equals(lock.keys())
        && !mayWaitForTable) {
      others.warning(
          entry,
          query.path(),
          "The shared lock of %s is on a row (SELECT FOR SHARE), where PostgreSQL lets it overtake exclusive locks that wait. If the row stands for a table, maybe use scope: table in place of keys?"
              .formatted(query.path()));
    }
  }

  private Stream<Query> rivals(RowLock lock) {
    return config.queries().stream()
        .filter(query -> query.rowLock() != null && query.rowLock().table().equals(lock.table()));
  }

  private void checkInnodb(Query query, Timeouts timeouts) {
    if (!query.isSelect() && query.statementTimeout() != null) {
      others.warning(
          entry,
          query.path(),
          "The statementTimeout of %s acts as MariaDB's max_statement_time. MySQL's max_execution_time ends only a SELECT. For MySQL, maybe use lock.timeout?"
              .formatted(query.path()));
    }
    if (query.exclusiveTable() != null
        && timeouts.table() == null
        && timeouts.statement() == null) {
      if (config.lockTimeout() != null || config.statementTimeout() != null) {
        others.warning(
            entry,
            query.path(),
            "The query (%s) waits for its table without a limit: with innodb, lockTimeout is only for rows, and statementTimeout only for a SELECT. Maybe set its lock.timeout, or metadataLockTimeout?"
                .formatted(query.path()));
      }
    } else if (query.write()
        && query.rowLock() != null
        && query.rowLock().givenTimeout() == null
        && config.lockTimeout() == null
        && config.statementTimeout() != null
        && timeouts.statement() == null) {
      others.warning(
          entry,
          "statementTimeout",
          "The statementTimeout does not end the write %s, which waits up to 50 s for its row: max_execution_time is only for a SELECT. Maybe set lockTimeout?"
              .formatted(query.path()));
    }
  }

  private void checkOrder(Query query, RowLock lock, Timeouts timeouts) {
    if (lock.givenTimeout() != null
        && timeouts.statement() != null
        && timeouts.statement().compareTo(lock.givenTimeout()) <= 0) {
      others.warning(
          entry,
          query.path(),
          "The lock.timeout of %s never ends a wait, as the statement timeout comes first. Maybe shorten it, or give the query a longer statementTimeout?"
              .formatted(query.path()));
    }
  }

  /** Warns if the statement timeout comes first in every query to which the lockTimeout applies. */
  private void checkSharedOrder() {
    Duration limit = config.lockTimeout();
    List<Timeouts> waits =
        config.queries().stream()
            .filter(this::usesLockTimeout)
            .map(query -> Timeouts.of(config, query))
            .toList();
    if (limit != null
        && !waits.isEmpty()
        && waits.stream()
            .allMatch(one -> one.statement() != null && one.statement().compareTo(limit) <= 0)) {
      others.warning(
          entry,
          "lockTimeout",
          "The lockTimeout never ends a wait, as the statement timeout comes first. Maybe shorten it, or lengthen the statementTimeout?");
    }
  }

  private boolean usesLockTimeout(Query query) {
    RowLock lock = query.lock();
    boolean waitsForTable =
        config.preset() != Preset.INNODB
            && Query.exclusiveTables(config.queries()).stream().anyMatch(query::uses);
    return (lock == null || lock.givenTimeout() == null)
        && (query.rowLock() != null || waitsForTable);
  }

  private void checkTables() {
    List<String> tables = Query.exclusiveTables(config.queries());
    String unnamed =
        config.queries().stream()
            .filter(query -> query.table() == null && query.lock() == null)
            .map(Query::path)
            .collect(Collectors.joining(", "));
    if (!tables.isEmpty() && !unnamed.isEmpty()) {
      others.warning(
          entry,
          "queries",
          "Queries that name no table (%s) do not wait for the lock on %s, as a real read of it would. Maybe give them table: %2$s, or the name of another table?"
              .formatted(unnamed, tables.get(0)));
    }
    for (String table : tables) {
      if (config.queries().size() > 1
          && unnamed.isEmpty()
          && config.queries().stream().filter(query -> query.uses(table)).count() == 1) {
        others.warning(
            entry,
            "queries",
            "No other query uses the locked table (%s). Maybe check lock.table?".formatted(table));
      }
    }
  }
}
