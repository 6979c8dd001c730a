/** Maps keys to instances by consistent hashing, with many buckets per instance. */
@NullMarked
package dev.cascade.models.ring;

import org.jspecify.annotations.NullMarked;
