/** Series on virtual time: instruments, their merged history over a run, and its file formats. */
@NullMarked
package dev.cascade.metrics;

import org.jspecify.annotations.NullMarked;
