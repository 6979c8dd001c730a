/** Reads YAML into records and writes it back, with the location of every mistake. */
@NullMarked
package dev.cascade.scenario.config;

import org.jspecify.annotations.NullMarked;
