/**
 * A software load balancer: a proxy that routes each request to a target and one of its hosts, by
 * the rules of Envoy, nginx or HAProxy. Not modeled: weights, zones, subsets, priorities and slow
 * start.
 */
@NullMarked
package dev.cascade.models.balancer;

import org.jspecify.annotations.NullMarked;
