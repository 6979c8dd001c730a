/** Messages between caches and their clients, modeled on memcached's meta commands. */
@NullMarked
package dev.cascade.models.memcache;

import org.jspecify.annotations.NullMarked;
