/**
 * The Java agent that a JVM loads into itself; no API. It rewrites users' classes, so that a call
 * that would leave the emulation is detected (docs/adr/0016) or redirected, and keeps Java's ask in
 * emulated time.
 */
@NullMarked
package dev.cascade.engine.agent;

import org.jspecify.annotations.NullMarked;
