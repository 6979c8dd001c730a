/** Runs a scenario over ranges of values: curves, knees, edges, hysteresis. */
@NullMarked
package dev.cascade.study.sweep;

import org.jspecify.annotations.NullMarked;
