/**
 * Reads the stores of a story from inside the emulation. It has clients of its own, as a driver on
 * the test's class path would also be on that of the user's services. Not API.
 */
@NullMarked
package dev.cascade.jvm.story.store;

import org.jspecify.annotations.NullMarked;
