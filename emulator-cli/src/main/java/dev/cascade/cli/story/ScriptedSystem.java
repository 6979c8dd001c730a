package dev.cascade.cli.story;

import dev.cascade.engine.check.RunsStories;
import dev.cascade.jvm.story.StoryProgram;
import dev.cascade.models.linux.LinuxConfig;
import dev.cascade.models.linux.LinuxProgram;
import dev.cascade.models.program.Lifecycle;
import dev.cascade.models.program.ProgramConfig;
import dev.cascade.run.Emulation;
import dev.cascade.run.Shell;
import dev.cascade.scenario.TopologyEntry;
import dev.cascade.scenario.patch.ScenarioPatch;
import dev.cascade.testkit.Story;
import dev.cascade.text.FileText;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The programs of a scenario, with a host for a story's script. */
public final class ScriptedSystem {
  /** The parts of a scenario that drive or judge a run. A story does both itself. */
  private static final List<String> REPLACED =
      List.of(
          "warmup",
          "schedule",
          "load",
          "steadyState",
          "method",
          "rollbacks",
          "survives",
          "properties",
          "thresholds",
          "timeline",
          "measurements",
          "experiments",
          "expect");

  /** Its files come in base64, so that nothing takes their braces for placeholders. */
  private static final String START =
      """
      for file in .story/given/* .story/given/.[!.]*; do
        [ ! -f "$file" ] || base64 -d "$file" > "./${file##*/}"
      done
      for file in .story/story.sh .story/script; do base64 -d $file.base64 > $file; done
      exec bash /data/.story/story.sh --tell /data/.story/script
      """;

  private ScriptedSystem() {}

  /** The script that makes one command the attempt. */
  public static String scriptOf(List<String> command) {
    return "#!/bin/sh\nstory attempt %s || true\n"
        .formatted(command.stream().map(Shell::quoted).collect(Collectors.joining(" ")));
  }

  /** The names of the scenario's own clients and last checks. */
  public static List<String> clientsOf(Emulation scenario) {
    return scenario.scenario().topology().stream()
        .filter(ScriptedSystem::isClient)
        .map(TopologyEntry::name)
        .toList();
  }

  private static boolean isClient(TopologyEntry<?> entry) {
    return (entry.config() instanceof LinuxConfig linux && linux.client() != null)
        || (entry.config() instanceof ProgramConfig program
            && Stream.ofNullable(program.lifecycle()).anyMatch(Lifecycle::lastCheck));
  }

  /** Returns the scenario without those, and without its loads, steps and properties. */
  public static Emulation programsOf(Emulation scenario) {
    ScenarioPatch patch = ScenarioPatch.EMPTY;
    for (String key : REPLACED) {
      patch = patch.set(key, "[]").remove(key); // it need not exist
    }
    for (String client : clientsOf(scenario)) {
      patch = patch.remove("topology." + client);
    }
    return scenario.with(patch);
  }

  /**
   * Returns the programs with the host of a script.
   *
   * @param files the texts that the script finds in its folder, by their names
   */
  public static Emulation withScript(
      Emulation programs, String script, Map<String, String> files, List<String> software) {
    LinuxProgram client =
        LinuxProgram.of(RunsStories.CLIENT, 1)
            .software(software.toArray(String[]::new))
            .script(START)
            .encodedFile(".story/story.sh.base64", verbs())
            .encodedFile(".story/script.base64", script);
    for (Map.Entry<String, String> file : files.entrySet()) {
      client = client.encodedFile(".story/given/" + file.getKey(), file.getValue());
    }
    return programs.with(client.entry());
  }

  /** Returns the arguments with which {@link StoryProgram} runs the {@link Director}. */
  public static List<String> arguments(Duration hold) {
    try {
      var tell = new StoryProgram.Call(0, Director.class.getDeclaredMethod("tell", Story.class));
      return StoryProgram.arguments(hold, List.of(Director.class), List.of(tell), List.of());
    } catch (NoSuchMethodException impossible) {
      throw new IllegalStateException(impossible);
    }
  }

  private static String verbs() {
    try (InputStream in = ScriptedSystem.class.getResourceAsStream("story.sh")) {
      return FileText.of(Objects.requireNonNull(in).readAllBytes());
    } catch (IOException impossible) {
      throw new UncheckedIOException(impossible);
    }
  }
}
