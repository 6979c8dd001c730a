/**
 * The runner of many runs: variants times seeds, in order and resumable, on threads or other JVMs.
 */
@NullMarked
package dev.cascade.run.batch;

import org.jspecify.annotations.NullMarked;
