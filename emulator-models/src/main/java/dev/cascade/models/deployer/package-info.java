/**
 * A deployment engine in Spinnaker's terminology: it starts instances of clusters, and calls Consul
 * and Vault for each.
 *
 * <p>It leaves out pipelines, judgements and canaries, images, and traffic.
 */
@NullMarked
package dev.cascade.models.deployer;

import org.jspecify.annotations.NullMarked;
