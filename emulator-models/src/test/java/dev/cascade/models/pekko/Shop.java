package dev.cascade.models.pekko;

import dev.cascade.history.Invocation;
import dev.cascade.history.SequentialOperation;
import java.io.Serializable;
import java.time.Duration;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.ConcurrentHashMap;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.cluster.sharding.typed.javadsl.ClusterSharding;
import org.apache.pekko.cluster.sharding.typed.javadsl.Entity;
import org.apache.pekko.cluster.sharding.typed.javadsl.EntityTypeKey;

/** An application whose sharded carts keep their totals only in a static map. */
public final class Shop {
  private static final EntityTypeKey<Order> CART = EntityTypeKey.create(Order.class, "Cart");
  private static final Map<String, Long> TOTALS = new ConcurrentHashMap<>();

  record Order(long amount, ActorRef<Long> replyTo) implements Serializable {}

  record Add(String object, long amount) implements SequentialOperation<Long, Long> {
    @Override
    public Long initial() {
      return 0L;
    }

    @Override
    public Long next(Long total) {
      return total + amount;
    }

    @Override
    public Long result(Long total) {
      return next(total);
    }
  }

  private Shop() {}

  public static void main(String[] settings) {
    ActorSystem<Void> system =
        ActorSystem.create(
            Behaviors.empty(), "shop", TestCluster.config(String.join("\n", settings)));
    ClusterSharding.get(system)
        .init(
            Entity.of(
                CART,
                cart ->
                    Behaviors.receiveMessage(
                        order -> {
                          order
                              .replyTo()
                              .tell(TOTALS.merge(cart.getEntityId(), order.amount(), Long::sum));
                          return Behaviors.same();
                        })));
  }

  /** Orders once a second, when the cluster has formed. */
  public static void drive(PekkoNode node) {
    node.after(Duration.ofSeconds(8), () -> node.every(Duration.ofSeconds(1), () -> order(node)));
  }

  private static void order(PekkoNode node) {
    Add add = new Add("c" + new Random().nextInt(6), 1);
    Invocation<Long> call = node.invoke(add);
    ClusterSharding.get(node.system())
        .entityRefFor(CART, add.object())
        .<Long>ask(to -> new Order(add.amount(), to), Duration.ofSeconds(1))
        .whenComplete(
            (total, failure) -> {
              if (failure == null) {
                call.ok(total);
              } else {
                call.unknown();
              }
            });
  }
}
