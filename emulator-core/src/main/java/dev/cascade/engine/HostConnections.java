package dev.cascade.engine;

import dev.cascade.node.Address;
import dev.cascade.node.EphemeralPorts;
import dev.cascade.node.ReplyTo;
import dev.cascade.node.internal.Hangup;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.Predicate;
import org.agrona.collections.Long2ObjectHashMap;
import org.agrona.collections.LongHashSet;
import org.jspecify.annotations.Nullable;

/** A host's open connections: outgoing ones, and accepted ones that await a reply. */
final class HostConnections {
  /**
   * Connections that a process may have open as a client, and as many as a server: the file
   * descriptors that systemd lets a process have at most (DefaultLimitNOFILE, hard). It bounds the
   * requests that wait for an outcome, and those that are never answered.
   */
  static final int MAX = 524_288;

  /** Drop reason for a request that exceeds the connection limit. */
  static final String TOO_MANY = "too-many-connections";

  /** Stands for all processes of a host; no process has this name. */
  static final String WHOLE_HOST = "*";

  // Iterated only where order does not matter.
  private final Long2ObjectHashMap<OpenRequest> opened = new Long2ObjectHashMap<>();

  /**
   * Processes that have accepted a request; {@link ProcessQueue#owed} holds the unanswered ones.
   */
  private final Set<ProcessQueue> takers = new LinkedHashSet<>(0);

  private final Map<ProcessQueue, Set<ReplyTo>> broken = new LinkedHashMap<>(0);

  /**
   * The requests whose {@link Hangup} has come, which may still be queued; the last {@link #MAX}.
   */
  private final Set<ReplyTo> hungUp = new LinkedHashSet<>(0);

  private long next;
  private long lastConnectNanos = -1;
  private int connectsThen;

  /** Limited ports, by top-level process or {@link #WHOLE_HOST}; null if none are limited. */
  private @Nullable Map<String, PortRange> ports;

  /** Continues the numbering from the host's previous boot, so that stale replies match nothing. */
  void succeed(HostConnections before) {
    next = before.next;
  }

  /** Limits the ports of a top-level process; those in use outlive it, as the kernel holds them. */
  void limitPorts(HostRuntime host, String process, EphemeralPorts settings) {
    if (ports == null) {
      ports = new TreeMap<>();
    }
    ports.computeIfAbsent(process, name -> new PortRange(host, name, settings)).settings(settings);
  }

  /** The ports from which a client connects to a server; null if they are unlimited. */
  @Nullable PortRange ports(ProcessQueue client, Address server, HostRuntime host) {
    if (ports == null) {
      return null;
    }
    PortRange own = ports.get(client.top().processName());
    return own != null || server.hostKey() == host.key() ? own : ports.get(WHOLE_HOST);
  }

  void powerOff() {
    if (ports != null) {
      ports.values().forEach(PortRange::close);
    }
  }

  long nextNumber() {
    return next++;
  }

  /** Counts a new connection, and returns how many came before it in this instant. */
  int connecting(long nowNanos) {
    connectsThen = nowNanos == lastConnectNanos ? connectsThen + 1 : 0;
    lastConnectNanos = nowNanos;
    return connectsThen;
  }

  void open(long number, OpenRequest request) {
    opened.put(number, request);
  }

  /** The request of a connection, if it is still open. */
  @Nullable OpenRequest find(long number) {
    return opened.get(number);
  }

  boolean hasOpen(Predicate<OpenRequest> wanted) {
    return opened.values().stream().anyMatch(wanted);
  }

  void close(long number) {
    opened.remove(number);
  }

  /** Abandons a stopped client's requests, with no retransmissions and no outcomes. */
  void forget(ProcessQueue client) {
    opened.values().stream()
        .filter(request -> request.client() == client && !request.isOrphan())
        .sorted(Comparator.comparingLong(request -> request.connection().connection()))
        .forEachOrdered(OpenRequest::abandon); // sorting has ended the iteration
  }

  /** Whether a process has a connection to a server that its plain requests share. */
  static boolean shares(ProcessQueue client, Address server) {
    LongHashSet servers = client.top().sharedWith;
    return servers != null && servers.contains(server.key());
  }

  /** Keeps or closes the connection that a process's plain requests to a server share. */
  static void share(ProcessQueue client, Address server, boolean open) {
    ProcessQueue top = client.top();
    if (open && !top.isKernel) {
      top.sharedWith = top.sharedWith == null ? new LongHashSet() : top.sharedWith;
      top.sharedWith.add(server.key());
    } else if (top.sharedWith != null) {
      top.sharedWith.remove(server.key());
    }
  }

  /** Registers a connection that an actor accepted; any actor of its process may reply. */
  void accept(ProcessQueue taker, ReplyTo connection, @Nullable Bill bill) {
    Bill open = Objects.requireNonNull(bill, "a request always has a bill");
    open.taker = taker;
    taker.hasAccepted = true;
    open.connection = connection;
    ProcessQueue top = taker.top();
    if (top.owed == null) {
      top.owed = new LinkedHashMap<>();
      takers.add(top);
    }
    Bill before = top.owed.put(connection, open);
    if (before != null && before != open) {
      open.absorb(before);
    }
  }

  /** Returns the bill of a request that a process is serving; null if there is none. */
  @Nullable Bill bill(ProcessQueue actor, ReplyTo connection) {
    Map<ReplyTo, Bill> open = actor.top().owed;
    return open == null ? null : open.get(connection);
  }

  void hangUp(ProcessQueue server, Hangup hangup) {
    if (!hungUp.add(hangup.connection())) {
      return;
    }
    if (hungUp.size() > MAX) {
      hungUp.remove(hungUp.iterator().next());
    }
    Bill bill = bill(server, hangup.connection());
    if (bill != null && bill.onHangup != null) {
      bill.onHangup.run();
    }
  }

  boolean hasHungUp(ReplyTo connection) {
    return !hungUp.isEmpty() && hungUp.contains(connection);
  }

  /** Whether a process has reached its limit of accepted connections. */
  boolean isFull(ProcessQueue taker) {
    Map<ReplyTo, Bill> open = taker.top().owed;
    return open != null && open.size() >= MAX;
  }

  /** Returns a process's unanswered connections, in order of acceptance. */
  Set<ReplyTo> accepted(ProcessQueue top) {
    return top.owed == null ? new LinkedHashSet<>(0) : top.owed.keySet();
  }

  /** Adds each process's number of unanswered requests, by place. */
  void countAccepted(Map<String, Long> counts) {
    for (ProcessQueue top : takers) {
      counts.merge(top.place(), (long) accepted(top).size(), Long::sum);
    }
  }

  /** The state of a connection when a process releases it. */
  enum Found {
    OPEN,
    /** The connection was reset when the child that had accepted it died. */
    BROKEN,
    /** The process has no such connection. */
    NONE
  }

  /** Releases a process's connection and returns its previous state. */
  Found release(ProcessQueue actor, ReplyTo connection) {
    Map<ReplyTo, Bill> open = actor.top().owed;
    if (open != null && open.remove(connection) != null) {
      return Found.OPEN;
    }
    Set<ReplyTo> lost = broken.get(actor.top());
    return lost != null && lost.remove(connection) ? Found.BROKEN : Found.NONE;
  }

  /**
   * Removes and returns a stopped process's unanswered connections, in order of acceptance.
   *
   * @param lost receives their bills
   */
  List<ReplyTo> abandon(ProcessQueue top, Consumer<Bill> lost) {
    broken.remove(top);
    Map<ReplyTo, Bill> open = top.owed;
    if (open == null) {
      return List.of();
    }
    top.owed = null;
    takers.remove(top);
    open.values().forEach(lost);
    return new ArrayList<>(open.keySet());
  }

  /**
   * Marks a killed child's connections as broken and returns them; other actors of its process may
   * still try to use them.
   */
  List<ReplyTo> abandonChild(ProcessQueue child, Consumer<Bill> lost) {
    List<ReplyTo> abandoned = new ArrayList<>();
    Map<ReplyTo, Bill> open = child.top().owed;
    if (open != null && child.hasAccepted) {
      open.forEach(
          (connection, bill) -> {
            if (bill.taker == child) {
              abandoned.add(connection);
              lost.accept(bill);
            }
          });
    }
    for (ReplyTo connection : abandoned) {
      release(child, connection);
      broken.computeIfAbsent(child.top(), top -> new LinkedHashSet<>()).add(connection);
    }
    return abandoned;
  }
}
