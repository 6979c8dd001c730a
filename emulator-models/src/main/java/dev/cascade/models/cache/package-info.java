/**
 * A memory-bounded cache with a time to live, either look-aside or read-through. Not modeled: value
 * contents, staleness relative to the origin, slab classes, persistence and replication.
 */
@NullMarked
package dev.cascade.models.cache;

import org.jspecify.annotations.NullMarked;
