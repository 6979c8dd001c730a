package dev.cascade.engine;

import java.util.List;
import java.util.Map;

/**
 * Metrics and records of one JVM's shards since the last collection.
 *
 * @param measured metrics from {@link Instruments#take}
 * @param events events that processes recorded
 * @param spans recorded request spans
 * @param spansEnded number of requests that ended, recorded or not
 * @param histories history hash of each host whose history changed
 * @param wireHistories wire-byte hash of each host where it changed
 */
@SuppressWarnings("ArrayRecordComponent")
public // read once, never compared
record Gathered(
    byte[] measured,
    List<RecordedEvent> events,
    List<RequestSpan> spans,
    long spansEnded,
    Map<String, Long> histories,
    Map<String, Long> wireHistories) {}
