/** The threads and connections of a program at one instant, as plain data. */
@NullMarked
package dev.cascade.engine.dump;

import org.jspecify.annotations.NullMarked;
