/** Compares variants over the same seeds: verdicts, and a ranking by harm. */
@NullMarked
package dev.cascade.study.compare;

import org.jspecify.annotations.NullMarked;
