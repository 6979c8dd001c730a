/** Starts binaries, and maps memory. No API. */
@NullMarked
package dev.cascade.linux.memory;

import org.jspecify.annotations.NullMarked;
