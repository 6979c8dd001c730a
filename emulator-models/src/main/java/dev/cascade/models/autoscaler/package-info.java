/**
 * Scales a service with its load by the rules of Kubernetes' HorizontalPodAutoscaler, and publishes
 * the replicas to balancers and clients. Not modeled: multiple metrics, the CPU initialization
 * period, and behavior policies other than the original scale-up limit.
 */
@NullMarked
package dev.cascade.models.autoscaler;

import org.jspecify.annotations.NullMarked;
