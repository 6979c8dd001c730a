/** The channels on which an unisolated node runs Pekko's {@code IO(Tcp)}, and so Artery. No API. */
@NullMarked
package dev.cascade.models.pekko.tcp;

import org.jspecify.annotations.NullMarked;
