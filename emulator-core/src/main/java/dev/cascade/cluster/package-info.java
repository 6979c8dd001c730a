/**
 * Lets several JVMs work for one coordinator: membership, loans of workers, messages, failures. It
 * uses Pekko Cluster, and is independent of runs.
 */
@NullMarked
package dev.cascade.cluster;

import org.jspecify.annotations.NullMarked;
