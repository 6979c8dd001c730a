/**
 * The runtime beneath the actors: dispatcher, scheduler, mailboxes, hosts and transport. The only
 * package of the core that knows Pekko's internals.
 */
@NullMarked
package dev.cascade.engine;

import org.jspecify.annotations.NullMarked;
