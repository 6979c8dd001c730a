/** Generates small systems with known outages, and scores the answers that their runs give. */
@NullMarked
package dev.cascade.models.planted;

import org.jspecify.annotations.NullMarked;
