/** A real HTTP port on loopback, whose requests somebody else answers; it knows nothing of runs. */
@NullMarked
package dev.cascade.port;

import org.jspecify.annotations.NullMarked;
