package dev.cascade.engine.dump;

import org.jspecify.annotations.Nullable;

/**
 * A thread whose end may explain why a program has stopped to work.
 *
 * @param exception the root of the one that has ended it; null if it has returned
 */
public record EndedThread(String name, long timeNanos, @Nullable String exception) {}
