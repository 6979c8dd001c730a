package dev.cascade.node.internal;

import org.jspecify.annotations.Nullable;

/**
 * The name of an entry while it stands for one host, which a {@link Failover} changes.
 *
 * @param term the number of moves so far
 * @param next the host that has offered to take the name in this term; null if none has yet
 */
public record MovingName(String host, int term, @Nullable String next) {}
