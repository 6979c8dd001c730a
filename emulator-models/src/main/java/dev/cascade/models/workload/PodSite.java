package dev.cascade.models.workload;

import dev.cascade.node.Address;
import dev.cascade.node.HostInfo;
import dev.cascade.node.Reference;
import dev.cascade.node.SessionLimit;
import dev.cascade.node.Site;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/**
 * Resolves names inside a pod: a service of its cluster comes first, then an entry.
 *
 * @param node resolves entries
 * @param cluster the entry of its cluster
 * @param services the names of the cluster's services that the pod may call
 * @param proxy the address on this node that takes connections to such a service
 * @param ranBeforeTheRun whether the pod's program was running when the run began
 */
public record PodSite(
    Site node,
    String cluster,
    Collection<String> services,
    Function<String, Address> proxy,
    boolean ranBeforeTheRun)
    implements Site {

  @Override
  public HostInfo host() {
    return node.host();
  }

  @Override
  public List<Address> addresses(String name) {
    return services.contains(name) ? List.of(proxy.apply(name)) : node.addresses(name);
  }

  @Override
  public Optional<Address> registry(String name) {
    return services.contains(name) ? Optional.of(proxy.apply(name)) : node.registry(name);
  }

  @Override
  public Optional<SessionLimit> sessions(String name) {
    return node.sessions(services.contains(name) ? Reference.name(cluster, name) : name);
  }
}
