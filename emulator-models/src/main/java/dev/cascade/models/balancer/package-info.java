/**
 * A software load balancer: a proxy on its own hosts that forwards each request to an upstream
 * host. Names, defaults and rules follow Envoy. Not modeled: weights, zones, subsets, priorities,
 * slow start and retries.
 */
@NullMarked
package dev.cascade.models.balancer;

import org.jspecify.annotations.NullMarked;
