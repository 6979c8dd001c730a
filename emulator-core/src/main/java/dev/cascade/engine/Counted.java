package dev.cascade.engine;

import java.util.Map;

/**
 * The counts of one JVM's shards.
 *
 * @param messages message counts by outcome
 * @param work work by cause and outcome
 * @param inHand accepted but unanswered requests, by place
 */
record Counted(MessageCounts messages, WorkCounts work, Map<String, Long> inHand) {}
