/**
 * The Java agent that a JVM loads into itself, and the one rewrite that the engine needs: it keeps
 * Java's ask in emulated time.
 */
@NullMarked
package dev.cascade.engine.agent;

import org.jspecify.annotations.NullMarked;
