/** Reads Jaeger, OTLP and Zipkin traces as a stream, and assembles their requests. */
@NullMarked
package dev.cascade.cli.importer.trace;

import org.jspecify.annotations.NullMarked;
