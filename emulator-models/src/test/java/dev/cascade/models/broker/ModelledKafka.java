package dev.cascade.models.broker;

import dev.cascade.models.http.HttpRequest;
import dev.cascade.models.http.HttpResponse;
import dev.cascade.models.world.Specs;
import dev.cascade.node.Address;
import dev.cascade.node.Env;
import dev.cascade.node.HostSpec;
import dev.cascade.node.Invariant;
import dev.cascade.node.Model;
import dev.cascade.node.Outcome;
import dev.cascade.node.Placement;
import dev.cascade.node.ProcessSpec;
import dev.cascade.node.WorkerPool;
import dev.cascade.node.World;
import dev.cascade.random.Hash64;
import dev.cascade.run.Emulation;
import dev.cascade.scenario.DrawnSteps;
import dev.cascade.scenario.TopologyEntry;
import dev.cascade.testkit.Processes;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeMap;
import java.util.stream.IntStream;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.Behaviors;

/** One run of a {@link KafkaCase} on the models, to which it adds the load and an observer. */
public final class ModelledKafka implements Model<Processes.NoConfig> {
  private static final String SPEC =
      """
      duration: %ds
      topology:
        - name: kafka
          model: broker
          replicas: 3
          config:
            topics: [{name: orders, partitions: 3, replicationFactor: 3, minInsyncReplicas: 2}]
            replication: {replicaLagTimeMax: %dms}
        - name: shop
          model: producer
          config: {broker: kafka, topic: orders, requestTimeout: %dms, deliveryTimeout: %dms}
      """;

  private static final String MEMBER =
      """
        - name: %s
          model: consumer
          config:
            broker: kafka
            topic: orders
            group: billing
            autoOffsetReset: earliest
            maxPollInterval: %dms
            endpoints: [{path: /orders/slow, hold: %dms}, {path: /orders}]
      """;

  private static final String REBALANCES = "broker_group_rebalances_total";

  private record Answered(int id, Outcome outcome) {}

  private final KafkaCase scenario;
  private final RecordHistory history = new RecordHistory();
  private final List<Long> keys =
      new ArrayList<>(); // by id, each hashing to its record's partition
  private int observed;

  private ModelledKafka(KafkaCase scenario) {
    this.scenario = scenario;
    for (long key = 0; keys.size() < KafkaCase.RECORDS; key++) {
      if (Long.remainderUnsigned(Hash64.mix(key), KafkaCase.PARTITIONS)
          == keys.size() % KafkaCase.PARTITIONS) {
        keys.add(key);
      }
    }
  }

  /** Runs a case with each seed, prints the outcomes, and returns their median. */
  public static KafkaOutcome outcome(KafkaCase scenario) {
    List<String> lines =
        IntStream.rangeClosed(1, KafkaCase.SEEDS)
            .mapToObj(seed -> new ModelledKafka(scenario).run(seed).line(scenario))
            .toList();
    lines.forEach(line -> System.out.println("model " + line));
    return KafkaOutcome.median(scenario, lines);
  }

  private KafkaOutcome run(int seed) {
    StringBuilder spec =
        new StringBuilder(
            SPEC.formatted(
                KafkaCase.DURATION.toSeconds(),
                KafkaCase.REPLICA_LAG_MILLIS,
                scenario.producerRequestMillis(),
                scenario.deliveryMillis()));
    KafkaCase.MEMBERS.forEach(
        one ->
            spec.append(MEMBER.formatted(one, scenario.maxPollMillis(), scenario.slowMillis(one))));
    List<String> steps = new ArrayList<>(scenario.faults("broker"));
    scenario
        .sigterms()
        .forEach(
            (member, at) ->
                steps.add(
                    "{at: %ds, action: restart, target: %s}"
                        .formatted(at.plus(KafkaCase.RESTART_AFTER).toSeconds(), member)));
    try (Emulation run =
        Emulation.of(Specs.read(spec.toString()).scenario())
            .with(DrawnSteps.adding(steps))
            .with(
                new TopologyEntry<>(
                    name(), this, new Processes.NoConfig(), 1, List.of(), new TreeMap<>()))
            .withSeed(seed)
            .start()) {
      double before = run.advanceTo(KafkaCase.SETTLED).counter(REBALANCES);
      return history.outcome(run.advanceTo(KafkaCase.DURATION).counter(REBALANCES) - before);
    }
  }

  @Override
  public String name() {
    return "users";
  }

  @Override
  public String summary() {
    return "Sends the records and signals of a case.";
  }

  @Override
  public Class<Processes.NoConfig> configType() {
    return Processes.NoConfig.class;
  }

  @Override
  public void place(Placement<Processes.NoConfig> placement) {
    placement.template(
        "host", HostSpec.cores(1), boot -> boot.start(name(), ProcessSpec.of(this::users)));
    placement.replicas("host");
  }

  @Override
  public List<Invariant> invariants(Processes.NoConfig config) {
    return List.of(Invariant.always("observer", this::observe));
  }

  private boolean observe(World world) {
    List<Consumer.Item> items = world.ever(Consumer.Item.class);
    while (observed < items.size()) {
      Consumer.Item item = items.get(observed++);
      history.processed(
          world.now().toNanos() / 1e9, keys.indexOf(item.label().key()), item.offset());
    }
    return true;
  }

  private Behavior<Object> users(Env<Object> env) {
    return Behaviors.withTimers(
        timers -> {
          IntStream.range(0, KafkaCase.RECORDS)
              .forEach(id -> timers.startSingleTimer(id, KafkaCase.sendTime(id)));
          scenario.sigterms().forEach(timers::startSingleTimer);
          return Behaviors.receiveMessage(message -> handle(env, message));
        });
  }

  private Behavior<Object> handle(Env<Object> env, Object message) {
    if (message instanceof Integer id) {
      String path =
          id >= KafkaCase.SLOW_FROM && id < KafkaCase.SLOW_UNTIL ? "/orders/slow" : "/orders";
      env.request(
          Address.of("shop-1", ProducerModel.PROCESS),
          to -> HttpRequest.until(HttpRequest.UNKNOWN, path, keys.get(id), to),
          KafkaCase.DURATION,
          outcome -> new Answered(id, outcome));
    } else if (message instanceof String member) {
      env.send(Address.of(member + "-1", ConsumerModel.PROCESS), new WorkerPool.Finish());
    } else if (message instanceof Answered answered
        && answered.outcome() instanceof Outcome.Reply reply) {
      history.answered(
          env.monotonicNanos() / 1e9, answered.id(), reply.message().equals(HttpResponse.OK));
    }
    return Behaviors.same();
  }
}
