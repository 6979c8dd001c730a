/**
 * CoreOS machines of around 2016: systemd, journald, docker, their workloads and operator consoles.
 * This package wires together the otherwise independent programs, units and images.
 */
@NullMarked
package dev.cascade.models.coreos;

import org.jspecify.annotations.NullMarked;
