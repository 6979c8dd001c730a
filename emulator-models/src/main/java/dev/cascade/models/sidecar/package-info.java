/**
 * A service mesh's proxy beside a program, made of the balancer's, and its stream to a control
 * plane.
 */
@NullMarked
package dev.cascade.models.sidecar;

import org.jspecify.annotations.NullMarked;
