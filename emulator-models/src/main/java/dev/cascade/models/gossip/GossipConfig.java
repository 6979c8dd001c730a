package dev.cascade.models.gossip;

import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import dev.cascade.node.Bandwidth;
import dev.cascade.node.Durations;
import dev.cascade.node.Guess;
import dev.cascade.node.HostSpec.CpuDiscipline;
import java.time.Duration;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Members of a gossip pool, one on each host. Names and meanings are memberlist's. */
public record GossipConfig(
    @JsonProperty(defaultValue = "lan")
        @JsonPropertyDescription(
            "Preset of memberlist that provides the defaults of omitted settings: lan, wan or local"
                + " (config.go, v0.1.0 to v0.5).")
        Preset preset,
    @JsonPropertyDescription(
            "Interval between two probes. The default is the preset's, 1s with lan.")
        @Nullable Duration probeInterval,
    @JsonPropertyDescription(
            "Time without an ack after which a member asks others for indirect probes. The default"
                + " is the preset's, 500ms with lan.")
        @Nullable Duration probeTimeout,
    @JsonPropertyDescription(
            "Number of members that are asked for indirect probes. The default is the preset's, 3"
                + " with lan.")
        @Nullable Integer indirectChecks,
    @JsonPropertyDescription(
            "Multiplier of the shortest suspicion timeout, after which a suspected member counts as"
                + " dead. The default is the preset's, 4 with lan.")
        @Nullable Integer suspicionMult,
    @JsonPropertyDescription(
            "Longest suspicion timeout as a multiple of the shortest. The default is 6 with each"
                + " preset.")
        @Nullable Integer suspicionMaxTimeoutMult,
    @JsonPropertyDescription(
            "Multiplier of the number of times that each member sends the same news. The default is"
                + " the preset's, 4 with lan.")
        @Nullable Integer retransmitMult,
    @JsonPropertyDescription(
            "Interval between two rounds of gossip. The default is the preset's, 200ms with lan.")
        @Nullable Duration gossipInterval,
    @JsonPropertyDescription(
            "Number of members that receive each round of gossip; with 0, news only travel with"
                + " probes. The default is the preset's, 3 with lan.")
        @Nullable Integer gossipNodes,
    @JsonPropertyDescription(
            "Interval between two exchanges of whole member tables; 0s disables them. The default"
                + " is the preset's, 30s with lan.")
        @Nullable Duration pushPullInterval,
    @JsonPropertyDescription(
            "Timeout of an exchange of member tables. The default is the preset's, 10s with lan.")
        @Nullable Duration tcpTimeout,
    @JsonProperty(defaultValue = "true")
        @JsonPropertyDescription(
            "Forgets dead members after a full round of probes, as memberlist does. With false, old"
                + " news cannot bring them back.")
        boolean forgetsDead,
    @JsonProperty(defaultValue = "30s")
        @JsonPropertyDescription(
            "Interval between attempts to reach a failed member; 0s disables them. The default is"
                + " Serf's (config.go).")
        Duration reconnectInterval,
    @JsonProperty(defaultValue = "lifeguard")
        @JsonPropertyDescription(
            "Failure detector: swim alone, or with one (lha-probe, lha-suspicion, buddy) or all"
                + " (lifeguard) of Lifeguard's extensions.")
        Detector detector,
    @JsonProperty(defaultValue = "random")
        @JsonPropertyDescription(
            "Phases of the members' timers: random for each member, or the same for all"
                + " (lockstep).")
        Phases phases,
    @JsonPropertyDescription(
            "Other topology entries whose members belong to the same pool and are known from the"
                + " start. For the reverse, the other entry needs joins, too.")
        List<String> joins,
    @JsonProperty(defaultValue = "true")
        @JsonPropertyDescription("Starts the run with members that all know each other.")
        boolean formed,
    @JsonPropertyDescription("Topology entry that reads the members' logs; omit for none.")
        @Nullable String log,
    @JsonProperty(defaultValue = "{}")
        @JsonPropertyDescription("Queues in which received news wait to be applied.")
        HandoffConfig handoff,
    @JsonProperty(defaultValue = "true")
        @JsonPropertyDescription(
            "Sends Serf's intent messages, which announce joins and deliberate leaves; memberlist"
                + " alone has none.")
        boolean intents,
    @JsonProperty(defaultValue = "{}")
        @JsonPropertyDescription(
            "Serf's snapshot file, in which a member keeps the names of the others.")
        SnapshotConfig snapshot,
    @JsonProperty(defaultValue = "500")
        @JsonPropertyDescription(
            "Capacity of the kernel's receive buffer in datagrams. By default Linux's rmem_max of"
                + " 208 KiB, which the kernel doubles: it holds about 550 small datagrams or 185"
                + " full ones.")
        int socketPackets,
    @JsonProperty(defaultValue = "128")
        @JsonPropertyDescription(
            "Limit of concurrent table exchanges of a member; it refuses more. The default is"
                + " Consul's since 1.2.3.")
        int maxExchanges,
    @JsonPropertyDescription("Encryption of packets and tables; omit for plain text.")
        @Nullable Encryption encryption,
    @JsonProperty(defaultValue = "117")
        @JsonPropertyDescription(
            "Size of each member's metadata in bytes, 0 to 512. The default is the size of a"
                + " Consul client's tags.")
        int metadataBytes,
    @JsonProperty(defaultValue = "89us")
        @JsonPropertyDescription(
            "CPU time to decode a packet. Measured with Consul 1.2.2's libraries.")
        Duration packetCpu,
    @JsonProperty(defaultValue = "33us")
        @JsonPropertyDescription(
            "CPU time to apply one piece of news; costs.change is added if it is new. Measured with"
                + " Consul 1.2.2's libraries.")
        Duration newsCpu,
    @JsonProperty(defaultValue = "10us")
        @JsonPropertyDescription(
            "CPU time to read or write one member of an exchanged table. Measured with Consul"
                + " 1.2.2's libraries: 8us and 11us.")
        Duration entryCpu,
    @JsonProperty(defaultValue = "4") @JsonPropertyDescription("Number of cores of each host.")
        int cores,
    @JsonProperty(defaultValue = "processor-sharing")
        @JsonPropertyDescription(
            "Scheduling discipline by which threads share the cores of each host.")
        CpuDiscipline cpuDiscipline,
    @JsonProperty(defaultValue = "10ms")
        @JsonPropertyDescription(
            "CPU time after which a table exchange yields to other threads; only"
                + " first-come-first-served makes them wait that long. A Consul server's lists yield as often, under any discipline. The default is"
                + " forcePreemptNS of Go's scheduler (runtime/proc.go).")
        Duration timeSlice,
    @JsonProperty(defaultValue = "{}")
        @JsonPropertyDescription("Further CPU times, and the broadcast queue of 2018.")
        CostConfig costs,
    @JsonPropertyDescription(
            "Length of each member's name in packets, tables and the snapshot, 1 to 253; pods have"
                + " 30 to 60 characters. Omit for the emulated names, and 22 in the snapshot.")
        @Nullable Integer nameBytes)
    implements PoolEntry {
  /** The start phases of the members' tickers. */
  public enum Phases {
    /** Each member has a random phase, as in a pool that grew over time. */
    @JsonProperty("random")
    RANDOM,
    /** All tickers start with the run, as when members are started together. */
    @JsonProperty("lockstep")
    LOCKSTEP
  }

  /** Settings of the queues that hold received news until the worker applies them. */
  public record HandoffConfig(
      @JsonProperty(defaultValue = "1024")
          @JsonPropertyDescription(
              "Capacity of each queue. The default is memberlist's (HandoffQueueDepth).")
          int capacity,
      @JsonProperty(defaultValue = "true")
          @JsonPropertyDescription(
              "Applies alive messages first, from a queue of their own, as Consul does since"
                  + " 1.2.3.")
          boolean priority,
      @JsonProperty(defaultValue = "true")
          @JsonPropertyDescription(
              "Applies the newest messages of each queue first, as Consul does since 1.2.3.")
          boolean newestFirst) {
    public HandoffConfig {
      requireAtLeast(1, "capacity", capacity, 1024);
    }
  }

  /** Settings of Serf's snapshot file, which lists the members to rejoin after a restart. */
  public record SnapshotConfig(
      @JsonProperty(defaultValue = "false")
          @JsonPropertyDescription(
              "Makes member events wait until they are written, as before Consul 1.2.3. Later"
                  + " versions write the file in the background, which delays nothing.")
          boolean inline,
      @JsonProperty(defaultValue = "1024")
          @JsonPropertyDescription(
              "Capacity of the queue of member events; a full queue blocks the member.")
          int capacity,
      @JsonProperty(defaultValue = "131072")
          @JsonPropertyDescription(
              "Size limit of the file in bytes, beyond which it is rewritten. A live member takes"
                  + " 27 bytes and its name; if they exceed the limit, every event rewrites the file.")
          int limitBytes,
      @Guess("an fsync on a solid-state disk in the network")
          @JsonProperty(defaultValue = "2ms")
          @JsonPropertyDescription(
              "Time to rewrite the file and sync it to disk, besides that for its lines and bytes.")
          Duration rewrite,
      @JsonProperty(defaultValue = "1370ns")
          @JsonPropertyDescription(
              "CPU time of a rewrite for each live member, and 600 times for the file. Measured"
                  + " with Consul 1.2.2's libraries.")
          Duration lineCpu,
      @Guess("a general-purpose cloud volume of 2018")
          @JsonProperty(defaultValue = "160MB/s")
          @JsonPropertyDescription(
              "Speed at which the host's disk writes. All agents of a host share it.")
          Bandwidth throughput) {
    public SnapshotConfig {
      requireAtLeast(1, "capacity", capacity, 1024);
      requireAtLeast(1, "limitBytes", limitBytes, 131072);
      Durations.requirePositive("rewrite", rewrite);
      CostConfig.requireNotNegative("lineCpu", lineCpu, "1370ns");
    }
  }

  /** How packets and tables are encrypted. */
  public record Encryption(
      @JsonPropertyDescription(
              "Name of the encryption key. Members with another key, or none, cannot read each"
                  + " other's messages.")
          String key,
      @JsonProperty(defaultValue = "true")
          @JsonPropertyDescription("Rejects plain text from other members.")
          boolean verifyIncoming,
      @JsonProperty(defaultValue = "true")
          @JsonPropertyDescription("Encrypts outgoing packets and tables.")
          boolean verifyOutgoing) {}

  public GossipConfig {
    joins = List.copyOf(joins);
    requirePositive("probeInterval", probeInterval);
    requirePositive("probeTimeout", probeTimeout);
    requirePositive("gossipInterval", gossipInterval);
    requirePositive("tcpTimeout", tcpTimeout);
    preset.requireOrder(probeInterval, probeTimeout);
    requireAtLeast(0, "indirectChecks", indirectChecks, 3);
    requireAtLeast(1, "suspicionMult", suspicionMult, 4);
    requireAtLeast(1, "suspicionMaxTimeoutMult", suspicionMaxTimeoutMult, 6);
    requireAtLeast(1, "retransmitMult", retransmitMult, 4);
    requireAtLeast(0, "gossipNodes", gossipNodes, 3);
    requireAtLeast(1, "socketPackets", socketPackets, 500);
    requireAtLeast(1, "maxExchanges", maxExchanges, 128);
    requireAtLeast(0, "metadataBytes", metadataBytes, 117);
    requireAtLeast(1, "cores", cores, 4);
    Durations.requirePositive("timeSlice", timeSlice);
    if (metadataBytes > 512) {
      throw new IllegalArgumentException(
          "The metadataBytes (" + metadataBytes + ") can be 512 at most. Maybe 117?");
    }
    requireAtLeast(1, "nameBytes", nameBytes, 40);
    if (nameBytes != null && nameBytes > 253) {
      throw new IllegalArgumentException(
          "The nameBytes (" + nameBytes + ") can be 253 at most. Maybe 40?");
    }
    CostConfig.requireNotNegative("packetCpu", packetCpu, "89us");
    CostConfig.requireNotNegative("newsCpu", newsCpu, "33us");
    CostConfig.requireNotNegative("entryCpu", entryCpu, "10us");
  }

  private static void requirePositive(String key, @Nullable Duration value) {
    if (value != null) {
      Durations.requirePositive(key, value);
    }
  }

  private static void requireAtLeast(int least, String key, @Nullable Integer value, int maybe) {
    if (value != null && value < least) {
      throw new IllegalArgumentException(
          "The %s (%d) must be at least %d. Maybe %d?".formatted(key, value, least, maybe));
    }
  }

  /** Returns the protocol settings, with the preset's defaults filled in. */
  ProtocolSettings protocol() {
    return preset.with(this);
  }
}
