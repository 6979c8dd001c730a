/** Questions that take many runs; each analysis takes a runner and returns records. */
@NullMarked
package dev.cascade.study;

import org.jspecify.annotations.NullMarked;
