/** Derives one scenario from another: patches that set, add and remove values by path. */
@NullMarked
package dev.cascade.scenario.patch;

import org.jspecify.annotations.NullMarked;
