/** The parts of a host's operating system that emulated JVMs and Pekko nodes share; no API. */
@NullMarked
package dev.cascade.jvm.os;

import org.jspecify.annotations.NullMarked;
