/** A host's operating system, which all kinds of real program share; no API. */
@NullMarked
package dev.cascade.os;

import org.jspecify.annotations.NullMarked;
