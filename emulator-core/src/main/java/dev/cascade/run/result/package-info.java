/** The results of a run as records, and their JSON. */
@NullMarked
package dev.cascade.run.result;

import org.jspecify.annotations.NullMarked;
