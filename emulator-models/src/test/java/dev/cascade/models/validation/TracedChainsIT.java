package dev.cascade.models.validation;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.DoubleStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;
import org.yaml.snakeyaml.Yaml;

/**
 * Measures the capacity of real chains, and lets them write traces at two shares of it. Each chain
 * gets a folder with these and with {@code capacity.txt}, in requests per second.
 */
@EnabledIfSystemProperty(
    named = "cascade.traces",
    matches = ".+",
    disabledReason = "run by .ci/long capacity")
@Tag("alone")
class TracedChainsIT {
  private static final List<Integer> PERCENTS = List.of(40, 75);
  private static final int TRACED_SECONDS = 120;
  private static final int SATURATED_SECONDS = 45;
  private static final int WARMUP_SECONDS = 3;
  private static final int DRAIN_SECONDS = 3;

  /** More than any first service has workers, and fewer than its queue holds. */
  private static final int CLIENTS = 32;

  @Test
  void recordsTracesAndCapacity() throws Exception {
    Object base =
        new Yaml().load(Files.readString(Case.FOLDER.resolve("three-services/real.yaml")));
    Map<String, Object> chains =
        new Yaml().load(Files.readString(Case.FOLDER.resolve("traced-chains.yaml")));
    List<Callable<Object>> tasks = new ArrayList<>();
    chains.forEach(
        (name, change) ->
            tasks.add(
                () ->
                    record(
                        setup(Case.merged(base, change)),
                        Path.of(System.getProperty("cascade.traces"), name))));
    inParallel(tasks);
  }

  private static Setup setup(Object chain) {
    Map<String, Object> keys = new Yaml().load("{variants: null, trigger: null, steps: []}");
    keys.put("duration", TRACED_SECONDS + DRAIN_SECONDS);
    Setup setup = Case.JSON.convertValue(Case.merged(chain, keys), Setup.class);
    setup
        .programs()
        .forEach((name, program) -> program.options().put("env", "OTEL_SERVICE_NAME=" + name));
    return setup;
  }

  private static Path record(Setup setup, Path folder) throws Exception {
    double capacity = capacity(setup, folder.resolve("logs-saturated"));
    List<Callable<Object>> tasks = new ArrayList<>();
    for (int percent : PERCENTS) {
      tasks.add(() -> trace(setup, capacity * percent / 100, folder, percent));
    }
    inParallel(tasks);
    return Files.writeString(folder.resolve("capacity.txt"), capacity + "\n");
  }

  /** The rate of answers to clients that each send again as soon as they have one. */
  private static double capacity(Setup setup, Path logs) throws Exception {
    try (Processes processes = new Processes(logs, setup.values())) {
      processes.startAll(setup);
      Setup.Load load = setup.loads().get("users");
      long from = Attempt.in(WARMUP_SECONDS);
      long until = Attempt.in(WARMUP_SECONDS + SATURATED_SECONDS);
      AtomicInteger answers = new AtomicInteger();
      Callable<Object> client =
          () -> {
            while (System.nanoTime() < until) {
              assertThat(Attempt.http(processes.port(load.target()), load.path(), 30).succeeds())
                  .as("an answer; see %s", logs)
                  .isTrue();
              long now = System.nanoTime();
              answers.addAndGet(now >= from && now < until ? 1 : 0);
            }
            return answers;
          };
      inParallel(Collections.nCopies(CLIENTS, client));
      return (double) answers.get() / SATURATED_SECONDS;
    }
  }

  private static Path trace(Setup setup, double perSecond, Path folder, int percent)
      throws IOException, InterruptedException {
    Random random = new Random(percent);
    List<Double> moments =
        DoubleStream.iterate(0, at -> at + random.nextExponential() / perSecond)
            .takeWhile(at -> at < TRACED_SECONDS)
            .boxed()
            .toList();
    List<String> spans = new ArrayList<>();
    try (Processes processes = new Processes(folder.resolve("logs-" + percent), setup.values())) {
      try {
        new Requests().measure(setup, new Arrivals(Map.of("users", moments)), processes, percent);
      } catch (Procedure.TooBusy e) {
        System.out.println(folder + ": " + e.getMessage() + " The traces show a busy machine.");
      }
      for (String program : setup.programs().keySet()) {
        spans.addAll(Files.readAllLines(processes.log(program)));
      }
    }
    spans.removeIf(line -> !line.startsWith("{"));
    assertThat(spans).isNotEmpty();
    return Files.write(folder.resolve("load-" + percent + ".jsonl"), spans);
  }

  private static void inParallel(List<Callable<Object>> tasks) throws Exception {
    ExecutorService threads = Executors.newCachedThreadPool();
    try {
      for (Future<Object> task : threads.invokeAll(tasks)) {
        task.get();
      }
    } finally {
      threads.shutdownNow();
    }
  }
}
