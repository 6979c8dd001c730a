/**
 * An unchanged Pekko application on emulated hosts, with one real ActorSystem for each node
 * (docs/adr/0030).
 */
@NullMarked
package dev.cascade.models.pekko;

import org.jspecify.annotations.NullMarked;
