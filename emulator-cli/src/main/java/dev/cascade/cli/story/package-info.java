/** The parts of the command {@code story}: a script in place of a test's method. */
@NullMarked
package dev.cascade.cli.story;

import org.jspecify.annotations.NullMarked;
