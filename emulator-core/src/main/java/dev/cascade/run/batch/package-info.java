/** The runner of many runs: variants times seeds, on threads or other JVMs. */
@NullMarked
package dev.cascade.run.batch;

import org.jspecify.annotations.NullMarked;
