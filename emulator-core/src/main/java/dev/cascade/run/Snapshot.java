package dev.cascade.run;

import dev.cascade.metrics.SeriesStore;
import dev.cascade.node.MetricInfo;
import java.util.List;

/**
 * A run's measurements so far. They are written periodically to the run's unfinished folder, so
 * that {@code query} can read them if the process is killed.
 *
 * @param timeNanos virtual time
 * @param series all series up to that time
 * @param metrics metadata of the metrics
 * @param journal the journal entries up to that time
 */
public record Snapshot(
    long timeNanos, SeriesStore series, List<MetricInfo> metrics, List<JournalEntry> journal) {}
