/** Runs each experiment once, and judges its harm. */
@NullMarked
package dev.cascade.study.audit.execution;

import org.jspecify.annotations.NullMarked;
