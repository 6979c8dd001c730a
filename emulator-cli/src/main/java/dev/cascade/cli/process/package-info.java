/** The command's process: exit codes, signals, its installation, users' models, child JVMs. */
@NullMarked
package dev.cascade.cli.process;

import org.jspecify.annotations.NullMarked;
