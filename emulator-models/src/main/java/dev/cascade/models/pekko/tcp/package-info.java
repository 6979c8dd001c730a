/** Pekko's {@code IO(Tcp)} on the emulated TCP; the real Artery runs on it, without TLS. No API. */
@NullMarked
package dev.cascade.models.pekko.tcp;

import org.jspecify.annotations.NullMarked;
