/**
 * The network between hosts: links with latency, loss, duplication and bandwidth, and their faults.
 */
@NullMarked
package dev.cascade.network;

import org.jspecify.annotations.NullMarked;
