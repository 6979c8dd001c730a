/**
 * Consul: servers that share keys, sessions and a catalog of services behind Raft, and client
 * agents that register services. The leader's {@link dev.cascade.models.consul.Reconciler} records
 * in the catalog the nodes that gossip considers dead.
 *
 * <p>It leaves out health checks other than serfHealth, blocking queries, and stale and consistent
 * reads (all reads are default ones: the leader's, within its lease).
 */
@NullMarked
package dev.cascade.models.consul;

import org.jspecify.annotations.NullMarked;
