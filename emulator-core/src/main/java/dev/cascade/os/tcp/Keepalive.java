package dev.cascade.os.tcp;

import java.util.concurrent.TimeUnit;

/** Probes an idle connection, and fails it if the peer stays silent. */
public final class Keepalive {
  /** The defaults of Linux, from tcp(7). */
  public static final Times DEFAULTS = new Times(7200, 75, 9);

  /** The socket options TCP_KEEPIDLE, TCP_KEEPINTVL and TCP_KEEPCNT. */
  public record Times(int idleSeconds, int intervalSeconds, int probes) {}

  private final Kernel kernel;
  private final Socket socket;
  private final Times times;
  private Runnable cancel = () -> {};

  private Keepalive(Kernel kernel, Socket socket, Times times) {
    this.kernel = kernel;
    this.socket = socket;
    this.times = times;
  }

  /** Begins to watch a connection, and returns the action that ends it. */
  public static Runnable start(Kernel kernel, Socket socket, Times times) {
    Keepalive watch = new Keepalive(kernel, socket, times);
    watch.check(0);
    return () -> watch.cancel.run();
  }

  private void check(int unanswered) {
    if (socket.isOver()) {
      return;
    }
    long idle = TimeUnit.SECONDS.toNanos(times.idleSeconds());
    long quiet = socket.output.isFlushed() ? socket.idleNanos() : 0;
    if (quiet < idle) {
      cancel = kernel.afterJiffies(idle - quiet, () -> check(0))::cancel;
    } else if (socket.output.userTimeoutNanos() == 0
        ? unanswered >= times.probes()
        : unanswered > 0 && quiet >= socket.output.userTimeoutNanos()) {
      socket.fail(Socket.Failure.TIMED_OUT);
    } else {
      socket.probe();
      long heard = lastHeardNanos();
      cancel =
          kernel.afterJiffies(
                  TimeUnit.SECONDS.toNanos(times.intervalSeconds()),
                  () -> check(lastHeardNanos() == heard ? unanswered + 1 : 0))
              ::cancel;
    }
  }

  private long lastHeardNanos() {
    return kernel.nowNanos() - socket.idleNanos();
  }
}
