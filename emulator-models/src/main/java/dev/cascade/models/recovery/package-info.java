/**
 * The work of recovery in a replicated store: full copies of its state, and loading it. Databases
 * and Raft share it.
 */
@NullMarked
package dev.cascade.models.recovery;

import org.jspecify.annotations.NullMarked;
