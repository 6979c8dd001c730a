/** The usual changes of calls, limits and pods. */
@NullMarked
package dev.cascade.study.audit.change;

import org.jspecify.annotations.NullMarked;
