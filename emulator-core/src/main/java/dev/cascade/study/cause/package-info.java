/** Finds the causes of a run's episodes by repeating the run without steps. */
@NullMarked
package dev.cascade.study.cause;

import org.jspecify.annotations.NullMarked;
