/**
 * Analyses of a scenario or one run: harm to users, saturation, capacity. Thresholds that cite no
 * source are guesses; docs/evidence/validation.md tells how often the answers that rest on them are
 * right.
 */
@NullMarked
package dev.cascade.analysis;

import org.jspecify.annotations.NullMarked;
