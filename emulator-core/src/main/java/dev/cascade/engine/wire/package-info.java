/** Serializes messages and the engine's records as CBOR. */
@NullMarked
package dev.cascade.engine.wire;

import org.jspecify.annotations.NullMarked;
