/** Unchanged JVM programs as processes of a scenario, and the API of their drivers. */
@NullMarked
package dev.cascade.models.jvm;

import org.jspecify.annotations.NullMarked;
