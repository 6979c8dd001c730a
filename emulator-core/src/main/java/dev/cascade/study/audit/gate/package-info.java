/** Compares two versions, and runs benches between their limits. */
@NullMarked
package dev.cascade.study.audit.gate;

import org.jspecify.annotations.NullMarked;
