/**
 * Reads container images, and keeps their layers in a cache. No name, link or owner in a layer
 * reaches the real disk: contents lie in numbered files, and all else in an index. No API.
 */
@NullMarked
package dev.cascade.oci;

import org.jspecify.annotations.NullMarked;
