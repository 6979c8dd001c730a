/**
 * A gossip mesh with the protocol of HashiCorp's memberlist, on which Serf and Consul stand:
 * failure detection by SWIM (Das, Gupta, Motivala, DSN 2002) with Lifeguard (arXiv 1707.00788), and
 * broadcasts that ride on its packets.
 *
 * <p>{@link dev.cascade.models.gossip.Memberlist} is the protocol without actors; {@link
 * dev.cascade.models.gossip.Agent} gives it a network, timers and CPU.
 *
 * <p>For speed, the protocol works on numbers: a shard's {@link dev.cascade.models.gossip.Roster}
 * numbers the members, each agent keeps its {@link dev.cascade.models.gossip.Cells} by these
 * numbers, and packets share {@link dev.cascade.models.gossip.Update} objects. The wire has only
 * addresses, and no history depends on the numbers.
 */
@NullMarked
package dev.cascade.models.gossip;

import org.jspecify.annotations.NullMarked;
