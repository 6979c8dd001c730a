/** Derives faults from a system's graph, ranks the outages that they cause, and finds remedies. */
@NullMarked
package dev.cascade.study.audit;

import org.jspecify.annotations.NullMarked;
