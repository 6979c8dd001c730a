/** Executes the steps of a scenario's method: selects targets, draws, injects and undoes faults. */
@NullMarked
package dev.cascade.run.method;

import org.jspecify.annotations.NullMarked;
