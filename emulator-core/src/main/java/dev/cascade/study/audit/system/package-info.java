/** A system's parts and calls, and which requests use them. */
@NullMarked
package dev.cascade.study.audit.system;

import org.jspecify.annotations.NullMarked;
