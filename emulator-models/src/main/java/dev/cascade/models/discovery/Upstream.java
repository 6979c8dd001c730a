package dev.cascade.models.discovery;

import dev.cascade.node.Address;
import dev.cascade.node.Env;
import dev.cascade.node.SessionLimit;
import dev.cascade.node.Site;
import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * A client's boot-time configuration for a target entry.
 *
 * @param addresses the entry's addresses when the client boots; at least one
 * @param registry publishes later address changes; null if the addresses never change
 * @param sessions its limit if each connection to it holds a slot; else null
 */
public record Upstream(
    List<Address> addresses, @Nullable Address registry, @Nullable SessionLimit sessions) {
  /** The name of the child that watches a target. */
  public static final String WATCHER = "discovery";

  public Upstream {
    addresses = List.copyOf(addresses);
  }

  /** Creates a target at which idle connections hold no slot. */
  public Upstream(List<Address> addresses, @Nullable Address registry) {
    this(addresses, registry, null);
  }

  /**
   * Looks up an entry when a host boots.
   *
   * @throws IllegalStateException if the entry has no addresses
   */
  public static Upstream of(Site site, String entry) {
    List<Address> addresses = site.addresses(entry);
    if (addresses.isEmpty()) {
      throw new IllegalStateException(
          "The target ("
              + entry
              + ") has no address. Maybe it has no replicas, or accepts no requests?");
    }
    return new Upstream(
        addresses, site.registry(entry).orElse(null), site.sessions(entry).orElse(null));
  }

  /**
   * Starts a child that reports changes of the entry's addresses, if they can change.
   *
   * @param entry its name
   * @param dns how the client looks the name up; null if each change is sent to it
   * @param told receives the addresses; called from the child actor
   */
  public void watch(Env<?> env, String entry, @Nullable Dns dns, Consumer<List<Address>> told) {
    if (!isVirtual()) {
      watchServers(env, entry, dns, endpoints -> told.accept(endpoints.addresses()));
    }
  }

  /** Whether the only address leads to the servers and publishes them, as a ClusterIP's does. */
  private boolean isVirtual() {
    return registry != null && addresses.size() == 1 && addresses.get(0).equals(registry);
  }

  /** Like {@link #watch}, but looks behind a virtual address, as a mesh's sidecar does. */
  public void watchServers(Env<?> env, String entry, @Nullable Dns dns, Consumer<Endpoints> told) {
    watchServers(env, WATCHER, entry, dns, told);
  }

  /** The same in a child with the given name, for a process that has several targets. */
  public void watchServers(
      Env<?> env, String child, String entry, @Nullable Dns dns, Consumer<Endpoints> told) {
    if (registry == null) {
      return;
    }
    if (dns == null) {
      env.spawn(child, Watcher.ofEndpoints(registry, told));
    } else {
      env.spawn(
          child, DnsClient.spec(dns, entry, registry, now -> told.accept(new Endpoints(0, now))));
    }
  }
}
