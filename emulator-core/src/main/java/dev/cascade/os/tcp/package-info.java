/**
 * TCP over the emulated network. Slow start, fast retransmit and Nagle's algorithm are not modeled.
 * No API.
 */
@NullMarked
package dev.cascade.os.tcp;

import org.jspecify.annotations.NullMarked;
