/**
 * The API for models: addresses, hosts, messages on the wire, costs, levels and heaps, instruments,
 * and one {@code Env} per process.
 */
@NullMarked
package dev.cascade.node;

import org.jspecify.annotations.NullMarked;
