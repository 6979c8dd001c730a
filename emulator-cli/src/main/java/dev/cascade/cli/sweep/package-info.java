/**
 * Analysis of many runs of one scenario: curves, knees and edges. This package executes no runs.
 */
@NullMarked
package dev.cascade.cli.sweep;

import org.jspecify.annotations.NullMarked;
