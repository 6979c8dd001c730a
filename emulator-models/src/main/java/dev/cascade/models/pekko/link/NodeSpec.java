package dev.cascade.models.pekko.link;

import dev.cascade.node.Address;
import org.jspecify.annotations.Nullable;

/**
 * The settings that a node's adapter needs.
 *
 * @param cluster the entry that forms its cluster
 * @param hasRules whether any actors have a cost or a limited mailbox
 */
public record NodeSpec(
    String host,
    int number,
    String cluster,
    boolean ownJoining,
    boolean hasRules,
    @Nullable Address store) {}
