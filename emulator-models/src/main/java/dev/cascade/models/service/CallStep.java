package dev.cascade.models.service;

import dev.cascade.models.call.Call;
import dev.cascade.models.call.CallClient;
import dev.cascade.models.call.FallbackCost;
import dev.cascade.node.Cost;
import dev.cascade.random.RandomStream;
import org.apache.pekko.actor.typed.ActorRef;

/**
 * A server's runtime state for one configured call.
 *
 * @param client actor that makes the call
 * @param random selects the requests that make the call
 * @param fallbackRandom samples the fallback cost
 */
record CallStep(
    Call call, ActorRef<CallClient.Make> client, RandomStream random, RandomStream fallbackRandom) {
  /** Draws whether the current request makes this call. */
  boolean isDue() {
    return random.chance(call.share().value());
  }

  /** Samples the cost of the fallback. */
  Cost fallbackCost() {
    FallbackCost cost = call.fallbackCost();
    return cost == null
        ? Cost.FREE
        : new Cost(cost.cpu().sampleNanos(fallbackRandom), cost.hold().sampleNanos(fallbackRandom));
  }
}
