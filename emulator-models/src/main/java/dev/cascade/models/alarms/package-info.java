/** Health checks with alarms: an alarm fires when a host fails several checks in a row. */
@NullMarked
package dev.cascade.models.alarms;

import org.jspecify.annotations.NullMarked;
