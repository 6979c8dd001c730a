package dev.cascade.models.queue;

import static org.assertj.core.api.Assertions.assertThat;

import dev.cascade.models.call.Call;
import dev.cascade.models.load.LoadConfig;
import dev.cascade.models.load.LoadConfig.Arrivals;
import dev.cascade.models.load.LoadModel;
import dev.cascade.models.load.Stage;
import dev.cascade.models.service.Endpoint;
import dev.cascade.models.service.ServiceConfig;
import dev.cascade.models.service.ServiceModel;
import dev.cascade.models.world.Interval;
import dev.cascade.models.world.TestWorld;
import dev.cascade.node.Address;
import dev.cascade.node.QueueSpec;
import dev.cascade.node.Rate;
import dev.cascade.random.DurationDistribution;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

/** Queues and workers, and what happens to jobs that take longer than they may. */
class QueueScenarioTest {
  private static final Duration TIMEOUT = Duration.ofSeconds(10);
  private static final Duration MINUTE = Duration.ofMinutes(1);
  private static final Address WORKER = Address.of("workers-1", WorkerModel.PROCESS);

  private static DurationDistribution seconds(double seconds) {
    return DurationDistribution.constant(Duration.ofNanos(Math.round(seconds * 1e9)));
  }

  /** A load at the given rate that stops after a minute. */
  private static LoadConfig aMinuteOf(double perSecond) {
    return aMinuteOf("jobs", perSecond);
  }

  private static LoadConfig aMinuteOf(String target, double perSecond) {
    return LoadConfig.ramping(
            target,
            "/",
            perSecond,
            List.of(new Stage(new Rate(perSecond), MINUTE), new Stage(new Rate(0), Duration.ZERO)))
        .arrivals(Arrivals.CONSTANT);
  }

  private static TestWorld world(
      long seed, QueueConfig queue, WorkerConfig workers, int replicas, LoadConfig load) {
    return TestWorld.start(
        seed,
        TestWorld.entry("jobs", new WorkQueueModel(), queue, 1),
        TestWorld.entry("dead", new WorkQueueModel(), QueueConfig.of(Protocol.SQS), 1),
        TestWorld.entry("workers", new WorkerModel(), workers, replicas),
        TestWorld.entry("shop", new LoadModel(), load, 1));
  }

  private static QueueConfig queue(Protocol protocol) {
    return QueueConfig.of(protocol).visibilityTimeout(TIMEOUT);
  }

  private static long count(TestWorld world, String name) {
    return world.count("queue_messages_" + name + "_total", "queue=\"jobs\"");
  }

  /**
   * A Celery worker restores overdue messages at 100 s, 200 s and so on. Of the jobs that start in
   * the first minute, those run again that are older than 10 s then, and not done: with 70 s the 30
   * that start after 30 s. With 170 s all run at 100 s, and those 30 are not done at 200 s either.
   */
  @ParameterizedTest
  @CsvSource({"5, 0", "35, 0", "70, 30", "170, 90"})
  void inCeleryAJobRunsAgainForEachSweepThatFindsItOverdue(double service, int again) {
    WorkerConfig workers = WorkerConfig.of("jobs", 300, seconds(service));
    try (TestWorld world = world(1, queue(Protocol.CELERY_REDIS), workers, 1, aMinuteOf(1))) {
      world.runFor(MINUTE.multipliedBy(7));

      long sent = count(world, "sent");
      long redelivered = count(world, "redelivered");
      assertThat(sent).isBetween(59L, 61L);
      assertThat(redelivered).isBetween(Math.max(0, again - 1L), again == 0 ? 0 : again + 1L);
      assertThat(world.count("worker_jobs_done_total")).isEqualTo(sent + redelivered);
      assertThat(count(world, "deleted")).isEqualTo(sent);
    }
  }

  /** SQS heeds only the latest receipt, and each is outdated before its job is done. */
  @Test
  void inSqsAJobThatOutlastsItsTimeoutIsNeverDeletedWhileThreadsAreFree() {
    QueueConfig queue = queue(Protocol.SQS).maxReceives(4, "dead");
    WorkerConfig workers = WorkerConfig.of("jobs", 300, seconds(15));
    try (TestWorld world = world(1, queue, workers, 1, aMinuteOf(1))) {
      world.runFor(MINUTE.multipliedBy(3));

      long sent = count(world, "sent");
      assertThat(count(world, "received")).isEqualTo(4 * sent);
      assertThat(count(world, "deleted")).isZero();
      assertThat(count(world, "dead_lettered")).isEqualTo(sent);
      assertThat(world.gaugeOf("dead-1", "queue_messages_visible")).isEqualTo((double) sent);
      assertThat(world.gaugeOf("jobs-1", "queue_messages_in_flight")).isZero();
    }
  }

  @Test
  void aHeartbeatKeepsALongJobFromRunningTwice() {
    WorkerConfig workers =
        WorkerConfigCopy.of(WorkerConfig.of("jobs", 300, seconds(45)))
            .heartbeatInterval(Duration.ofSeconds(4))
            .build();
    try (TestWorld world = world(1, queue(Protocol.SQS), workers, 1, aMinuteOf(1))) {
      world.runFor(MINUTE.multipliedBy(3));

      assertThat(count(world, "deleted")).isEqualTo(count(world, "sent"));
      assertThat(count(world, "redelivered")).isZero();
    }
  }

  /** Erlang's formula C: how long a message waits for one of 4 threads, at a load of 0.6. */
  @Tag("long")
  @Test
  void messagesWaitAsInAQueueWithSoManyServers() {
    int threads = 4;
    double offered = 2.4;
    double blocked = 1;
    for (int i = 1; i <= threads; i++) {
      blocked = offered * blocked / (i + offered * blocked);
    }
    double load = offered / threads;
    double wait = blocked / (1 - load * (1 - blocked)) / (threads - offered); // service time 1 s
    WorkerConfig workers =
        WorkerConfig.of("jobs", threads, DurationDistribution.exponential(Duration.ofSeconds(1)));
    double[] waits = new double[12];
    for (int run = 0; run < waits.length; run++) {
      LoadConfig arrivals = LoadConfig.atRate("jobs", "/", offered);
      try (TestWorld world = world(run + 1L, QueueConfig.of(Protocol.SQS), workers, 1, arrivals)) {
        world.runFor(Duration.ofHours(3));
        waits[run] =
            Arrays.stream(world.seconds("queue_message_wait_seconds")).average().orElseThrow();
      }
    }

    Interval.of(waits).assertHolds(wait);
  }

  /** A shop sends jobs that ask a bank; it takes 5 s, and the workers wait for 1 s. */
  @ParameterizedTest
  @CsvSource({"SQS, 2", "RABBITMQ, 2", "CELERY_REDIS, 1"})
  void aJobWhoseCallFailsRunsAgainExceptInCelery(Protocol protocol, int runs) {
    Endpoint buy = new Endpoint("buy", "/", seconds(0), seconds(0), null);
    Endpoint pay = new Endpoint("pay", "/pay", seconds(0), seconds(5), null);
    Call send = Call.of("jobs", "/", Duration.ofSeconds(1));
    Call payment = Call.of("bank", "/pay", Duration.ofSeconds(1));
    try (TestWorld world =
        TestWorld.start(
            1,
            TestWorld.entry("jobs", new WorkQueueModel(), queue(protocol).maxReceives(2, null), 1),
            TestWorld.entry("bank", new ServiceModel(), service(pay), 1),
            TestWorld.entry("shop", new ServiceModel(), service(buy.calls(send)), 1),
            TestWorld.entry(
                "workers",
                new WorkerModel(),
                WorkerConfig.of("jobs", 10, seconds(0)).calls(payment),
                1),
            TestWorld.entry("users", new LoadModel(), aMinuteOf("shop", 1), 1))) {
      world.runFor(MINUTE.multipliedBy(2));

      long sent = count(world, "sent");
      assertThat(sent).isBetween(59L, 61L);
      assertThat(world.count("worker_jobs_failed_total")).isEqualTo(runs * sent);
      assertThat(world.count("worker_jobs_repeated_total")).isEqualTo((runs - 1) * sent);
      assertThat(count(world, "dropped")).isEqualTo(sent);
    }
  }

  private static ServiceConfig service(Endpoint endpoint) {
    return ServiceConfig.of(100, QueueSpec.of(100), List.of(endpoint));
  }

  /** RabbitMQ notices the end of the connection, the others only that nobody acknowledges. */
  @ParameterizedTest
  @EnumSource
  void theMessagesOfAWorkerThatDiesComeAgain(Protocol protocol) {
    WorkerConfig workers = WorkerConfig.of("jobs", 100, seconds(5));
    try (TestWorld world = world(1, queue(protocol), workers, 2, aMinuteOf(10))) {
      world.runFor(Duration.ofSeconds(30));
      world.engine().crashProcess(WORKER);
      world.runFor(Duration.ofSeconds(1));
      assertThat(count(world, "redelivered") > 0).isEqualTo(protocol == Protocol.RABBITMQ);

      world.runFor(MINUTE.multipliedBy(2));
      assertThat(count(world, "redelivered")).isBetween(10L, 50L); // 10/s, 5 s each
      assertThat(count(world, "deleted")).isEqualTo(count(world, "sent"));
    }
  }

  /** A job that takes too long costs its worker the connection, and with it all other messages. */
  @ParameterizedTest
  @CsvSource({"10, 20, 10", "300, 300, 2"}) // the second always waits for more messages
  void rabbitMqClosesTheConnectionOfALateWorker(int threads, int prefetch, int minutes) {
    QueueConfig queue = queue(Protocol.RABBITMQ).maxReceives(3, null);
    WorkerConfig workers =
        WorkerConfigCopy.of(WorkerConfig.of("jobs", threads, seconds(15)))
            .prefetch(prefetch)
            .build();
    try (TestWorld world = world(1, queue, workers, 1, aMinuteOf(1))) {
      world.runFor(MINUTE.multipliedBy(minutes));

      assertThat(world.count("queue_connections_closed_total")).isGreaterThan(5);
      assertThat(count(world, "deleted")).isZero();
      assertThat(count(world, "dropped")).isEqualTo(count(world, "sent"));
      assertThat(count(world, "received")).isEqualTo(3 * count(world, "sent"));
    }
  }

  @Test
  void aQueueFindsItsMessagesAgain() {
    Address queue = Address.of("jobs-1", WorkQueueModel.PROCESS);
    WorkerConfig workers = WorkerConfig.of("jobs", 10, seconds(2));
    try (TestWorld world = world(1, queue(Protocol.SQS), workers, 1, aMinuteOf(10))) {
      world.runFor(MINUTE);
      world.engine().crashProcess(queue);
      world.runFor(Duration.ofSeconds(3));
      world.engine().startProcess(queue);
      world.runFor(MINUTE.multipliedBy(5));

      assertThat(count(world, "sent")).isGreaterThan(590);
      assertThat(count(world, "deleted")).isEqualTo(count(world, "sent"));
    }
  }
}
