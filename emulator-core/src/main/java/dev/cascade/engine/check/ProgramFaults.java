package dev.cascade.engine.check;

import dev.cascade.fault.FaultKind;
import dev.cascade.fault.ProgramFault;
import dev.cascade.random.DurationText;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * The faults that wait for a connection, look-up or thread of a real program, and what they have
 * met. A run with such faults has one shard. Its lists hold each run of a step at most once.
 */
public final class ProgramFaults {
  private final LongSupplier clock;
  private final Activity activity;
  private final Holdups holdups;
  private final List<Begun> all = new ArrayList<>();
  private final List<Begun> inForce = new ArrayList<>();
  private int changes;

  /** One step's fault. */
  public static final class Begun {
    private final String step;
    private final ProgramFault fault;
    private final Collection<String> hosts;
    private final @Nullable Collection<String> peers;
    private @Nullable Hit last;
    private int hits;

    private Begun(
        String step,
        ProgramFault fault,
        Collection<String> hosts,
        @Nullable Collection<String> peers) {
      this.step = step;
      this.fault = fault;
      this.hosts = hosts;
      this.peers = peers;
    }

    /** The last thing that it has met, or the outage that it is; empty if there is none. */
    public Optional<Hit> last() {
      return Optional.ofNullable(last);
    }

    public ProgramFault fault() {
      return fault;
    }

    public int hits() {
      return hits;
    }

    /** Whether it is aimed at the connections between two hosts. Loopback has no middlebox. */
    public boolean joins(String one, String other) {
      return !one.equals(other) && (leads(one, other) || leads(other, one));
    }

    private boolean leads(String from, String to) {
      return hosts.contains(from) && (peers == null || peers.contains(to));
    }
  }

  /** A connection, look-up or thread that a fault has met. */
  public static final class Hit {
    private final long timeNanos;
    private long lengthNanos;
    private String words = "";

    private Hit(long timeNanos, long lengthNanos) {
      this.timeNanos = timeNanos;
      this.lengthNanos = lengthNanos;
    }

    public long timeNanos() {
      return timeNanos;
    }

    public long lengthNanos() {
      return lengthNanos;
    }

    /** Shortens a delay. */
    public void endBy(long untilNanos) {
      lengthNanos = Math.min(lengthNanos, untilNanos - timeNanos);
    }

    public long endNanos() {
      return timeNanos + lengthNanos;
    }

    /** The description for a failure's list of faults. */
    public String words() {
      return words;
    }

    public void describe(String newWords) {
      words = newWords;
    }
  }

  public ProgramFaults(LongSupplier clock, Activity activity, Holdups holdups) {
    this.clock = clock;
    this.activity = activity;
    this.holdups = holdups;
  }

  /**
   * Puts a step's fault in force, unless it has begun inside the last turn.
   *
   * @param peers the hosts at the other end of a connection; null for any
   */
  public Begun begin(
      String step,
      ProgramFault fault,
      Collection<String> hosts,
      @Nullable Collection<String> peers) {
    for (Begun one : inForce) {
      if (one.step.equals(step)) {
        return one;
      }
    }
    Begun begun = new Begun(step, fault, hosts, peers);
    all.add(begun);
    inForce.add(begun);
    changes++;
    return begun;
  }

  public void end(Begun begun) {
    inForce.remove(begun);
    changes++;
  }

  public boolean isEmpty() {
    return inForce.isEmpty();
  }

  /** Rises whenever a fault begins or ends. */
  public int changes() {
    return changes;
  }

  /** Whether the last run of a step has met something. */
  public boolean hasReached(String step) {
    return all.stream()
        .filter(one -> one.step.equals(step))
        .reduce((earlier, later) -> later)
        .filter(one -> one.hits > 0)
        .isPresent();
  }

  /** The latest time at which something that a fault has met is over; 0 if none has. */
  public long lastEndNanos() {
    return all.stream()
        .flatMap(one -> one.last().stream())
        .mapToLong(Hit::endNanos)
        .max()
        .orElse(0);
  }

  /** The number of faults that have met something. */
  public int met() {
    return (int) all.stream().filter(one -> one.hits > 0).count();
  }

  /** Lets the delayed writes go on. */
  public void endDelays() {
    all.stream()
        .filter(one -> one.fault instanceof ProgramFault.Hold)
        .forEach(one -> one.last().ifPresent(hit -> hit.endBy(clock.getAsLong())));
  }

  /** Takes null for a kind that no search draws. */
  private Hit hit(Begun begun, FaultKind.@Nullable Type kind, long lengthNanos) {
    Hit hit = new Hit(clock.getAsLong(), lengthNanos);
    begun.last = hit;
    begun.hits++;
    if (kind != null) {
      activity.met(kind);
    }
    return hit;
  }

  // ---- connections

  /** Whether a moment can be that of a write. */
  public static boolean fits(ProgramFault.Moment moment, boolean isFromServer) {
    return switch (moment) {
      case BEFORE_REQUEST -> !isFromServer;
      case BEFORE_REPLY, MID_REPLY -> isFromServer;
      case IDLE -> false;
    };
  }

  /** Returns the fault that meets this write, and spends it; null if none does. */
  public @Nullable Begun atWrite(
      String writer, String reader, boolean isFromServer, int length, String text) {
    for (Begun one : inForce) {
      if (one.hits == 0
          && one.fault instanceof ProgramFault.OnConnection fault
          && !(fault instanceof ProgramFault.Unavailable)
          && fits(fault.moment(), isFromServer)
          && (length > 1 || fault.moment() != ProgramFault.Moment.MID_REPLY)
          && one.joins(writer, reader)) {
        broke(
            one,
            "a connection from %s to %s, %s %s sends %s"
                .formatted(
                    isFromServer ? reader : writer,
                    isFromServer ? writer : reader,
                    fault.moment() == ProgramFault.Moment.MID_REPLY ? "while" : "just before",
                    writer,
                    text));
        return one;
      }
    }
    return null;
  }

  /** Whether a fault answers the HTTP request that a write begins; that spends the fault. */
  public boolean answersRequest(String client, String server, String text) {
    for (Begun one : inForce) {
      if (one.hits == 0
          && one.fault instanceof ProgramFault.Unavailable
          && one.joins(client, server)) {
        hit(one, null, 0)
            .describe(
                "503 from a proxy in front of %s, as %s sends %s".formatted(server, client, text));
        return true;
      }
    }
    return false;
  }

  /** Returns the fault that meets a connection which has become idle, and spends it; or null. */
  public ProgramFault.@Nullable OnConnection atIdle(String client, String server) {
    for (Begun one : inForce) {
      if (one.hits == 0
          && one.fault instanceof ProgramFault.OnConnection fault
          && fault.moment() == ProgramFault.Moment.IDLE
          && one.joins(client, server)) {
        brokeIdle(one, client, server);
        return fault;
      }
    }
    return null;
  }

  public void brokeIdle(Begun begun, String client, String server) {
    broke(begun, "an idle connection from %s to %s".formatted(client, server));
  }

  private void broke(Begun begun, String connection) {
    if (begun.fault instanceof ProgramFault.Hold delay) {
      hit(begun, null, delay.hold().toNanos()).describe("delay of " + connection);
      return;
    }
    boolean isReset = begun.fault instanceof ProgramFault.Reset;
    hit(begun, isReset ? FaultKind.Type.CONNECTION_RESET : FaultKind.Type.CONNECTION_DROP, 0)
        .describe((isReset ? "reset of " : "silent drop of ") + connection);
  }

  // ---- outages

  /**
   * Puts a step's outage in force, unless it has begun inside the last turn. It has one {@link Hit}
   * from its start to its end, whatever it meets.
   *
   * @param before the write at which it begins; null between turns
   */
  public Begun beginOutage(
      String step,
      ProgramFault.Outage outage,
      Collection<String> hosts,
      long untilNanos,
      @Nullable TurnEffect before) {
    Begun begun = begin(step, outage, hosts, null);
    if (begun.last == null) {
      Hit whole = new Hit(clock.getAsLong(), untilNanos - clock.getAsLong());
      whole.describe(
          "outage of %s for %s%s"
              .formatted(
                  String.join(", ", hosts),
                  DurationText.brief(Duration.ofNanos(whole.lengthNanos)),
                  before == null ? "" : ", from just before " + before.words()));
      begun.last = whole;
    }
    return begun;
  }

  /** Whether an outage of a server would cut a client off. A story's checks meet no fault. */
  static boolean feelsOutage(String client, String server) {
    return !client.equals(server) && !RunsStories.isOwnHost(client);
  }

  /** Whether the caller must reset or refuse a connection, which then counts as met. */
  public boolean meetsOutage(String client, String server) {
    boolean isMet = false;
    for (Begun one : inForce) {
      if (one.fault instanceof ProgramFault.Outage
          && one.hosts.contains(server)
          && feelsOutage(client, server)) {
        one.hits++;
        isMet = true;
      }
    }
    return isMet;
  }

  // ---- look-ups

  /** Returns the latest fault that meets a host's look-up of another's name; null if none does. */
  public ProgramFault.@Nullable Dns atLookUp(String host, String name) {
    for (int i = inForce.size() - 1; i >= 0; i--) {
      Begun one = inForce.get(i);
      if (one.fault instanceof ProgramFault.Dns fault && one.hosts.contains(host)) {
        hit(one, FaultKind.Type.DNS_FAILURE, fault.latency().toNanos())
            .describe("%s looks up %s".formatted(host, name));
        return fault;
      }
    }
    return null;
  }

  // ---- threads

  /** Whether a stall may hold a thread at a place, until the next of the {@link #changes}. */
  public boolean isAimedAt(String host, String place) {
    return inForce.stream().anyMatch(one -> isAimedAt(one, host, place));
  }

  private static boolean isAimedAt(Begun one, String host, String place) {
    return one.fault instanceof ProgramFault.Stall stall
        && one.hits < stall.count()
        && place.startsWith(stall.place())
        && (place.length() == stall.place().length()
            || ":/".indexOf(place.charAt(stall.place().length())) >= 0)
        && one.hosts.contains(host);
  }

  /**
   * Returns the stall of a thread that is at a place; null if it passes. A step holds one at a
   * time.
   */
  public @Nullable Hit atPlace(String host, String place, BooleanSupplier canBeHeld) {
    long nowNanos = clock.getAsLong();
    for (Begun one : inForce) {
      if ((one.last == null || one.last.timeNanos + one.last.lengthNanos <= nowNanos)
          && isAimedAt(one, host, place)
          && canBeHeld.getAsBoolean()) {
        long nanos = ((ProgramFault.Stall) one.fault).hold().toNanos();
        holdups.add(host, nowNanos, nowNanos + nanos);
        changes++;
        return hit(one, FaultKind.Type.THREAD_STALL, nanos);
      }
    }
    return null;
  }
}
