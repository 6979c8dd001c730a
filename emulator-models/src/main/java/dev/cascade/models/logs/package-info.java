/** Logging and log shipping: a bounded appender per process and an agent per host. */
@NullMarked
package dev.cascade.models.logs;

import org.jspecify.annotations.NullMarked;
