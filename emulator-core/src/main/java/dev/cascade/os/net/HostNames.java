package dev.cascade.os.net;

import dev.cascade.engine.LowLevel;
import dev.cascade.engine.check.StartProblems;
import dev.cascade.fault.ProgramFault;
import dev.cascade.node.HostInfo;
import dev.cascade.node.internal.MovingName;
import dev.cascade.node.internal.PodRoute;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** The names that a host can resolve, both through the JDK and through its {@link NameServer}. */
public final class HostNames {
  private static final String LOCALHOST = "localhost";

  /** The endings of a service's name that the search path of a pod's resolver completes. */
  private static final Pattern IN_CLUSTER =
      Pattern.compile("\\.(default|[a-z0-9-]+\\.svc(\\.cluster\\.local)?)$");

  private final HostNetwork network;

  HostNames(HostNetwork network) {
    this.network = network;
  }

  /**
   * Returns none for an unknown name. An entry's name stands for all its hosts, unless it moves or
   * discovery tracks it.
   */
  public List<Integer> addressesOf(String name) {
    String wanted = plain(name);
    PodRoute pod = network.pod();
    if (pod != null && wanted.equals(pod.name())) {
      return List.of(pod.ip());
    } else if (pod != null) {
      wanted = IN_CLUSTER.matcher(wanted).replaceFirst("");
    }
    Optional<List<Integer>> discovered = network.bridge.addressesOf(wanted);
    if (discovered.isPresent()) {
      return discovered.get();
    }
    MovingName moving = network.movingName(wanted);
    if (wanted.equals(LOCALHOST)) {
      return List.of(Ipv4.LOOPBACK);
    } else if (moving != null) {
      return List.of(Ipv4.ofHost(moving.host()));
    }
    List<Integer> found = new ArrayList<>();
    for (HostInfo host : network.hosts()) {
      if (host.name().equals(wanted)) {
        return List.of(Ipv4.ofHost(wanted));
      } else if (host.entry().equals(wanted) || network.aliasesOf(host.entry()).contains(wanted)) {
        found.add(Ipv4.ofHost(host.name()));
      }
    }
    return found;
  }

  /** Notes the result of a program's look-up, for the case that its start fails. */
  public void noteLookUp(String name, boolean isFound, StartProblems problems) {
    if (isFound) {
      problems.reached(name);
    } else {
      problems.missed(
          name,
          () ->
              "%s: unknown host. The entries are: %s."
                  .formatted(
                      name,
                      network.hosts().stream()
                          .map(HostInfo::entry)
                          .distinct()
                          .sorted()
                          .collect(Collectors.joining(", "))));
    }
  }

  /** Returns the fault that a look-up meets; null if none does. A host knows itself without DNS. */
  public ProgramFault.@Nullable Dns faultAt(String name) {
    LowLevel system = (LowLevel) network.env();
    return plain(name).equals(LOCALHOST) || plain(name).equals(system.programHost().name())
        ? null
        : system.programFaults().atLookUp(network.env().host().name(), name);
  }

  /** The same for the look-up of an address. */
  public ProgramFault.@Nullable Dns faultAt(int ip) {
    return faultAt(nameAt(ip).orElse("an address"));
  }

  boolean moves(String name) {
    return network.movingName(plain(name)) != null;
  }

  private static String plain(String name) {
    return (name.endsWith(".") ? name.substring(0, name.length() - 1) : name)
        .toLowerCase(Locale.ROOT);
  }

  public Optional<String> nameAt(int ip) {
    return ip == Ipv4.LOOPBACK
        ? Optional.of(LOCALHOST)
        : network.hosts().stream()
            .map(HostInfo::name)
            .filter(name -> Ipv4.ofHost(name) == ip)
            .findFirst()
            .or(() -> network.podAt(ip).map(PodRoute::name));
  }
}
