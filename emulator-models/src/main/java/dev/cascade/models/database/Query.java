package dev.cascade.models.database;

import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import dev.cascade.node.Meaning;
import dev.cascade.node.Means;
import dev.cascade.node.SameAs;
import dev.cascade.node.Scales;
import dev.cascade.node.Scaling;
import dev.cascade.random.DurationDistribution;
import io.soabase.recordbuilder.core.RecordBuilder;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** One kind of query. */
@RecordBuilder
public record Query(
    @JsonPropertyDescription("Name of the query in the paths of overlays.") @SameAs("path")
        String name,
    @JsonPropertyDescription("Path of the requests that run the query. It begins with a slash.")
        String path,
    @Means(Meaning.WORK)
        @Scales(Scaling.COST)
        @JsonProperty(defaultValue = "0s")
        @JsonPropertyDescription(
            "CPU time of the query; it takes longer while others use the cores.")
        DurationDistribution cpu,
    @Means(Meaning.WORK)
        @JsonProperty(defaultValue = "0s")
        @JsonPropertyDescription(
            "Additional time that the query takes for disk access and the round trips of its transaction. A query with a lock holds the lock for this time.")
        DurationDistribution hold,
    @JsonPropertyDescription(
            "Row that the query locks before its hold time, or table that it locks from its start. If absent, it locks no row.")
        @Nullable RowLock lock,
    @JsonProperty(defaultValue = "false")
        @JsonPropertyDescription(
            "Whether the query changes data. Only the primary runs such a query, and replicas apply the change later.")
        boolean write,
    @JsonPropertyDescription(
            "Table that the query reads or writes, and holds a shared lock on. With replication, the request's key selects the row. If absent, the query depends on no row.")
        @Nullable String table,
    @JsonProperty(defaultValue = "false")
        @JsonPropertyDescription(
            "Whether a read fails with 404 if no write has created its row on that host yet. It requires a table and replication.")
        boolean mustExist,
    @Means(Meaning.TIME_LIMIT)
        @JsonPropertyDescription(
            "Timeout of the query's CPU time, waits and hold time. The default is the database's statementTimeout.")
        @Nullable Duration statementTimeout,
    @JsonProperty(defaultValue = "false")
        @JsonPropertyDescription(
            "Whether the hold time of a query that locks a row belongs to the statement that took the lock. Otherwise, it is the rest of a transaction, and the statement timeout starts again for it.")
        boolean singleStatement) {
  public Query {
    Timeouts.checkPositive("statementTimeout", statementTimeout);
    if (!path.startsWith("/")) {
      throw new IllegalArgumentException(
          "The path (" + path + ") must begin with '/'. Maybe /" + path + "?");
    }
    if (mustExist && (write || table == null)) {
      throw new IllegalArgumentException(
          "The query ("
              + path
              + ") has mustExist, which only a read with a table can have. Maybe add the table?");
    }
  }

  /** Returns a copy that accesses a row of the given table. */
  public Query table(String newTable, boolean newMustExist) {
    return QueryCopy.of(this).table(newTable).mustExist(newMustExist).build();
  }

  /** Checks that the database has what the query's table needs. */
  void checkTable(boolean isReplicated, List<Query> all) {
    boolean mattersToLocks = !mustExist && all.stream().anyMatch(query -> query.lock != null);
    if (table != null && !isReplicated && !mattersToLocks) {
      throw new IllegalArgumentException(
          "The table ("
              + table
              + ") of a query needs replication. Maybe add replication: {}?"
              + (mustExist ? "" : " Or a query that locks it?"));
    }
  }

  /** The tables that some query locks against all others, in the order of their names. */
  static List<String> exclusiveTables(List<Query> queries) {
    return queries.stream()
        .map(Query::exclusiveTable)
        .filter(Objects::nonNull)
        .distinct()
        .sorted()
        .toList();
  }

  /** Its lock, if that is on a row. */
  @Nullable RowLock rowLock() {
    return lock != null && lock.scope() == RowLock.Scope.ROW ? lock : null;
  }

  /** The table that it locks against all other queries, if any. */
  @Nullable String exclusiveTable() {
    return lock != null
            && lock.scope() == RowLock.Scope.TABLE
            && lock.mode() == RowLock.Mode.EXCLUSIVE
        ? lock.table()
        : null;
  }

  /** Whether it holds a lock of any mode on a table while it runs. */
  boolean uses(String name) {
    return name.equals(table) || (lock != null && name.equals(lock.table()));
  }

  boolean isSelect() {
    return !write && exclusiveTable() == null;
  }

  /** Mean time that it takes if it waits for nothing. */
  double seconds() {
    return (cpu.mean().toNanos() + hold.mean().toNanos()) / 1e9;
  }
}
