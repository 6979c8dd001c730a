/**
 * Makes a scenario of the files that describe a system: finds, merges, writes and checks. It knows
 * no command.
 */
@NullMarked
package dev.cascade.importer;

import org.jspecify.annotations.NullMarked;
