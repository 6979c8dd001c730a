/** Request keys and their popularity distributions. */
@NullMarked
package dev.cascade.models.keys;

import org.jspecify.annotations.NullMarked;
