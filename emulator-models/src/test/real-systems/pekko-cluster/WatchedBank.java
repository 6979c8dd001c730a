import com.example.Bank;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ThreadLocalRandom;
import java.util.function.Consumer;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.Props;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.cluster.ClusterEvent;
import org.apache.pekko.cluster.ClusterEvent.ClusterDomainEvent;
import org.apache.pekko.cluster.Member;
import org.apache.pekko.cluster.typed.Cluster;
import org.apache.pekko.cluster.typed.Subscribe;

/**
 * A node of the example, real or emulated, that makes a deposit each second and reports membership
 * events.
 */
public final class WatchedBank {
  private WatchedBank() {}

  public static void main(String[] args) {
    start(event -> System.out.println("EVENT " + System.currentTimeMillis() + " " + event));
  }

  static void start(Consumer<String> report) {
    ActorSystem<Bank.Deposit> bank =
        ActorSystem.create(
            Bank.guardian(receipt -> CompletableFuture.completedFuture(null)), "bank");
    var watcher =
        Behaviors.<ClusterDomainEvent>receiveMessage(
            event -> {
              if (event instanceof ClusterEvent.MemberEvent change) {
                report.accept(change.member().status() + " " + number(change.member()));
              } else if (event instanceof ClusterEvent.UnreachableMember lost) {
                report.accept("Unreachable " + number(lost.member()));
              } else if (event instanceof ClusterEvent.ReachableMember back) {
                report.accept("Reachable " + number(back.member()));
              }
              return Behaviors.same();
            });
    Cluster.get(bank)
        .subscriptions()
        .tell(
            Subscribe.create(
                bank.systemActorOf(watcher, "watcher", Props.empty()), ClusterDomainEvent.class));

    Runnable deposit =
        () -> Bank.deposit(bank, "account-" + ThreadLocalRandom.current().nextInt(9), 1);
    Duration second = Duration.ofSeconds(1);
    org.apache.pekko.cluster.Cluster.get(bank)
        .registerOnMemberUp(
            (Runnable)
                () ->
                    bank.scheduler()
                        .scheduleWithFixedDelay(second, second, deposit, bank.executionContext()));
  }

  /** The last digit of bank-2 or 10.77.0.2. */
  private static String number(Member member) {
    String host = member.address().host().get();
    return host.substring(host.length() - 1);
  }
}
