/** The installed PostgreSQL, run unchanged as a Linux program. Only {@code Postgres} is API. */
@NullMarked
package dev.cascade.models.postgres;

import org.jspecify.annotations.NullMarked;
