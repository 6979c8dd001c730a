package dev.cascade.models.database;

/**
 * One committed write in the log.
 *
 * @param committedNanos when it was committed, by the primary's clock
 * @param table the table of the changed row; empty if the query names none
 * @param key the row's number in its table
 */
record Change(long committedNanos, String table, long key) {
  LockTable.Row row() {
    return new LockTable.Row(table, key);
  }
}
