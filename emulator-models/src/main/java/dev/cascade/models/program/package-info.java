/**
 * The life cycle of whole programs of any kind: start order, set-up, readiness, restarts and log.
 * No API.
 */
@NullMarked
package dev.cascade.models.program;

import org.jspecify.annotations.NullMarked;
