/** The way of a program's operations, states and exceptions into the classes of its test. */
@NullMarked
package dev.cascade.jvm.driver;

import org.jspecify.annotations.NullMarked;
