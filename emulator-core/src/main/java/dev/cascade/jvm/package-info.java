/** Runs unchanged JVM programs as processes of the engine (docs/adr/0028); no API. */
@NullMarked
package dev.cascade.jvm;

import org.jspecify.annotations.NullMarked;
