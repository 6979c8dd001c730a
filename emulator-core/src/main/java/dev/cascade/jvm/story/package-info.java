/**
 * The program that runs a test's method inside the emulation. Each run loads its own copy of these
 * classes, which reaches the engine through {@code StoryCalls} alone.
 */
@NullMarked
package dev.cascade.jvm.story;

import org.jspecify.annotations.NullMarked;
