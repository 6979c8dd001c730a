/** A sweep as sentences, and as charts for a terminal. */
@NullMarked
package dev.cascade.cli.sweep;

import org.jspecify.annotations.NullMarked;
