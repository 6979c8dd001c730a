package dev.cascade.fault;

import com.fasterxml.jackson.annotation.JsonCreator;
import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import dev.cascade.node.HostInfo;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** A kind of fault that a system should survive. In files its plain name means any host. */
public record FaultKind(
    @JsonPropertyDescription(
            "Kind of fault. A crash takes a host's power, and kill ends one process.")
        Type kind,
    @JsonPropertyDescription("Entries and hosts that it may hit. If absent, it may hit any host.")
        List<String> targets,
    @JsonPropertyDescription(
            "Maximum length of one such fault; its hosts are then spared for as long. If absent, it may last until all faults end.")
        @Nullable Duration longest,
    @JsonPropertyDescription(
            "Maximum added latency of a link or disk, or offset of a clock; if absent, half of the period of faults. Also the longest look-up (10s) and stall (1s).")
        @Nullable Duration upTo,
    @JsonPropertyDescription(
            "Number of hosts that a last crash keeps down in half of the runs. The others must make progress without them.")
        @JsonProperty(defaultValue = "0")
        int staysDown,
    @JsonPropertyDescription(
            "Whether the crash points of a crash or kill include a program's first start, before its sign of readiness.")
        @JsonProperty(defaultValue = "false")
        @JsonInclude(JsonInclude.Include.NON_DEFAULT)
        boolean firstStart) {
  /** The kinds. */
  public enum Type {
    /** Hosts freeze, and go on with their state. */
    PAUSE,
    /**
     * Hosts lose power and boot again, without their memory and perhaps without unsynced writes.
     */
    CRASH,
    /** Single processes crash and start again; their host keeps all writes. */
    KILL,
    /** Hosts are cut off from all others or from some, in both directions or in one. */
    PARTITION,
    /** Links lose a share of their messages. */
    LOSS,
    /** Links deliver a share of their datagrams twice. */
    DUPLICATE,
    /** Links delay their messages, and so may reorder them. */
    LATENCY,
    /** Wall clocks jump ahead or back, and return later. */
    CLOCK,
    /** Disks take longer to sync. */
    DISK,
    /** The hosts of an entry restart gracefully, one after the other. */
    ROLLING_RESTART,
    /** An entry gets one more host. */
    JOIN,
    /** The primary of an entry loses power, and a standby takes its place and the entry's name. */
    FAILOVER,
    /** One thread of a JVM program is held where it synchronizes, while the others go on. */
    THREAD_STALL,
    /** One connection of a real program is reset. */
    CONNECTION_RESET,
    /** One connection of a real program loses all further packets, without a sign. */
    CONNECTION_DROP,
    /** The look-ups of a real program fail, or take long. */
    DNS_FAILURE;

    /** Whether only real programs can meet it. */
    public boolean isOfPrograms() {
      return this == THREAD_STALL
          || this == CONNECTION_RESET
          || this == CONNECTION_DROP
          || this == DNS_FAILURE;
    }

    /** Whether it is an action, which only some models offer. */
    public boolean isAction() {
      return this == ROLLING_RESTART || this == JOIN || this == FAILOVER;
    }

    /** Whether its hosts count as failed, for {@link FaultSpace#atOnce}. */
    public boolean failsHosts() {
      return this == PAUSE
          || this == CRASH
          || this == KILL
          || this == PARTITION
          || this == ROLLING_RESTART
          || this == FAILOVER;
    }

    /** Whether it acts on the links between two sides. */
    public boolean isOfLinks() {
      return this == PARTITION || this == LOSS || this == DUPLICATE || this == LATENCY;
    }

    @Override
    public String toString() {
      return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }
  }

  @JsonCreator(mode = JsonCreator.Mode.PROPERTIES)
  public FaultKind {
    targets = List.copyOf(targets);
    FaultSpace.requirePositive("longest", longest);
    FaultSpace.requirePositive("upTo", upTo);
    if (staysDown < 0 || (staysDown > 0 && (kind != Type.CRASH || targets.isEmpty()))) {
      throw new IllegalArgumentException(
          "The staysDown (%d) needs the kind crash with targets, and cannot be negative."
              .formatted(staysDown));
    }
    if (firstStart && kind != Type.CRASH && kind != Type.KILL) {
      throw new IllegalArgumentException(
          "The firstStart has no effect on the kind (%s). Maybe crash or kill?".formatted(kind));
    }
    if (kind == Type.JOIN && (longest != null || upTo != null)) {
      throw new IllegalArgumentException(
          "A join has no length and no amount. Maybe leave out longest and upTo?");
    }
    if (upTo != null
        && kind != Type.LATENCY
        && kind != Type.CLOCK
        && kind != Type.DISK
        && kind != Type.DNS_FAILURE
        && kind != Type.THREAD_STALL) {
      throw new IllegalArgumentException(
          "The upTo has no effect on the kind (%s). Maybe longest, which limits its length?"
              .formatted(kind));
    }
  }

  @JsonCreator(mode = JsonCreator.Mode.DELEGATING)
  static FaultKind of(String word) {
    List<String> words = Stream.of(Type.values()).map(Type::toString).toList();
    if (!words.contains(word)) {
      throw new IllegalArgumentException(
          "There is no kind of fault (%s). Maybe one of: %s?"
              .formatted(word, String.join(", ", words)));
    }
    return on(Type.values()[words.indexOf(word)]);
  }

  private static FaultKind on(Type kind, String... targets) {
    return new FaultKind(kind, List.of(targets), null, null, 0, false);
  }

  /** {@link Type#PAUSE} of these entries and hosts, or of any. */
  public static FaultKind pauses(String... targets) {
    return on(Type.PAUSE, targets);
  }

  /** {@link Type#CRASH} of these entries and hosts, or of any. */
  public static FaultKind crashes(String... targets) {
    return on(Type.CRASH, targets);
  }

  /** {@link Type#KILL} of these entries and hosts, or of any. */
  public static FaultKind kills(String... targets) {
    return on(Type.KILL, targets);
  }

  /** {@link Type#PARTITION} of these entries and hosts, or of any. */
  public static FaultKind partitions(String... targets) {
    return on(Type.PARTITION, targets);
  }

  /** {@link Type#LOSS} of these entries and hosts, or of any. */
  public static FaultKind loss(String... targets) {
    return on(Type.LOSS, targets);
  }

  /** {@link Type#DUPLICATE} of these entries and hosts, or of any. */
  public static FaultKind duplicates(String... targets) {
    return on(Type.DUPLICATE, targets);
  }

  /** {@link Type#LATENCY} of these entries and hosts, or of any. */
  public static FaultKind delays(String... targets) {
    return on(Type.LATENCY, targets);
  }

  /** {@link Type#CLOCK} of these entries and hosts, or of any. */
  public static FaultKind clockSkew(String... targets) {
    return on(Type.CLOCK, targets);
  }

  /** {@link Type#DISK} of these entries and hosts, or of any. */
  public static FaultKind slowDisks(String... targets) {
    return on(Type.DISK, targets);
  }

  /** {@link Type#ROLLING_RESTART} of these entries and hosts, or of any whose model offers it. */
  public static FaultKind rollingRestarts(String... targets) {
    return on(Type.ROLLING_RESTART, targets);
  }

  /** {@link Type#JOIN} of these entries, or of any whose model offers it. */
  public static FaultKind joins(String... entries) {
    return on(Type.JOIN, entries);
  }

  /** {@link Type#FAILOVER} of these entries, or of any that has standbys. */
  public static FaultKind failovers(String... entries) {
    return on(Type.FAILOVER, entries);
  }

  /** {@link Type#THREAD_STALL} of these entries and hosts, or of any JVM program. */
  public static FaultKind stalls(String... targets) {
    return on(Type.THREAD_STALL, targets);
  }

  /**
   * {@link Type#CONNECTION_RESET} of the connections of these entries and hosts, or of any real
   * program.
   */
  public static FaultKind resets(String... targets) {
    return on(Type.CONNECTION_RESET, targets);
  }

  /**
   * {@link Type#CONNECTION_DROP} of the connections of these entries and hosts, or of any real
   * program.
   */
  public static FaultKind connectionDrops(String... targets) {
    return on(Type.CONNECTION_DROP, targets);
  }

  /** {@link Type#DNS_FAILURE} of these entries and hosts, or of any real program. */
  public static FaultKind dnsFailures(String... targets) {
    return on(Type.DNS_FAILURE, targets);
  }

  /** Returns a copy whose faults last at most this long. */
  public FaultKind longest(Duration limit) {
    return new FaultKind(kind, targets, limit, upTo, staysDown, firstStart);
  }

  /** Returns a copy whose latency, offset or stall is at most this. */
  public FaultKind upTo(Duration limit) {
    return new FaultKind(kind, targets, longest, limit, staysDown, firstStart);
  }

  /**
   * Returns a copy with which the system must also make progress while this many hosts stay down.
   */
  public FaultKind staysDown(int hosts) {
    return new FaultKind(kind, targets, longest, upTo, hosts, firstStart);
  }

  /** Returns a copy whose crash points include the first start of the user's programs. */
  public FaultKind withFirstStart() {
    return new FaultKind(kind, targets, longest, upTo, staysDown, true);
  }

  /** Whether it may hit a host. */
  public boolean mayHit(HostInfo host) {
    return targets.isEmpty() || targets.contains(host.entry()) || targets.contains(host.name());
  }
}
