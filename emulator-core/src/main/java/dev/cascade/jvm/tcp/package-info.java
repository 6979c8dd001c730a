/**
 * TCP over the emulated network. Slow start, fast retransmit, Nagle's algorithm and TIME_WAIT are
 * not modeled. No API.
 */
@NullMarked
package dev.cascade.jvm.tcp;

import org.jspecify.annotations.NullMarked;
