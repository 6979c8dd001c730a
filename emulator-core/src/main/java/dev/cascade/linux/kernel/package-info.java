/** Threads, processes, signals, clocks and descriptors, and the table of system calls. No API. */
@NullMarked
package dev.cascade.linux.kernel;

import org.jspecify.annotations.NullMarked;
