package dev.cascade.os.net;

import dev.cascade.os.Errno;
import dev.cascade.os.tcp.IpPort;
import dev.cascade.os.tcp.Kernel;
import dev.cascade.random.RandomStream;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;

/** The bound sockets of one protocol in a {@link NetworkNamespace}. */
final class Ports<S extends IpSocket> {
  private final Map<Integer, List<S>> byPort = new TreeMap<>();

  /** A socket with the addresses of its ended connection; it may have others since. */
  private record Closed(IpSocket socket, IpPort local, IpPort remote) {}

  /** The closed sockets that still hold their ports, as in TIME_WAIT. */
  private final Map<Integer, Set<Closed>> closed = new TreeMap<>();

  private int next = -1;

  /** Binds a socket; the port 0 stands for any free one. */
  void bind(S socket, IpPort wanted) {
    IpPort chosen = wanted.port() == 0 ? new IpPort(wanted.ip(), freePort(socket)) : wanted;
    requireFree(socket, chosen);
    add(socket, chosen);
  }

  void requireFree(S socket, IpPort wanted) {
    for (S other : byPort.getOrDefault(wanted.port(), List.of())) {
      Errno.EADDRINUSE.failIf(
          !other.equals(socket) && overlap(other.local, wanted) && !other.sharesPortWith(socket));
    }
    for (Closed old : closedAt(wanted.port())) {
      Errno.EADDRINUSE.failIf(overlap(old.local(), wanted) && !old.socket().sharesPortWith(socket));
    }
  }

  private static boolean overlap(IpPort one, IpPort other) {
    return one.covers(other) || other.covers(one);
  }

  void add(S socket, IpPort local) {
    socket.local = local;
    socket.hasPort = true;
    byPort.computeIfAbsent(local.port(), any -> new ArrayList<>()).add(socket);
  }

  /** Frees a socket's port, unless its program has chosen the number. */
  void removeUnlessChosen(S socket) {
    if (socket.bound.port() == 0) {
      remove(socket);
    }
  }

  void remove(S socket) {
    socket.hasPort = false;
    List<S> bound = byPort.get(socket.local.port());
    if (bound != null && bound.remove(socket) && bound.isEmpty()) {
      byPort.remove(socket.local.port());
    }
  }

  /** Keeps a closed socket's port; returns the action that frees it. */
  Runnable hold(S socket) {
    int port = socket.local.port();
    Closed old = new Closed(socket, socket.local, socket.remote);
    Set<Closed> holders = closed.computeIfAbsent(port, any -> new LinkedHashSet<>());
    holders.add(old);
    return () -> {
      if (holders.remove(old) && holders.isEmpty()) {
        closed.remove(port);
      }
    };
  }

  private Set<Closed> closedAt(int port) {
    return closed.getOrDefault(port, Collections.emptySet());
  }

  /**
   * A connect may take a closed socket's port for another target, or on loopback (tcp_tw_reuse).
   */
  private boolean isFreeFor(S socket, int port) {
    IpPort target = socket.remote;
    return !byPort.containsKey(port)
        && closedAt(port).stream()
            .allMatch(
                old ->
                    target.port() != 0
                        && (!old.remote().equals(target) || socket.namespace.isOwn(target.ip())));
  }

  private int freePort(S socket) {
    RandomStream random = socket.process.random;
    for (int tried = 0; tried < Kernel.EPHEMERAL_PORTS; tried++) {
      next =
          next < 0 ? random.nextInt(Kernel.EPHEMERAL_PORTS) : (next + 1) % Kernel.EPHEMERAL_PORTS;
      if (isFreeFor(socket, Kernel.EPHEMERAL_PORT + next)) {
        return Kernel.EPHEMERAL_PORT + next;
      }
    }
    throw Errno.EADDRNOTAVAIL.failure();
  }

  /** The sockets that may get a packet, oldest first. */
  List<S> at(IpPort target, Predicate<S> isWanted) {
    return byPort.getOrDefault(target.port(), List.of()).stream()
        .filter(one -> one.local.covers(target) && isWanted.test(one))
        .toList();
  }

  /** Takes the newest of the most specific sockets; SO_REUSEPORT spreads sources over them. */
  static <S extends IpSocket> Optional<S> choose(List<S> sockets, IpPort source) {
    int most = sockets.stream().mapToInt(IpSocket::specificity).max().orElse(0);
    List<S> best = sockets.stream().filter(one -> one.specificity() == most).toList();
    return best.isEmpty()
        ? Optional.empty()
        : Optional.of(
            best.get(
                best.get(0).isOn(Option.SO_REUSEPORT)
                    ? source.port() % best.size()
                    : best.size() - 1));
  }
}
