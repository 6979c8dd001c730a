/** TCP over the emulated network. Slow start and fast retransmit are not modeled. No API. */
@NullMarked
package dev.cascade.os.tcp;

import org.jspecify.annotations.NullMarked;
