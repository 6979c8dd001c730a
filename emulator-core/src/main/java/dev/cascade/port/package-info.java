/**
 * Real HTTP and TCP ports on loopback, whose owner decides the fate of each request. They may
 * forward to a real server, and are independent of runs.
 */
@NullMarked
package dev.cascade.port;

import org.jspecify.annotations.NullMarked;
