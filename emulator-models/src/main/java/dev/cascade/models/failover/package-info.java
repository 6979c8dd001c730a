/**
 * Failover automation that keeps virtual addresses on eligible nodes. It loads a classifier, checks
 * node health, and moves addresses off ineligible or unhealthy nodes through a provider's API,
 * while other jobs change the classifier. Other features of such a tool, and its developers, are
 * not modelled.
 */
@NullMarked
package dev.cascade.models.failover;

import org.jspecify.annotations.NullMarked;
