/** Ports that only the bundled models use. No API. */
@NullMarked
package dev.cascade.node.internal;

import org.jspecify.annotations.NullMarked;
