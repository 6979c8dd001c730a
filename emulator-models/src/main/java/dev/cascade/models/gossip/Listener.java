package dev.cascade.models.gossip;

import dev.cascade.node.Cost;
import dev.cascade.node.Disk;
import dev.cascade.node.Env;
import dev.cascade.node.Overflow;
import dev.cascade.node.ProcessSpec;
import dev.cascade.node.WireMessage;
import java.util.function.Function;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.PostStop;
import org.apache.pekko.actor.typed.javadsl.AbstractBehavior;
import org.apache.pekko.actor.typed.javadsl.Receive;

/**
 * An agent's socket for datagrams: it decodes packets, answers pings at once, and queues news. Its
 * mailbox is the kernel's receive buffer.
 */
final class Listener extends AbstractBehavior<WireMessage> {
  private final Env<WireMessage> env;
  private final Agent agent;

  private Listener(Env<WireMessage> env, Agent agent) {
    super(env.context());
    this.env = env;
    this.agent = agent;
  }

  /**
   * Returns the process spec of an agent.
   *
   * @param pool computes the agent's pool information from its machine's disk
   */
  static ProcessSpec<WireMessage> spec(
      GossipConfig config, Beliefs beliefs, Function<Disk, Agent.Pool> pool) {
    Cost decoding = Cost.work(config.packetCpu());
    return ProcessSpec.<WireMessage>of(
            env -> {
              Agent.Pool others = pool.apply(env.disk(Disk.Lifetime.MACHINE));
              return new Listener(env, new Agent(env, config, beliefs, others));
            })
        .mailbox(config.socketPackets(), Overflow.DROP_NEWEST)
        .cost(message -> message instanceof Packet ? decoding : Cost.FREE);
  }

  @Override
  public Receive<WireMessage> createReceive() {
    return newReceiveBuilder()
        .onMessage(Packet.class, this::onPacket)
        .onSignal(PostStop.class, stopped -> onStop())
        .build();
  }

  private Behavior<WireMessage> onPacket(Packet packet) {
    agent.take(env, () -> read(packet));
    return this;
  }

  private void read(Packet packet) {
    if (!agent.keys.accepts(packet.key())) {
      agent.meter.unreadable();
      return;
    }
    agent.memberlist.receive(packet, agent.nowNanos());
    if (packet.rumors() > 0) {
      agent.offer(packet);
    }
    agent.wake();
  }

  private Behavior<WireMessage> onStop() {
    agent.memberlist.stop();
    return this;
  }
}
