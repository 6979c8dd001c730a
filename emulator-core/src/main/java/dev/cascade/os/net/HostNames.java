package dev.cascade.os.net;

import dev.cascade.engine.LowLevel;
import dev.cascade.fault.ProgramFault;
import dev.cascade.node.HostInfo;
import dev.cascade.node.internal.MovingName;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** The names that a host can resolve, both through the JDK and through its {@link NameServer}. */
public final class HostNames {
  private static final String LOCALHOST = "localhost";

  private final HostNetwork network;

  HostNames(HostNetwork network) {
    this.network = network;
  }

  /**
   * Returns none for an unknown name. An entry's name stands for all its hosts, unless it moves.
   */
  public List<Integer> addressesOf(String name) {
    String wanted = plain(name);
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
      } else if (host.entry().equals(wanted)) {
        found.add(Ipv4.ofHost(host.name()));
      }
    }
    return found;
  }

  /** Returns the fault that a look-up meets; null if none does. A host knows itself without DNS. */
  public ProgramFault.@Nullable Dns faultAt(String name) {
    String own = network.env().host().name();
    return plain(name).equals(LOCALHOST) || plain(name).equals(own)
        ? null
        : ((LowLevel) network.env()).programFaults().atLookUp(own, name);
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
            .findFirst();
  }
}
