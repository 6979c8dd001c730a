package dev.cascade.models.pekko;

import dev.cascade.models.pekko.link.NodeSpec;
import dev.cascade.node.Address;
import java.util.List;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * What all nodes of an entry know in one run.
 *
 * @param lines takes the log lines that are printed
 * @param cluster the entry that forms their cluster
 * @param founders the nodes that this entry has at the start
 * @param store the address of their store; null if they have none
 */
record Deployment(
    PekkoConfig config,
    Consumer<String> lines,
    NodeLog log,
    String cluster,
    int founders,
    @Nullable Address store) {
  static int numberOf(String host) {
    return Integer.parseInt(host.substring(host.lastIndexOf('-') + 1));
  }

  NodeSpec specOf(String host) {
    return new NodeSpec(
        host, numberOf(host), cluster, config.ownJoining(), !config.actors().isEmpty(), store);
  }

  List<Address> founderAddresses() {
    return IntStream.rangeClosed(1, founders)
        .mapToObj(number -> Address.of(cluster + "-" + number, cluster))
        .toList();
  }
}
