package dev.cascade.models.jvm;

import static org.assertj.core.api.Assertions.assertThat;

import dev.cascade.models.broker.KafkaCase;
import dev.cascade.models.broker.KafkaOutcome;
import dev.cascade.models.broker.ModelledKafka;
import dev.cascade.models.broker.RecordHistory;
import dev.cascade.run.Emulation;
import dev.cascade.run.RunResult;
import dev.cascade.scenario.DrawnSteps;
import dev.cascade.scenario.Scenario;
import dev.cascade.scenario.ScenarioBuilder;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The real Kafka and its clients, emulated, as the judge of the model {@code broker}. */
@Tag("long")
class BrokerRealityIT {
  private static final String VOTERS = "9@controller-1:9092";

  /** As in the model, the controller has its own host, and the groups' offsets need one replica. */
  private static final Kafka BROKERS =
      Kafka.cluster(3)
          .setting("process.roles", "broker")
          .setting("listeners", "PLAINTEXT://{host}:9092")
          .setting("controller.quorum.voters", VOTERS)
          .setting("min.insync.replicas", "1")
          .setting("replica.lag.time.max.ms", "" + KafkaCase.REPLICA_LAG_MILLIS);

  private static final JvmProgram CONTROLLER =
      Kafka.cluster(1)
          .named("controller")
          .setting("process.roles", "controller")
          .setting("node.id", "9")
          .setting("listeners", "CONTROLLER://{host}:9092")
          .setting("controller.quorum.voters", VOTERS)
          .program()
          .setUp(
              "kafka.tools.StorageTool",
              "format",
              "-t",
              BROKERS.clusterId(),
              "-c",
              "/etc/server.properties");

  @Test
  void modelHasTheRealOutcomes() throws Exception {
    List<String> lines = new ArrayList<>(List.of(KafkaOutcome.header()));
    System.out.println(KafkaOutcome.header());
    for (int seed = 1; seed <= KafkaCase.SEEDS; seed++) {
      for (KafkaCase scenario : KafkaCase.values()) {
        String line = outcome(run(scenario, seed)).line(scenario);
        System.out.println("real " + line);
        lines.add(line);
      }
    }
    if (Boolean.getBoolean("cascade.record")) {
      Files.write(KafkaOutcome.RECORDED, lines);
    }

    assertThat(
            Stream.of(KafkaCase.values())
                .flatMap(
                    one ->
                        KafkaOutcome.median(one, lines)
                            .differences(one, ModelledKafka.outcome(one))
                            .stream()))
        .isEmpty();
  }

  private static JvmProgram client(String name, String main) {
    return JvmProgram.of(name, 1)
        .main(main)
        .property("bootstrap.servers", BROKERS.address())
        .property("client.id", name);
  }

  private static JvmProgram producer(KafkaCase scenario) {
    return client("shop", "Shop")
        .property("request.timeout.ms", "" + scenario.producerRequestMillis())
        .property("delivery.timeout.ms", "" + scenario.deliveryMillis())
        .property("records", "" + KafkaCase.RECORDS)
        .property("first.ms", "" + KafkaCase.FIRST_MILLIS)
        .property("interval.ms", "" + KafkaCase.INTERVAL_MILLIS);
  }

  private static JvmProgram consumer(KafkaCase scenario, String member) {
    return client(member, "Billing")
        .restartAfter(KafkaCase.RESTART_AFTER)
        .property("group.id", "billing")
        .property("auto.offset.reset", "earliest")
        .property("max.poll.interval.ms", "" + scenario.maxPollMillis())
        .property("slow.from", "" + KafkaCase.SLOW_FROM)
        .property("slow.until", "" + KafkaCase.SLOW_UNTIL)
        .property("slow.ms", "" + scenario.slowMillis(member));
  }

  /** Returns the output of all programs. */
  private static List<String> run(KafkaCase scenario, int seed) throws Exception {
    List<JvmProgram> programs =
        new ArrayList<>(List.of(CONTROLLER, BROKERS.program(), producer(scenario)));
    KafkaCase.MEMBERS.forEach(member -> programs.add(consumer(scenario, member)));
    List<String> steps = new ArrayList<>(scenario.faults("kafka"));
    scenario
        .sigterms()
        .forEach(
            (member, at) ->
                steps.add(
                    "{at: %ds, action: rolling-restart, target: %s}"
                        .formatted(at.toSeconds(), member)));
    List<String> lines = Collections.synchronizedList(new ArrayList<>());
    String[] jars = RealSystems.classPath("kafka");
    ScenarioBuilder builder = Scenario.named("kafka").seed(seed).duration(KafkaCase.DURATION);
    for (JvmProgram program : programs) {
      builder =
          builder.entry(
              program.jars(jars).classes(JvmConfig.Classes.SHARED).logging(lines::add).entry());
    }
    try (Emulation emulation = Emulation.of(builder).with(DrawnSteps.adding(steps))) {
      RunResult run = emulation.run();
      Path log =
          Files.write(Path.of("target/jvm-programs/kafka", scenario + "-" + seed + ".log"), lines);
      assertThat(run.end().failure()).as("see %s", log).isNull();
    }
    return lines;
  }

  /** Reads the drivers' lines, which follow the time and the host. */
  private static KafkaOutcome outcome(List<String> output) {
    RecordHistory history = new RecordHistory();
    int settledGeneration = 0;
    int generation = 0;
    for (String line : output) {
      if (!line.matches(" *\\S+ \\S+ (answered|processed) .*")) {
        continue;
      }
      String[] words = line.strip().split(" ", -1);
      double second = Double.parseDouble(words[0].replace("s", ""));
      int id = Integer.parseInt(words[3]);
      if (words[2].equals("answered")) {
        history.answered(second, id, Boolean.parseBoolean(words[4]));
      } else {
        history.processed(second, id, Long.parseLong(words[4]));
        generation = Math.max(generation, Integer.parseInt(words[5]));
      }
      if (second < KafkaCase.SETTLED.toSeconds()) {
        settledGeneration = generation;
      }
    }
    return history.outcome(generation - settledGeneration);
  }
}
