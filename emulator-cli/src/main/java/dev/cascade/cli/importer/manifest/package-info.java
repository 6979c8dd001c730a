/** Reads Kubernetes and Istio manifests, and compose files. */
@NullMarked
package dev.cascade.cli.importer.manifest;

import org.jspecify.annotations.NullMarked;
