/**
 * An init system, its units and its journal, on one machine. It models the parts of systemd that
 * decide whether a unit recovers: states, Restart=, start limits, dependencies (Requires= and
 * BindsTo=), socket activation, and standard output that breaks when journald ends. It leaves out
 * targets, timers, slices, and Type= other than simple.
 */
@NullMarked
package dev.cascade.models.systemd;

import org.jspecify.annotations.NullMarked;
