package dev.cascade.cluster;

import java.net.ConnectException;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.List;
import org.apache.pekko.actor.AbstractActorWithTimers;
import org.apache.pekko.io.Tcp;
import org.apache.pekko.io.TcpMessage;

/**
 * An idle connection that detects another JVM's exit: the operating system closes it long before
 * missing heartbeats are noticed. If reconnecting is refused, the JVM has ended.
 */
final class Lifeline extends AbstractActorWithTimers {
  private static final Duration TIMEOUT = Duration.ofSeconds(3);

  private static final Duration PAUSE = Duration.ofMillis(100);

  private final InetSocketAddress peer;
  private final Runnable onEnded;

  Lifeline(String address, Runnable onEnded) {
    int colon = address.lastIndexOf(':');
    this.peer =
        new InetSocketAddress(
            address.substring(0, colon), Integer.parseInt(address.substring(colon + 1)));
    this.onEnded = onEnded;
  }

  @Override
  public void preStart() {
    connect();
  }

  private void connect() {
    Tcp.get(getContext().getSystem())
        .manager()
        .tell(TcpMessage.connect(peer, null, List.of(), TIMEOUT, false), getSelf());
  }

  @Override
  public Receive createReceive() {
    return receiveBuilder()
        .match(
            Tcp.Connected.class,
            connected -> getSender().tell(TcpMessage.register(getSelf()), getSelf()))
        // Reconnect to check whether the peer still listens; a slow network is not an exit.
        .match(Tcp.ConnectionClosed.class, closed -> later())
        .match(Tcp.CommandFailed.class, this::onFailed)
        .match(Retry.class, retry -> connect())
        .build();
  }

  private void onFailed(Tcp.CommandFailed failed) {
    if (failed.cause().exists(Lifeline::isRefusal)) {
      getContext().stop(getSelf());
      onEnded.run();
    } else {
      later();
    }
  }

  /**
   * Decides by the class, as the system translates the message. Pekko's time-out, which comes
   * before the kernel's, is a subclass; an unreachable host or network is another class.
   */
  static boolean isRefusal(Throwable cause) {
    return cause.getClass() == ConnectException.class;
  }

  private void later() {
    getTimers().startSingleTimer(Retry.NOW, Retry.NOW, PAUSE);
  }

  private enum Retry {
    NOW
  }
}
