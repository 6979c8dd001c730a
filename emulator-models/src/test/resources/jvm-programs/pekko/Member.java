import com.typesafe.config.ConfigFactory;
import org.apache.pekko.actor.ActorSystem;
import org.apache.pekko.cluster.Cluster;

/** A node with Pekko's own dispatchers, scheduler and selectors. */
public class Member {
  private static final String SETTINGS =
      """
      pekko.actor.provider = cluster
      pekko.remote.artery.canonical.hostname = %s
      pekko.cluster.seed-nodes = ["pekko://c@node-1:17355", "pekko://c@node-2:17355"]
      pekko.cluster.downing-provider-class = org.apache.pekko.cluster.sbr.SplitBrainResolverProvider
      pekko.coordinated-shutdown.exit-jvm = on
      """;

  public static void main(String[] host) throws Exception {
    ActorSystem system = ActorSystem.create("c", ConfigFactory.parseString(SETTINGS.formatted(host[0])));
    Thread.sleep(115_000);
    int members = Cluster.get(system).state().members().size();
    assert members == 3 : members;
    System.out.println("served " + members);
  }
}
