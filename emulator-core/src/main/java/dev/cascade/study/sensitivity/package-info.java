/** Tries the alternatives of guessed values, and finds those that change a result. */
@NullMarked
package dev.cascade.study.sensitivity;

import org.jspecify.annotations.NullMarked;
