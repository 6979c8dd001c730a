import com.typesafe.config.ConfigFactory;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.apache.pekko.actor.ActorSystem;
import org.apache.pekko.actor.Address;
import org.apache.pekko.cluster.Cluster;

/** Runs the nodes whose numbers are its arguments. They join at the first line of its input. */
public class Host {
  public static void main(String[] numbers) throws Exception {
    List<Cluster> nodes = new ArrayList<>();
    for (String number : numbers) {
      Address own = address(Integer.parseInt(number));
      String settings =
          """
          pekko.actor.provider = cluster
          pekko.remote.artery.canonical { hostname = "%s", port = %s }
          pekko.cluster.downing-provider-class = org.apache.pekko.cluster.sbr.SplitBrainResolverProvider
          pekko.cluster.jmx.enabled = off
          pekko.use-slf4j = off
          # for the start on a busy machine
          pekko { remote.artery.bind.bind-timeout = 2m, logger-startup-timeout = 2m, actor.creation-timeout = 2m }
          """
              .formatted(own.getHost().orElseThrow(), own.getPort().orElseThrow());
      Cluster node = Cluster.get(ActorSystem.create("n", ConfigFactory.parseString(settings)));
      node.registerOnMemberUp((Runnable) () -> System.out.println("UP " + number));
      node.registerOnMemberRemoved((Runnable) () -> System.out.println("REMOVED " + number));
      nodes.add(node);
    }
    System.out.println("STARTED");
    System.in.read();
    List<Address> seeds = IntStream.rangeClosed(1, 5).mapToObj(Host::address).toList();
    nodes.forEach(node -> node.joinSeedNodes(seeds));
  }

  private static Address address(int number) {
    return new Address("pekko", "n", number <= 3 ? "10.77.0.1" : "10.77.0.2", 17350 + number);
  }
}
