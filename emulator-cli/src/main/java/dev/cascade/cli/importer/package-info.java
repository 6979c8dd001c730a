/** Makes a scenario of the files that describe a system: finds, merges, writes and checks. */
@NullMarked
package dev.cascade.cli.importer;

import org.jspecify.annotations.NullMarked;
