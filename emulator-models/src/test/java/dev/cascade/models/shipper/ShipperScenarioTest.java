package dev.cascade.models.shipper;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import dev.cascade.models.broker.Acks;
import dev.cascade.models.broker.BrokerConfig;
import dev.cascade.models.broker.BrokerModel;
import dev.cascade.models.broker.Topic;
import dev.cascade.models.service.Endpoint;
import dev.cascade.models.service.EndpointCopy;
import dev.cascade.models.service.ServiceConfig;
import dev.cascade.models.service.ServiceModel;
import dev.cascade.models.world.Slow;
import dev.cascade.models.world.TestWorld;
import dev.cascade.network.HostSet;
import dev.cascade.network.LinkFault;
import dev.cascade.node.Address;
import dev.cascade.node.Boot;
import dev.cascade.node.HostInfo;
import dev.cascade.node.HostSpec;
import dev.cascade.node.Model;
import dev.cascade.node.Placement;
import dev.cascade.node.ProcessSpec;
import dev.cascade.node.QueueSpec;
import dev.cascade.node.Rate;
import dev.cascade.node.Size;
import dev.cascade.random.DurationDistribution;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.junit.jupiter.api.Test;

/** Shippers beside a service whose broker comes and goes. */
class ShipperScenarioTest {
  private static final Duration MINUTE = Duration.ofMinutes(1);
  private static final int HOSTS = 2;
  private static final int PER_HOST = 10;
  private static final int LINES = 10;
  private static final long LINES_PER_MINUTE = 60L * LINES * PER_HOST * HOSTS;

  private static ShipperConfig shippers(Preset preset) {
    return new ShipperConfig(
        "kafka",
        "logs",
        List.of("shop"),
        PER_HOST,
        preset,
        new Rate(LINES),
        null,
        null,
        null,
        null,
        null,
        2048,
        5,
        Duration.ofSeconds(30),
        new Size(200),
        Duration.ofNanos(25_000),
        Duration.ofNanos(100_000),
        Duration.ofMillis(3),
        null);
  }

  private static TestWorld world(Preset preset) {
    return world(preset, Topic.of("logs", 6));
  }

  private static TestWorld world(Preset preset, Topic topic) {
    Endpoint page =
        EndpointCopy.of(
                new Endpoint(
                    "page",
                    "/",
                    DurationDistribution.constant(Duration.ofMillis(1)),
                    DurationDistribution.constant(Duration.ZERO),
                    null))
            .responseBody(new Size(2_000))
            .build();
    return TestWorld.start(
        1,
        TestWorld.entry("kafka", new BrokerModel(), BrokerConfig.of(topic), 3),
        TestWorld.entry(
            "shop",
            new ServiceModel(),
            ServiceConfig.of(10, QueueSpec.of(10), List.of(page)),
            HOSTS),
        TestWorld.entry("shippers", new ShipperModel(), shippers(preset), 1));
  }

  /** The broker's network refuses all connections, as while its subnet has no route. */
  private static void cut(TestWorld world) {
    HostSet kafka = new HostSet.Entry("kafka");
    HostSet shop = new HostSet.Entry("shop");
    world.engine().applyLinkFault("there", new LinkFault(shop, kafka, new LinkFault.Reject()));
    world.engine().applyLinkFault("back", new LinkFault(kafka, shop, new LinkFault.Reject()));
  }

  private static long arrived(TestWorld world) {
    return world.count("broker_records_in_total");
  }

  @Test
  void linesArriveOnceWhileNothingBreaks() {
    try (TestWorld world = world(Preset.FILEBEAT)) {
      world.runFor(MINUTE);

      // Those of the last second or two are not sent yet.
      assertThat(arrived(world))
          .isBetween(LINES_PER_MINUTE - 2L * LINES * PER_HOST * HOSTS, LINES_PER_MINUTE);
      assertThat(world.count("shipper_lines_shipped_total")).isEqualTo(arrived(world));
      assertThat(world.count("shipper_reconnects_total")).isZero();
    }
  }

  /** One that asks the dead broker first gives up after 12 s at most, and asks it no more. */
  @Test
  void javaShippersTurnAwayFromAMachineThatIsDown() {
    try (TestWorld world = world(Preset.JAVA_PRODUCER, Topic.of("logs", 2))) {
      world.engine().crashHost("kafka-3"); // it leads no partition
      world.runFor(Duration.ofSeconds(15));

      assertThat(world.count("shipper_reconnects_total")).isPositive();
      assertThat(arrived(world)).isGreaterThanOrEqualTo(13L * LINES * PER_HOST * HOSTS);
    }
  }

  /** "Filebeat … continues to read from where it left off when everything is back online." */
  @Test
  void logLinesWaitInTheirFilesForTheBroker() {
    try (TestWorld world = world(Preset.FILEBEAT)) {
      world.runFor(MINUTE);
      cut(world);
      world.runFor(MINUTE.multipliedBy(10));
      long before = arrived(world);

      world.engine().liftLinkFaults("");
      world.runFor(MINUTE.multipliedBy(2)); // the longest back-off is a minute

      assertThat(before).isLessThanOrEqualTo(LINES_PER_MINUTE);
      assertThat((double) arrived(world))
          .isCloseTo(13 * LINES_PER_MINUTE, within(2.0 * LINES * PER_HOST * HOSTS));
      assertThat(world.count("shipper_lines_dropped_total")).isZero();
    }
  }

  /** A broker of three is gone for good: its partitions have new leaders after 9 s. */
  @Slow
  @Test
  void logLinesFindTheNewLeadersOfADeadBroker() {
    try (TestWorld world = world(Preset.FILEBEAT, Topic.of("logs", 6).replicas(3, Acks.ALL, 2))) {
      world.runFor(MINUTE);
      world.engine().crashProcess(Address.of("kafka-1", BrokerModel.PROCESS));
      world.runFor(MINUTE.multipliedBy(4));

      assertThat((double) world.count("shipper_lines_shipped_total"))
          .isCloseTo(5 * LINES_PER_MINUTE, within(2.0 * LINES * PER_HOST * HOSTS));
      assertThat(arrived(world))
          .isGreaterThanOrEqualTo(world.count("shipper_lines_shipped_total")); // some twice
      assertThat(world.count("shipper_lines_dropped_total")).isZero();
    }
  }

  /** "Oldest metrics are dropped first when this buffer fills" (Telegraf, metric_buffer_limit). */
  @Test
  void metricShippersKeepTheNewestTenThousand() {
    try (TestWorld world = world(Preset.TELEGRAF)) {
      cut(world);
      world.runFor(MINUTE.multipliedBy(30)); // 18,000 metrics each

      assertThat(world.gauge("shipper_lines_waiting")).isEqualTo(10_000.0 * PER_HOST * HOSTS);
      assertThat((double) world.count("shipper_lines_dropped_total"))
          .isCloseTo(8_000 * PER_HOST * HOSTS, within(200.0 * PER_HOST * HOSTS));
    }
  }

  /** Kafka's longest back-off is 1 s and 20 %: all are back within that, and drain together. */
  @Test
  void shippersWithKafkasProducerWakeWithinTheSameSecond() {
    try (TestWorld world = world(Preset.JAVA_PRODUCER)) {
      world.runFor(MINUTE);
      double quiet = world.engine().cpuUsedNanos("shop-1");
      cut(world);
      world.runFor(MINUTE.multipliedBy(10));
      double before = world.engine().cpuUsedNanos("shop-1");
      world.engine().liftLinkFaults("");
      world.runFor(Duration.ofMillis(1_250));

      assertThat(world.count("shipper_reconnects_total")).isEqualTo(PER_HOST * HOSTS);
      world.runFor(Duration.ofSeconds(4));
      // 6,000 lines each of 100 µs in some 5 s, where a minute of 600 lines took 25 µs a line.
      double burst = (world.engine().cpuUsedNanos("shop-1") - before) / 5;
      assertThat(burst).isGreaterThan(10 * quiet / 60);
      assertThat(arrived(world)).isGreaterThan(11 * LINES_PER_MINUTE);
    }
  }

  @Test
  void aCrashedShipperGoesOnWhereItWas() {
    try (TestWorld world = world(Preset.FILEBEAT)) {
      Address shipper = Address.of("shop-1", "shippers-3");
      world.runFor(MINUTE);
      world.engine().crashProcess(shipper);
      world.runFor(MINUTE);
      assertThat(world.engine().startProcess(shipper)).isTrue();
      world.runFor(MINUTE);

      assertThat((double) arrived(world))
          .isCloseTo(3 * LINES_PER_MINUTE, within(2.0 * LINES * PER_HOST * HOSTS));
    }
  }

  @Test
  void shippersStartWithTheirHostAndShipNothingOfTheTimeWithoutIt() {
    try (TestWorld world = world(Preset.FILEBEAT)) {
      world.runFor(MINUTE);
      world.engine().crashHost("shop-1");
      world.runFor(MINUTE);
      world.engine().bootHost("shop-1");
      world.runFor(MINUTE);

      assertThat(world.engine().isRunning(Address.of("shop-1", "shippers-10"))).isTrue();
      assertThat((double) arrived(world))
          .isCloseTo(2.5 * LINES_PER_MINUTE, within(3.0 * LINES * PER_HOST * HOSTS));
    }
  }

  @Test
  void hostsThatComeLaterHaveShippersToo() {
    try (TestWorld world = world(Preset.FILEBEAT)) {
      world.runFor(MINUTE);
      HostInfo another = new HostInfo("shop-3", "", "shop", ServiceModel.TEMPLATE);
      world.engine().launch(another, Map.of(), Duration.ofSeconds(1));
      world.runFor(MINUTE);

      assertThat(world.engine().isRunning(Address.of("shop-3", "shippers-1"))).isTrue();
    }
  }

  /** A model that starts its shipper when the host has long booted, as a kubelet does for a pod. */
  private static final class Pods implements Model<ShipperConfig> {
    @Override
    public String name() {
      return "pods";
    }

    @Override
    public String summary() {
      return "A pod with a sidecar.";
    }

    @Override
    public Class<ShipperConfig> configType() {
      return ShipperConfig.class;
    }

    @Override
    public void place(Placement<ShipperConfig> placement) {
      Shippers sidecars = new Shippers("pod-logs", placement.config());
      placement.template("node", HostSpec.cores(4), boot -> boot(boot, sidecars.one(boot)));
      placement.replicas("node");
    }

    private static void boot(Boot boot, ProcessSpec<?> shipper) {
      boot.start(
          "kubelet",
          ProcessSpec.<String>of(
              env ->
                  Behaviors.withTimers(
                      timers -> {
                        timers.startSingleTimer("pod-1-shipper", Duration.ofSeconds(30));
                        return Behaviors.receiveMessage(
                            pod -> {
                              env.control().start(pod, shipper);
                              return Behaviors.same();
                            });
                      })));
    }
  }

  @Test
  void anotherModelStartsOneForAPod() {
    try (TestWorld world =
        TestWorld.start(
            1,
            TestWorld.entry("kafka", new BrokerModel(), BrokerConfig.of(Topic.of("logs", 6)), 3),
            TestWorld.entry("node", new Pods(), shippers(Preset.FILEBEAT), 1))) {
      world.runFor(MINUTE);

      assertThat(world.count("shipper_lines_shipped_total", "shipper=\"pod-logs\""))
          .isBetween(28L * LINES, 30L * LINES);
    }
  }
}
