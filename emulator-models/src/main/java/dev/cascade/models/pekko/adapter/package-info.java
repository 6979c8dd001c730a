/**
 * The code that runs inside each node, on its Pekko (docs/adr/0030). Each node loads it anew, and
 * may have no module but pekko-actor. No API.
 */
@NullMarked
package dev.cascade.models.pekko.adapter;

import org.jspecify.annotations.NullMarked;
