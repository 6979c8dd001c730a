package dev.cascade.cli.command;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.cascade.cli.option.OutputOptions;
import dev.cascade.cli.option.RunArgument;
import dev.cascade.cli.process.ChildJvm;
import dev.cascade.cli.process.ExitCode;
import dev.cascade.cli.process.Models;
import dev.cascade.cli.text.Figures;
import dev.cascade.engine.HandledMessage;
import dev.cascade.random.DurationText;
import dev.cascade.run.Replay;
import dev.cascade.run.Version;
import dev.cascade.run.folder.OtherBinaries;
import dev.cascade.run.folder.RunFolder;
import dev.cascade.run.result.RunInfo;
import dev.cascade.run.result.RunJson;
import dev.cascade.scenario.Overrides;
import dev.cascade.scenario.Scenario;
import dev.cascade.scenario.ScenarioReader;
import dev.cascade.scenario.ScenarioSource;
import dev.cascade.text.Wrapping;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/**
 * Repeats a run in a fresh JVM, in check mode and with different identity hashes, and compares it
 * with the recording tick by tick. Two more JVMs then log the first tick that differs, and the
 * first differing message is reported.
 */
@Command(
    name = "replay",
    description = "Repeats a run in check mode and stops at the first event that differs.",
    mixinStandardHelpOptions = true,
    sortOptions = false)
public final class ReplayCommand implements Callable<Integer> {
  @Mixin RunArgument run = new RunArgument();

  @Mixin OutputOptions output = new OutputOptions();

  /** A sentence, if the run was made with other binaries than those of this machine. */
  private @Nullable String otherBinaries;

  /**
   * Returns a saved run's scenario with its seed.
   *
   * @throws dev.cascade.run.folder.RunFolderException if the run followed the wall clock
   */
  static Scenario scenario(RunFolder folder) {
    folder.requireRepeatable();
    return folder.asRun(
        new ScenarioReader(Models.catalog())
            .read(ScenarioSource.file(folder.scenarioFile()), Overrides.NONE)
            .scenario());
  }

  @Override
  public Integer call() throws IOException, InterruptedException {
    RunFolder folder = run.folder();
    RunInfo about = folder.about();
    Scenario scenario = scenario(folder); // reports errors before any JVM is started
    otherBinaries = OtherBinaries.of(folder, scenario).orElse(null);
    folder.checkpoints();
    JsonNode found =
        RunJson.MAPPER.readTree(
            ChildJvm.run(ChildJvm.OTHER_IDENTITY_HASHES, worker(folder, about)));
    JsonNode parting = found.path("parting");
    if (found.hasNonNull("failure")) {
      tellFailed(folder, found);
      return ExitCode.DEVIATED.code;
    }
    if (parting.isMissingNode()) {
      tellSame(folder, about, found);
      return ExitCode.AS_EXPECTED.code;
    }
    tellDifferent(folder, about, parting, firstDifference(folder, about, parting));
    return ExitCode.DEVIATED.code;
  }

  private List<String> worker(RunFolder folder, RunInfo about) {
    List<String> arguments = new ArrayList<>();
    arguments.add("replay-worker");
    arguments.add(folder.path().toAbsolutePath().toString());
    arguments.add("--shards=" + Math.max(1, about.shards()));
    if (output.quiet) {
      arguments.add("-q");
    }
    return arguments;
  }

  /** Names the build that made the run and this one, and other binaries, if they differ. */
  private void printBuilds(RunFolder folder, PrintWriter console) {
    if (!folder.build().equals(Version.of())) {
      console.println("  builds   made by %s, this is %s".formatted(folder.build(), Version.of()));
    }
    if (otherBinaries != null) {
      Wrapping.of("  warning  " + otherBinaries, 11).forEach(console::println);
    }
  }

  private ObjectNode withBuilds(RunFolder folder, ObjectNode json) {
    if (otherBinaries != null) {
      json.put("otherBinaries", otherBinaries);
    }
    return json.put("madeBy", folder.build())
        .put("replayedBy", Version.of())
        .put("scenarioEdited", folder.isEdited())
        .put("runFolder", folder.path().toString());
  }

  /** Two JVMs log the tick: one as the run had it, one with other identity hashes. */
  private Optional<Replay.Difference> firstDifference(
      RunFolder folder, RunInfo about, JsonNode parting) throws IOException, InterruptedException {
    Path scratch = Files.createTempDirectory("cascade-replay");
    Path here = scratch.resolve("here");
    Path there = scratch.resolve("there");
    try {
      ChildJvm.run(List.of(), logger(folder, about, parting, here));
      ChildJvm.run(ChildJvm.OTHER_IDENTITY_HASHES, logger(folder, about, parting, there));
      return Replay.firstDifference(HandledLog.read(here), HandledLog.read(there));
    } finally {
      Files.deleteIfExists(here);
      Files.deleteIfExists(there);
      Files.delete(scratch);
    }
  }

  private List<String> logger(RunFolder folder, RunInfo about, JsonNode parting, Path log) {
    List<String> arguments = new ArrayList<>(worker(folder, about));
    arguments.add("--from=" + parting.path("from").asLong());
    arguments.add("--to=" + parting.path("to").asLong());
    arguments.add("--log=" + log);
    return arguments;
  }

  private void tellSame(RunFolder folder, RunInfo about, JsonNode found) {
    if (!output.isText()) {
      output.print(
          withBuilds(
              folder,
              RunJson.MAPPER
                  .createObjectNode()
                  .put("same", true)
                  .put("checkpoints", found.path("checkpoints").asInt())
                  .put("traceHash", about.traceHash())));
      return;
    }
    PrintWriter console = output.screen().out();
    console.println(
        "  same     %d checkpoints agree, trace %s"
            .formatted(found.path("checkpoints").asInt(), about.traceHash()));
    printBuilds(folder, console);
    console.println("  results  " + folder.path());
    console.flush();
  }

  /**
   * Reports a failed replay. Replay serializes messages, which the original run may never have
   * done.
   */
  private void tellFailed(RunFolder folder, JsonNode found) {
    String failure = found.path("failure").asText();
    int checkpoints = found.path("checkpoints").asInt();
    if (!output.isText()) {
      output.print(
          withBuilds(
              folder,
              RunJson.MAPPER
                  .createObjectNode()
                  .put("same", false)
                  .put("checkpoints", checkpoints)
                  .put("failure", failure)));
      return;
    }
    PrintWriter console = output.screen().out();
    console.println(
        "  fails    after %s: %s"
            .formatted(Figures.count(checkpoints, "matching checkpoint"), failure));
    printBuilds(folder, console);
    console.println("  results  " + folder.path());
    console.flush();
  }

  private void tellDifferent(
      RunFolder folder, RunInfo about, JsonNode parting, Optional<Replay.Difference> difference) {
    List<String> hosts = new ArrayList<>();
    parting.path("hosts").forEach(host -> hosts.add(host.asText()));
    if (!output.isText()) {
      output.print(json(folder, parting, hosts, difference));
      return;
    }
    PrintWriter console = output.screen().out();
    console.println(
        "  differs  between %s and %s%s"
            .formatted(
                time(parting.path("from").asLong()),
                time(parting.path("to").asLong()),
                hosts.isEmpty() ? "" : ", first on " + String.join(", ", hosts)));
    if (difference.isPresent()) {
      Replay.Difference found = difference.get();
      console.println("  event    " + words(found.first()));
      console.println("    one JVM      " + words(found.here()));
      console.println("    another JVM  " + words(found.there()));
      console.println(
          "  Maybe %s depends on an order that differs between JVMs: a hash table with identity"
                  .formatted(culprit(found.first()))
              + " hashes, Set.of, Map.of?");
    } else if (folder.isEdited()) {
      console.println("  cause    scenario.yaml was changed after the run");
    } else if (otherBinaries != null) {
      console.println("  cause    other binaries made the run; these give another history");
    } else if (!folder.build().equals(Version.of())) {
      console.println("  cause    another build made the run; this one gives another history");
    } else {
      console.println("  event    unknown: two more JVMs agreed with each other. Maybe a model of");
      console.println("           --models has changed since, or depends on a clock?");
    }
    console.println("  scenario %s, seed %s".formatted(about.scenario(), about.seed()));
    printBuilds(folder, console);
    console.println("  results  " + folder.path());
    console.flush();
  }

  private static String culprit(HandledMessage message) {
    return message.sender() == null ? message.receiver() : message.sender();
  }

  private static String words(@Nullable HandledMessage message) {
    if (message == null) {
      return "(nothing more)";
    }
    return "%s  %s handles %s from %s"
        .formatted(
            time(message.timeNanos()),
            message.receiver(),
            message.type(),
            message.sender() == null ? "itself" : message.sender());
  }

  private static String time(long nanos) {
    return DurationText.format(Duration.ofNanos(nanos));
  }

  private ObjectNode json(
      RunFolder folder,
      JsonNode parting,
      List<String> hosts,
      Optional<Replay.Difference> difference) {
    ObjectNode json = RunJson.MAPPER.createObjectNode();
    json.put("same", false);
    json.put("from", parting.path("from").asLong() / 1e9);
    json.put("to", parting.path("to").asLong() / 1e9);
    hosts.forEach(json.putArray("hosts")::add);
    difference.ifPresent(
        found -> {
          HandledMessage first = found.first();
          json.putObject("event")
              .put("time", first.timeNanos() / 1e9)
              .put("host", first.host())
              .put("receiver", first.receiver())
              .put("type", first.type())
              .put("sender", first.sender());
        });
    return withBuilds(folder, json);
  }
}
