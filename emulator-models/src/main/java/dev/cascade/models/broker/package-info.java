/**
 * A broker whose topics are split into partitions, and the groups of consumers that read them, in
 * Kafka's terminology. Partitions may have replicas, whose leaders a controller elects. It leaves
 * out transactions, compaction of topics, and producers that buffer.
 */
@NullMarked
package dev.cascade.models.broker;

import org.jspecify.annotations.NullMarked;
