/**
 * The border between a node's adapter and the engine. No type of Pekko crosses it, as each node has
 * its own. No API.
 */
@NullMarked
package dev.cascade.models.pekko.link;

import org.jspecify.annotations.NullMarked;
