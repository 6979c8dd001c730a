/** The entry point of the command line: finds the command, and reports its errors. */
@NullMarked
package dev.cascade.cli;

import org.jspecify.annotations.NullMarked;
