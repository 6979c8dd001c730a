/**
 * JUnit support: injects emulations, steps them through emulated time and asserts on the results.
 */
@NullMarked
package dev.cascade.testkit;

import org.jspecify.annotations.NullMarked;
