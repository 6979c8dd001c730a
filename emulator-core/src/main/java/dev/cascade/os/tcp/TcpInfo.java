package dev.cascade.os.tcp;

/**
 * The figures of a connection that TCP_INFO reports.
 *
 * @param retransmits those of the oldest unconfirmed segment
 * @param unacked the segments under way
 * @param dataSentNanos the time since it has sent data; the next two count likewise
 */
public record TcpInfo(
    State state,
    int retransmits,
    int totalRetransmits,
    long timeoutNanos,
    long roundTripNanos,
    int unacked,
    long dataSentNanos,
    long dataReceivedNanos,
    long heardNanos,
    long bytesAcked,
    long bytesReceived) {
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
