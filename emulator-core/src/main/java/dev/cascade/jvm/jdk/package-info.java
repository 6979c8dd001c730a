/** The hooks for the JDK's threads, clocks, chance and process; no API. */
@NullMarked
package dev.cascade.jvm.jdk;

import org.jspecify.annotations.NullMarked;
