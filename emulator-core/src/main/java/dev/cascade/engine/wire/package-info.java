/** Serializes messages: alone as CBOR, and on a lane between JVMs with numbers for known values. */
@NullMarked
package dev.cascade.engine.wire;

import org.jspecify.annotations.NullMarked;
