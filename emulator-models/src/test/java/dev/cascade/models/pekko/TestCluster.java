package dev.cascade.models.pekko;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import dev.cascade.engine.RunFailure;
import dev.cascade.run.Emulation;
import dev.cascade.run.RunResult;
import dev.cascade.scenario.Scenario;
import dev.cascade.scenario.ScenarioBuilder;
import java.io.Serializable;
import java.time.Duration;
import java.util.List;
import java.util.Random;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.javadsl.ActorContext;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.cluster.sharding.typed.javadsl.ClusterSharding;
import org.apache.pekko.cluster.sharding.typed.javadsl.Entity;
import org.apache.pekko.cluster.sharding.typed.javadsl.EntityTypeKey;
import org.apache.pekko.cluster.typed.ClusterSingleton;
import org.apache.pekko.cluster.typed.SingletonActor;

/** Small applications and what tests read from their runs. */
public final class TestCluster {
  private TestCluster() {}

  /** A cluster with the split brain resolver and Java's serialization, and these settings. */
  public static Config config(String settings) {
    return ConfigFactory.load(
        ConfigFactory.parseString(
            """
        pekko.actor { provider = cluster, allow-java-serialization = on, warn-about-java-serializer-usage = off }
        pekko.cluster.downing-provider-class = org.apache.pekko.cluster.sbr.SplitBrainResolverProvider
        """
                + settings));
  }

  /** Nodes {@code node-1} and on, whose guardian does this. */
  public static PekkoNodes nodes(int count, String settings, TestApplication.Setup setup) {
    return TestApplication.of(count, settings, setup).nodes();
  }

  public static ScenarioBuilder scenario(int seconds, PekkoNodes nodes) {
    return Scenario.named("pekko").duration(Duration.ofSeconds(seconds)).entry(nodes.entry());
  }

  /** Runs a scenario that must reach its end. */
  public static RunResult run(ScenarioBuilder scenario) {
    return run(Emulation.of(scenario));
  }

  public static RunResult run(Emulation emulation) {
    RunResult result = emulation.run();
    RunFailure failure = result.end().failure();
    if (failure != null) {
      throw new AssertionError(failure.message(), failure.cause());
    }
    return result;
  }

  /** Runs up to a second, and returns the sum of a counter. */
  public static double total(Emulation emulation, int seconds, String counter) {
    try (Emulation running = emulation.start()) {
      return running.advanceTo(Duration.ofSeconds(seconds)).counter(counter);
    }
  }

  /** The times, in seconds, of the events that have this name and all of these values. */
  public static List<Double> times(RunResult run, String event, String... values) {
    return run.recording().journal().stream()
        .filter(
            one -> one.name().equals(event) && one.fields().values().containsAll(List.of(values)))
        .map(one -> one.timeNanos() / 1e9)
        .toList();
  }

  /** A singleton that asks a sharded entity each second, and logs the answer. */
  public static void singletonAndEntities(ActorContext<Void> context) {
    EntityTypeKey<Ping> key = EntityTypeKey.create(Ping.class, "Echo");
    ClusterSharding sharding = ClusterSharding.get(context.getSystem());
    sharding.init(
        Entity.of(
            key,
            entity ->
                Behaviors.receiveMessage(
                    ping -> {
                      ping.replyTo().tell(PekkoNode.current().name());
                      return Behaviors.same();
                    })));
    ClusterSingleton.get(context.getSystem())
        .init(
            SingletonActor.of(
                Behaviors.<String>setup(
                    own ->
                        Behaviors.withTimers(
                            timers -> {
                              timers.startTimerWithFixedDelay("tick", Duration.ofSeconds(1));
                              return Behaviors.receiveMessage(
                                  message -> {
                                    if (message.equals("tick")) {
                                      own.ask(
                                          String.class,
                                          sharding.entityRefFor(
                                              key, "e" + new Random().nextInt(10)),
                                          Duration.ofSeconds(3),
                                          Ping::new,
                                          (host, failure) -> "answer of " + host);
                                    } else {
                                      own.getLog().info(message);
                                    }
                                    return Behaviors.same();
                                  });
                            })),
                "asker"));
  }

  public record Ping(ActorRef<String> replyTo) implements Serializable {}
}
