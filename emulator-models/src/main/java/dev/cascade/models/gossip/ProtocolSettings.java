package dev.cascade.models.gossip;

/**
 * The settings of memberlist that an agent runs with (config.go).
 *
 * @param probeIntervalNanos interval between probes
 * @param probeTimeoutNanos wait for an ack before indirect probes begin
 * @param indirectChecks number of members asked for indirect probes
 * @param suspicionMult multiplier of the minimum suspicion timeout
 * @param suspicionMaxMult maximum suspicion timeout as a multiple of the minimum
 * @param retransmitMult multiplier of the retransmit limit
 * @param gossipIntervalNanos interval between gossip rounds
 * @param gossipNodes recipients per round; 0 if news are only piggybacked
 * @param deadForNanos how long dead members still receive gossip
 * @param forgetsDead whether dead members are removed after a full round of probes
 * @param pushPullNanos interval between full table exchanges, for up to 32 members; 0 for none
 * @param reconnectNanos interval between attempts to reach a failed member; 0 for none
 * @param streamTimeoutNanos timeout of a table exchange
 * @param detector parts of Lifeguard in use
 * @param metadataBytes metadata size per member
 * @param nameBytes length of every member's name; 0 for the length of its emulated name
 * @param intents whether Serf announces deliberate joins and leaves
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
    int nameBytes,
    boolean intents) {
  private static final int ACCUSERS_BEYOND_CONFIRMATIONS = 2; // state.go, suspectNode

  /** Number of confirmations that reduce the suspicion timeout to its minimum. */
  int expectedConfirmations(int members) {
    int expected = detector.adaptsSuspicion ? suspicionMult - ACCUSERS_BEYOND_CONFIRMATIONS : 0;
    return members - ACCUSERS_BEYOND_CONFIRMATIONS < expected ? 0 : expected;
  }

  /** Transmissions after which an agent drops news. */
  int retransmitLimit(int members) {
    return Scaling.retransmitLimit(retransmitMult, members);
  }
}
