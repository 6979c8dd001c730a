/**
 * Load generators that send requests at a rate or from virtual users, and retry failures. Sessions
 * and persistent connections are not modeled.
 */
@NullMarked
package dev.cascade.models.load;

import org.jspecify.annotations.NullMarked;
