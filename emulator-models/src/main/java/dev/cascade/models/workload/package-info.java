/**
 * Runs any model's program on a host or in pods: the names that it resolves there, its checks,
 * load, memory, logs and volumes.
 */
@NullMarked
package dev.cascade.models.workload;

import org.jspecify.annotations.NullMarked;
