/**
 * Compares variants over the same seeds: verdicts, a ranking by harm, and what would have helped.
 */
@NullMarked
package dev.cascade.study.compare;

import org.jspecify.annotations.NullMarked;
