/** Schedules and strategies that choose among the message orders a real system could produce. */
@NullMarked
package dev.cascade.schedule;

import org.jspecify.annotations.NullMarked;
