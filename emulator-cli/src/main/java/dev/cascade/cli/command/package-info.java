/** The commands: each parses its options, asks core, and prints. */
@NullMarked
package dev.cascade.cli.command;

import org.jspecify.annotations.NullMarked;
