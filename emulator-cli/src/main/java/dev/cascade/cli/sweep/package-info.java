/** A sweep as text, charts and files. */
@NullMarked
package dev.cascade.cli.sweep;

import org.jspecify.annotations.NullMarked;
