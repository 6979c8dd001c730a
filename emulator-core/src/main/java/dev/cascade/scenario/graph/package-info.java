/** The graph of a system: its entries and workloads, who calls whom, and how often. */
@NullMarked
package dev.cascade.scenario.graph;

import org.jspecify.annotations.NullMarked;
