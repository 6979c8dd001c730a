import com.typesafe.config.ConfigFactory;
import java.time.LocalTime;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.PostStop;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.cluster.Cluster;
import org.apache.pekko.cluster.typed.ClusterSingleton;
import org.apache.pekko.cluster.typed.SingletonActor;

/**
 * Restarts three real Pekko nodes on loopback, oldest first, and counts the live instances of their
 * singleton. The argument is the pause between two restarts, in seconds. It uses no Cascade; see
 * docs/cookbook/second-singleton.md.
 */
public class TwoSingletons {
  private static final int BASE_PORT = 27350;
  private static final AtomicInteger live = new AtomicInteger();
  private static final AtomicInteger most = new AtomicInteger();

  public static void main(String[] args) throws Exception {
    int pauseSeconds = args.length == 0 ? 0 : Integer.parseInt(args[0]);
    ActorSystem<?>[] nodes = {start(1, 1), start(2, 1), start(3, 1)};
    for (int number = 1; number <= nodes.length; number++) {
      TimeUnit.SECONDS.sleep(pauseSeconds);
      say(number, "leaves");
      nodes[number - 1].terminate(); // the coordinated shutdown, as after SIGTERM
      nodes[number - 1].getWhenTerminated().toCompletableFuture().get();
      TimeUnit.SECONDS.sleep(5); // a new JVM would start
      nodes[number - 1] = start(number, number % nodes.length + 1);
    }
    System.out.println("Most instances at once: " + most);
  }

  /** Returns when the node is Up. */
  private static ActorSystem<?> start(int number, int seed) throws Exception {
    String settings =
        """
        pekko { actor.provider = cluster, daemonic = on, jvm-shutdown-hooks = off }
        pekko.remote.artery.canonical { hostname = "127.0.0.1", port = %s }
        pekko.cluster {
          seed-nodes = ["pekko://node@127.0.0.1:%s"]
          downing-provider-class = org.apache.pekko.cluster.sbr.SplitBrainResolverProvider
          jmx.enabled = off
        }
        """
            .formatted(BASE_PORT + number, BASE_PORT + seed);
    ActorSystem<?> system =
        ActorSystem.create(Behaviors.empty(), "node", ConfigFactory.parseString(settings));
    ClusterSingleton.get(system).init(SingletonActor.of(counted(number), "billing"));
    CompletableFuture<Void> up = new CompletableFuture<>();
    Cluster.get(system).registerOnMemberUp((Runnable) () -> up.complete(null));
    up.get(2, TimeUnit.MINUTES);
    say(number, "is Up");
    return system;
  }

  private static Behavior<Void> counted(int number) {
    return Behaviors.setup(
        context -> {
          int count = live.incrementAndGet();
          most.accumulateAndGet(count, Math::max);
          say(number, "starts the singleton: " + count + " live");
          return Behaviors.receive(Void.class)
              .onSignal(
                  PostStop.class,
                  signal -> {
                    say(number, "stops the singleton: " + live.decrementAndGet() + " live");
                    return Behaviors.same();
                  })
              .build();
        });
  }

  private static void say(int number, String text) {
    System.out.println("%tT.%<tL node-%s %s".formatted(LocalTime.now(), number, text));
  }
}
