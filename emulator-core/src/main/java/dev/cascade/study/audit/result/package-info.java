/** An audit's report, as data. */
@NullMarked
package dev.cascade.study.audit.result;

import org.jspecify.annotations.NullMarked;
