import dev.cascade.fault.Direction;
import dev.cascade.fault.Fault;
import dev.cascade.fault.Target;
import dev.cascade.models.jvm.JvmConfig;
import dev.cascade.models.jvm.JvmProgram;
import dev.cascade.models.pekko.NodeActions;
import dev.cascade.models.pekko.PekkoNodes;
import dev.cascade.run.Emulation;
import dev.cascade.run.RunResult;
import dev.cascade.scenario.Scenario;
import dev.cascade.scenario.ScenarioBuilder;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;

/** Emulates the runs of real.py, and writes the same rows: FILE SEEDS SECONDS FAULT=SECONDS... */
public final class EmulatedBanks {
  private static final Duration SETTLED = Duration.ofSeconds(45);

  private static final long START = Instant.parse("2026-01-01T00:00:00Z").toEpochMilli();

  private record Event(String host, long timeNanos, String text) {}

  private EmulatedBanks() {}

  public static void main(String[] args) throws IOException {
    List<String> rows = new ArrayList<>();
    for (String argument : List.of(args).subList(3, args.length)) {
      String[] fault = argument.split("=");
      for (int seed = 1; seed <= Integer.parseInt(args[1]); seed++) {
        for (Event event : run(fault[0], seconds(fault[1]), seconds(args[2]), seed)) {
          double since = (event.timeNanos() - SETTLED.toNanos()) / 1e9;
          if (since >= 0) {
            rows.add(
                "%s %s %s %s %s"
                    .formatted(
                        fault[0], seed, event.host().replace("bank-", ""), since, event.text()));
          }
        }
      }
    }
    Files.write(Path.of(args[0]), rows);
  }

  private static List<Event> run(String fault, Duration length, Duration watched, int seed) {
    List<Event> events = new ArrayList<>();
    PekkoNodes nodes =
        PekkoNodes.of(
                JvmProgram.of("bank", 3)
                    .main(WatchedBank.class)
                    .property("pekko.cluster.seed-nodes.0", "pekko://bank@bank-1:17355")
                    .property("pekko.cluster.seed-nodes.1", "pekko://bank@bank-2:17355")
                    .classes(JvmConfig.Classes.SHARED)
                    .logging(line -> addEvent(line, events)))
            .withoutRestarts();
    ScenarioBuilder scenario =
        Scenario.named(fault).seed(seed).duration(SETTLED.plus(watched)).entry(nodes.entry());
    Target first = Target.of("bank-1");
    switch (fault) {
      case "kill" -> {
        scenario.at(SETTLED, fault, new Fault.Crash(Target.of("bank-1/bank"), null));
        events.add(
            new Event("bank-1", SETTLED.toNanos(), "Exit -")); // a killed node reports nothing
      }
      case "pause" -> scenario.at(SETTLED, fault, new Fault.Pause(first, length));
      case "partition", "cut" ->
          scenario.at(
              SETTLED,
              fault,
              new Fault.Partition(first, null, Direction.BOTH, Fault.Cut.SWALLOW, length));
      case "leave" -> scenario.at(SETTLED, fault, first, NodeActions.LEAVE, new NodeActions.None());
      default -> throw new IllegalArgumentException("There is no fault (%s).".formatted(fault));
    }
    try (Emulation emulation = Emulation.of(scenario)) {
      RunResult result = emulation.run();
      if (result.end().failure() != null) {
        throw new IllegalStateException(
            result.end().failure().message(), result.end().failure().cause());
      }
      result.recording().journal().stream()
          .filter(event -> event.name().equals("node-exited"))
          .forEach(
              exit ->
                  events.add(
                      new Event(
                          exit.fields().get("process").split("/")[0], exit.timeNanos(), "Exit -")));
    }
    return events;
  }

  /** Reads a line of {@link WatchedBank}, behind its time and host. */
  private static void addEvent(String line, List<Event> events) {
    String[] words = line.strip().split(" +", 5);
    if (words.length == 5 && words[2].equals("EVENT")) {
      events.add(new Event(words[1], (Long.parseLong(words[3]) - START) * 1_000_000, words[4]));
    }
  }

  private static Duration seconds(String text) {
    return Duration.ofSeconds(Long.parseLong(text));
  }
}
