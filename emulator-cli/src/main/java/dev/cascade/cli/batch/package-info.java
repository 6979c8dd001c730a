/** Runs on behalf of commands: progress, Ctrl-C, resuming, saved folders, and their output. */
@NullMarked
package dev.cascade.cli.batch;

import org.jspecify.annotations.NullMarked;
