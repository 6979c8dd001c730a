/**
 * Reads YAML into records and writes it back, with the location of every mistake. Fills in presets
 * from the table of stacks.
 */
@NullMarked
package dev.cascade.scenario.config;

import org.jspecify.annotations.NullMarked;
