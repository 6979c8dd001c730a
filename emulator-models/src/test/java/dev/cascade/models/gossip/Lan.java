package dev.cascade.models.gossip;

import dev.cascade.node.Address;
import java.util.List;
import java.util.stream.IntStream;

/** A pool with memberlist's settings for one data centre (DefaultLANConfig, config.go). */
final class Lan {
  static final ProtocolSettings PROTOCOL = protocol(3, 117);

  private Lan() {}

  /** Members with names of 20 letters, as the sizes in docs/models/gossip.md assume. */
  static List<Address> members(int count) {
    return IntStream.range(0, count).mapToObj(Lan::member).toList();
  }

  /** The entries of an exchanged table. */
  static Entries entries(List<Belief> members, List<Intent> intents) {
    return Entries.read(new Entries.Written(members, intents));
  }

  /** The member of a number from 0 to 999,999. */
  static Address member(int number) {
    return Address.of("consul-client-%06d".formatted(number), "agent");
  }

  /**
   * Settings with another way to spread news.
   *
   * @param gossipNodes receivers of each round of gossip; 0 if news ride on pings and acks only
   */
  static ProtocolSettings protocol(int gossipNodes, int metadataBytes) {
    return protocol(gossipNodes, metadataBytes, Detector.LIFEGUARD, true, 30_000_000_000L);
  }

  /**
   * Settings with another detector and another interval between exchanges, with or without Serf.
   */
  static ProtocolSettings protocol(
      int gossipNodes, int metadataBytes, Detector detector, boolean intents, long pushPullNanos) {
    long milli = 1_000_000;
    return new ProtocolSettings(
        1000 * milli,
        500 * milli,
        3,
        4,
        6,
        4,
        200 * milli,
        gossipNodes,
        30_000 * milli,
        true,
        pushPullNanos,
        30_000 * milli,
        10_000 * milli,
        detector,
        metadataBytes,
        0,
        intents);
  }
}
