package dev.cascade.cli.command;

import dev.cascade.cli.option.JvmsOption;
import dev.cascade.cli.option.MitigationsOption;
import dev.cascade.cli.option.OutputOptions;
import dev.cascade.cli.option.RunsOption;
import dev.cascade.cli.option.ScenarioOptions;
import dev.cascade.cli.process.ExitCode;
import dev.cascade.cli.process.Interrupts;
import dev.cascade.cli.process.Models;
import dev.cascade.cli.process.UsageException;
import dev.cascade.cli.story.ScriptOptions;
import dev.cascade.cli.story.ScriptedSystem;
import dev.cascade.cli.story.StoryOptions;
import dev.cascade.cli.story.StoryReport;
import dev.cascade.models.linux.LinuxProgram;
import dev.cascade.random.DurationText;
import dev.cascade.run.Emulation;
import dev.cascade.run.Jvms;
import dev.cascade.run.Shell;
import dev.cascade.run.remote.RunPool;
import dev.cascade.scenario.ScenarioFile;
import dev.cascade.study.story.Point;
import dev.cascade.study.story.StoryLoop;
import dev.cascade.study.story.StoryRecipe;
import dev.cascade.study.story.StoryRun;
import dev.cascade.study.story.StorySystem;
import dev.cascade.study.story.StoryTerms;
import dev.cascade.study.story.state.Approvals;
import dev.cascade.text.Masking;
import dev.cascade.text.Wrapping;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.CancellationException;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Gives a request a fault at each step, and compares the end states. */
@Command(
    name = "story",
    description = {
      "Sends one request to the programs of a scenario, with each fault at each of its steps.",
      "Fails if that leaves other rows, keys, messages or calls than the request does without a fault."
    },
    footer = {
      "",
      "Example:",
      "  ./cascade story shop.yaml --of shop -- curl -X POST http://shop:8080/orders"
    },
    mixinStandardHelpOptions = true,
    sortOptions = false)
public final class StoryCommand implements Callable<Integer> {
  @Mixin ScenarioOptions which = new ScenarioOptions();

  @Parameters(
      index = "1..*",
      paramLabel = "COMMAND",
      description =
          "The request, after --. It runs inside the emulation, and fails by its status or by an HTTP error.")
  List<String> request = new ArrayList<>();

  @Mixin ScriptOptions script = new ScriptOptions();
  @Mixin StoryOptions options = new StoryOptions();

  @Option(names = "--seed", paramLabel = "N", description = "Replaces the scenario's seed.")
  @Nullable Long seed;

  @Mixin MitigationsOption mitigations = new MitigationsOption();
  @Mixin JvmsOption jvms = new JvmsOption();
  @Mixin RunsOption runs = new RunsOption();
  @Mixin OutputOptions output = new OutputOptions();

  @Override
  public Integer call() {
    if (which.duration != null) {
      throw new UsageException(
          "A story lasts as long as its system works. Maybe leave out --duration?");
    }
    script.command.addAll(request);
    script.isOptional = options.isOfFirstStart;
    String text = script.text();
    Masking.hideVariablesIn(request.isEmpty() ? List.of(text) : request); // a shell puts them in
    Path approvals = script.approvalsBeside(which.file());
    StoryTerms terms = options.terms(Approvals.read(approvals));
    Emulation scripted = scripted(text, terms);
    List<String> arguments = ScriptedSystem.arguments(terms.hold());
    StorySystem system = StorySystem.of(scripted, arguments);
    String title = system.plain().metadata().name() + "." + script.name();
    StoryLoop.Selection selection = options.selection();
    String part = selection.points() != null ? "-selected" : selection.isShort() ? "-short" : "";
    Path page = runs.folder(system.plain()).resolve("story-" + script.name() + part + ".html");
    try (Jvms others = jvms.open(output);
        StoryLoop loop = new StoryLoop(title, system, terms, this::warn, this::tell)) {
      if (others != null) {
        loop.share(new StoryRecipe(null, scripted.task(), arguments, terms), others.workers());
      }
      StoryReport report =
          new StoryReport(
              loop,
              new StoryReport.Places(title, runs.folder(), page, approvals),
              new Repeats(),
              output);
      int cores = Runtime.getRuntime().availableProcessors();
      StoryRun first = loop.list(selection, Math.min(cores, RunPool.costlyRunsInHeap()));
      report.addFirst(first);
      if (!loop.points().isEmpty()) {
        Interrupts interrupts = Interrupts.onFirst(loop::stop);
        try {
          tryPoints(loop, selection, report);
          report.add(loop.finish(), terms.approvals());
        } finally {
          interrupts.close();
        }
      }
      ExitCode code = report.end();
      return (loop.isStopped() ? ExitCode.INTERRUPTED : code).code;
    }
  }

  private void tryPoints(StoryLoop loop, StoryLoop.Selection selection, StoryReport report) {
    try {
      for (Point point : begin(loop, selection)) {
        report.add(point, loop.tryPoint(point), selection.points() != null);
      }
    } catch (CancellationException stopped) {
      tell("The story ends early, with the points that it has judged.");
    }
  }

  private Emulation scripted(String text, StoryTerms terms) {
    ScenarioFile file =
        which.readToRun(output, "duration=" + DurationText.format(StorySystem.RUN_MAX));
    Emulation whole =
        Emulation.of(
            file, mitigations.names, seed == null ? file.scenario().timing().seed() : seed);
    Emulation programs = ScriptedSystem.programsOf(whole);
    try {
      StorySystem.check(programs.scenario().topology(), terms.programs());
      script.programs().forEach(one -> LinuxProgram.requireInstalled(one, script.software()));
    } catch (IllegalArgumentException wrong) {
      throw new UsageException("The story cannot run. " + wrong.getMessage());
    }
    List<String> clients = ScriptedSystem.clientsOf(whole);
    if (!clients.isEmpty()) {
      Wrapping.ofLines("The story takes the place of %s.".formatted(String.join(" and ", clients)))
          .forEach(this::tell);
    }
    return ScriptedSystem.withScript(programs, text, script.files(), script.software());
  }

  private static List<Point> begin(StoryLoop loop, StoryLoop.Selection selection) {
    try {
      return loop.begin(selection);
    } catch (IllegalArgumentException unknown) {
      throw new UsageException(String.valueOf(unknown.getMessage()));
    }
  }

  private final class Repeats implements StoryReport.Commands {
    @Override
    public String printed(@Nullable Point point) {
      return Masking.shown(which.printed(start(point)) + script.typed(true));
    }

    @Override
    public String saved(@Nullable Point point) {
      return Masking.shown(start(point) + script.typed(false));
    }

    private String start(@Nullable Point point) {
      return "./cascade story "
          + which.typed()
          + options.typed()
          + (seed == null ? "" : " --seed " + seed)
          + mitigations.typed()
          + Models.arguments().stream()
              .map(word -> " " + Shell.quoted(word))
              .collect(Collectors.joining())
          + (point == null ? "" : " --point " + point.number());
    }
  }

  private void tell(String line) {
    if (!output.quiet) {
      say(line);
    }
  }

  private void warn(String warning) {
    Wrapping.ofMessage("warning: " + warning).forEach(this::say);
  }

  private synchronized void say(String line) {
    output.screen().err().println(Masking.shown(line));
    output.screen().err().flush();
  }
}
