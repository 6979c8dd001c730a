/** Counts, in every run, which kinds of message and event cause which. See ADR 24. */
@NullMarked
package dev.cascade.engine.census;

import org.jspecify.annotations.NullMarked;
