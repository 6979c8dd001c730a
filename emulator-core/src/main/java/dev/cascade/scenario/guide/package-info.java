/** Generates the schema, explain, the defaults and the tables of settings from the records. */
@NullMarked
package dev.cascade.scenario.guide;

import org.jspecify.annotations.NullMarked;
