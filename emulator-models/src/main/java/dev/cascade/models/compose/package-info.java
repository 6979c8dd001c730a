/**
 * Reads compose files, for the importer too, and turns their services into programs from images.
 * Only {@link dev.cascade.models.compose.Compose} is API.
 */
@NullMarked
package dev.cascade.models.compose;

import org.jspecify.annotations.NullMarked;
