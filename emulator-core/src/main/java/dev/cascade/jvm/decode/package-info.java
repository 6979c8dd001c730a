/**
 * Names the messages in programs' TCP streams, for diagrams and the fault search. Only {@link
 * dev.cascade.jvm.decode.Decoder} is API.
 */
@NullMarked
package dev.cascade.jvm.decode;

import org.jspecify.annotations.NullMarked;
