package dev.cascade.models.classifier;

import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import dev.cascade.models.files.WriteBy;
import dev.cascade.node.Guess;
import dev.cascade.random.DurationDistribution;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** A classifier in a file of its host, and the jobs that change it. */
public record ClassifierConfig(
    @JsonProperty(defaultValue = "/etc/enc.yaml")
        @JsonPropertyDescription("Path of the classifier's file on its host.")
        String path,
    @JsonPropertyDescription("Profile of nodes and services that name no other.")
        String defaultProfile,
    @JsonPropertyDescription("Nodes that the classifier lists, in groups.") List<Group> nodes,
    @JsonPropertyDescription("Services, each with the profile that it needs.")
        List<Service> services,
    @Guess("a mature Puppet code base")
        @JsonProperty(defaultValue = "10")
        @JsonPropertyDescription(
            "Number of classes of each node, besides its role. With 10, a file of 40 nodes has some 13 KiB.")
        int classes,
    @Guess("5 to 10 jobs of a busy automation")
        @JsonProperty(defaultValue = "7")
        @JsonPropertyDescription("Number of jobs that change an entry now and then.")
        int writers,
    @Guess("5 to 10 jobs of a busy automation")
        @JsonProperty(defaultValue = "{distribution: exponential, mean: 20s}")
        @JsonPropertyDescription("Time that each job waits between two changes.")
        DurationDistribution writeEvery,
    @JsonProperty(defaultValue = "true")
        @JsonPropertyDescription(
            "Whether a job that changes the file locks it while it reads and writes.")
        boolean lockWrites,
    @JsonProperty(defaultValue = "true")
        @JsonPropertyDescription("Whether a job that only reads the file locks it.")
        boolean lockReads,
    @JsonProperty(defaultValue = "in-place")
        @JsonPropertyDescription(
            "Method by which jobs write the file. in-place: readers without a lock may see a part of it; rename: they see the old file or the new one.")
        WriteBy writeBy) {
  /** Commonly installed classes, with names of realistic length. */
  private static final String[] TREE = {
    "base::packages",
    "base::users",
    "base::ntp",
    "base::resolver",
    "firewall::managed",
    "monitoring::agent",
    "monitoring::checks",
    "logging::shipper",
    "logging::rotation",
    "network::bonding",
    "network::sysctl",
    "security::hardening",
    "security::certificates",
    "storage::raid",
    "backup::client",
    "puppet::agent"
  };

  public ClassifierConfig {
    nodes = List.copyOf(nodes);
    services = List.copyOf(services);
    if (nodes.isEmpty()) {
      throw new IllegalArgumentException(
          "The nodes (0) must be at least 1. Maybe [{name: web, count: 10, profile: web}]?");
    }
    if (classes < 0 || classes > TREE.length) {
      throw new IllegalArgumentException(
          "The classes (" + classes + ") must be 0 to " + TREE.length + ". Maybe 10?");
    }
    if (writers < 0) {
      throw new IllegalArgumentException("The writers (" + writers + ") cannot be negative.");
    }
  }

  /** Nodes of one kind. */
  public record Group(
      @JsonPropertyDescription(
              "Prefix of the nodes' names. Without a count, it is the topology entry whose hosts are the nodes.")
          String name,
      @JsonPropertyDescription(
              "Number of nodes. If absent, they are the hosts of the topology entry.")
          @Nullable Integer count,
      @JsonPropertyDescription("Configuration profile of the nodes.") String profile,
      @JsonProperty(defaultValue = "false")
          @JsonPropertyDescription("Whether the nodes receive traffic from outside.")
          boolean balancer) {
    public Group {
      if (count != null && count < 1) {
        throw new IllegalArgumentException("The count (" + count + ") must be at least 1.");
      }
    }

    /** Nodes that are no entry of the topology. */
    public static Group of(String name, int count, String profile, boolean balancer) {
      return new Group(name, count, profile, balancer);
    }
  }

  /** A service. */
  public record Service(
      @JsonPropertyDescription("Name by which others look up the service.") String name,
      @JsonPropertyDescription("Profile that the service's nodes must have.") String profile) {}

  /**
   * Returns the file's initial contents.
   *
   * @param hosts maps a topology entry's name to its hosts
   */
  public Classification initial(Function<String, List<String>> hosts) {
    Map<String, NodeEntry> entries = new TreeMap<>();
    for (Group group : nodes) {
      for (String name : names(group, hosts)) {
        List<String> installed = new ArrayList<>();
        if (group.balancer()) {
          installed.add(NodeEntry.BALANCER);
        }
        installed.addAll(List.of(TREE).subList(0, classes));
        entries.put(name, new NodeEntry(installed, group.profile(), NodeEntry.ACTIVE, "1000"));
      }
    }
    Map<String, String> profiles = new TreeMap<>();
    services.forEach(service -> profiles.put(service.name(), service.profile()));
    return new Classification(0, defaultProfile, entries, profiles);
  }

  private static List<String> names(Group group, Function<String, List<String>> hosts) {
    if (group.count() == null) {
      return hosts.apply(group.name());
    }
    List<String> names = new ArrayList<>();
    for (int i = 1; i <= group.count(); i++) {
      names.add(group.name() + "-" + i);
    }
    return names;
  }
}
