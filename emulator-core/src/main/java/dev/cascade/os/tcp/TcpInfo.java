package dev.cascade.os.tcp;

/**
 * The figures of a connection that TCP_INFO reports.
 *
 * @param retransmits those of the oldest unconfirmed segment
 * @param unacked the packets under way
 * @param window the packets that may be under way
 * @param heardNanos the time since the peer's last packet
 * @param bytesAcked with one for the SYN of a client, and one for a FIN, as in Linux
 */
public record TcpInfo(
    State state,
    boolean isLoopback,
    int retransmits,
    long timeoutNanos,
    int unacked,
    int window,
    int receiveBufferBytes,
    long heardNanos,
    long bytesAcked,
    long bytesReceived,
    Counts counts) {
  /**
   * Its traffic so far.
   *
   * @param dataSentNanos the time since it has sent data; the next counts likewise
   * @param roundTripNanos smoothed; 0 until it has a sample
   */
  public record Counts(
      long packetsOut,
      long packetsIn,
      int retransmits,
      long dataSentNanos,
      long dataReceivedNanos,
      long roundTripNanos,
      long deviationNanos) {}

  /** The states of a program's socket, with Linux's numbers. */
  public enum State {
    ESTABLISHED(1),
    SYN_SENT(2),
    FIN_WAIT1(4),
    FIN_WAIT2(5),
    CLOSE(7),
    CLOSE_WAIT(8),
    LAST_ACK(9),
    LISTEN(10),
    CLOSING(11);

    public final int number;

    State(int number) {
      this.number = number;
    }
  }
}
