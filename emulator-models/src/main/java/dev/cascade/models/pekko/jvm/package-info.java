/**
 * An emulated JVM in which a real ActorSystem runs: its threads, timers, clocks, random numbers and
 * logs (docs/adr/0023). Knows Pekko's internals. No API.
 */
@NullMarked
package dev.cascade.models.pekko.jvm;

import org.jspecify.annotations.NullMarked;
