/** Spreads one run over several JVMs, and replays it when one is lost. */
@NullMarked
package dev.cascade.engine.remote;

import org.jspecify.annotations.NullMarked;
