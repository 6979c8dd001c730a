/** Derives faults and routine operations from a system. */
@NullMarked
package dev.cascade.study.audit.experiment;

import org.jspecify.annotations.NullMarked;
