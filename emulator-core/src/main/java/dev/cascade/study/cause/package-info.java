/**
 * Finds the causes of a run's episodes by repeating the run without steps. Its thresholds are
 * guesses; docs/evidence/validation.md tells how often the answers that rest on them are right.
 */
@NullMarked
package dev.cascade.study.cause;

import org.jspecify.annotations.NullMarked;
