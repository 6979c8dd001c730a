/** Analyses of a scenario or one run: harm to users, saturation, capacity. */
@NullMarked
package dev.cascade.analysis;

import org.jspecify.annotations.NullMarked;
