/** The command-line interface: commands, options and their output. */
@NullMarked
package dev.cascade.cli;

import org.jspecify.annotations.NullMarked;
