/** Assigns hosts to shards and runs the shards side by side, in windows or by the wall clock. */
@NullMarked
package dev.cascade.engine.parallel;

import org.jspecify.annotations.NullMarked;
