package dev.cascade.models.gossip;

/**
 * The settings of memberlist that an agent runs with (config.go).
 *
 * @param probeIntervalNanos between two probes
 * @param probeTimeoutNanos after which others are asked to help with a probe
 * @param indirectChecks how many others
 * @param suspicionMult of the shortest time from a suspicion to a death
 * @param suspicionMaxMult longest time as a multiple of the shortest
 * @param retransmitMult of how often each agent sends the same news
 * @param gossipIntervalNanos between two rounds of gossip
 * @param gossipNodes members told in a round; 0 if news only ride on other packets
 * @param deadForNanos how long the dead are still told
 * @param forgetsDead whether they are forgotten after a full round of probes
 * @param pushPullNanos between two exchanges of whole tables, with up to 32 members; 0 for none
 * @param reconnectNanos between two attempts to reach a member that died; 0 for none
 * @param streamTimeoutNanos for an exchange
 * @param detector parts of Lifeguard in use
 * @param metadataBytes of each member
 * @param intents whether Serf tells who joins and leaves on purpose
 */
record ProtocolSettings(
    long probeIntervalNanos,
    long probeTimeoutNanos,
    int indirectChecks,
    int suspicionMult,
    int suspicionMaxMult,
    int retransmitMult,
    long gossipIntervalNanos,
    int gossipNodes,
    long deadForNanos,
    boolean forgetsDead,
    long pushPullNanos,
    long reconnectNanos,
    long streamTimeoutNanos,
    Detector detector,
    int metadataBytes,
    boolean intents) {
  private static final int ACCUSERS_BEYOND_CONFIRMATIONS = 2; // state.go, suspectNode

  /** Confirmations after which a suspicion takes the shortest time. */
  int expectedConfirmations(int members) {
    int expected = detector.adaptsSuspicion ? suspicionMult - ACCUSERS_BEYOND_CONFIRMATIONS : 0;
    return members - ACCUSERS_BEYOND_CONFIRMATIONS < expected ? 0 : expected;
  }

  /** Transmissions after which an agent drops news. */
  int retransmitLimit(int members) {
    return Scaling.retransmitLimit(retransmitMult, members);
  }
}
