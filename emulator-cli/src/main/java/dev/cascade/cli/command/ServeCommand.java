package dev.cascade.cli.command;

import dev.cascade.cli.live.Drill;
import dev.cascade.cli.live.LiveServer;
import dev.cascade.cli.live.Session;
import dev.cascade.cli.option.ExposeOption;
import dev.cascade.cli.option.MitigationsOption;
import dev.cascade.cli.option.OutputOptions;
import dev.cascade.cli.option.ScenarioOptions;
import dev.cascade.cli.process.ExitCode;
import dev.cascade.cli.process.Interrupts;
import dev.cascade.cli.process.Models;
import dev.cascade.cli.process.UsageException;
import dev.cascade.cli.text.RankingText;
import dev.cascade.cli.text.StepText;
import dev.cascade.run.Emulation;
import dev.cascade.run.result.RemedyResult;
import dev.cascade.scenario.Scenario;
import dev.cascade.scenario.ScenarioFile;
import dev.cascade.scenario.ScenarioReader;
import dev.cascade.study.compare.Ranking;
import java.io.IOException;
import java.io.PrintWriter;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.Callable;
import java.util.concurrent.CountDownLatch;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Serves an interactive page for watching and changing a running scenario. */
@Command(
    name = "serve",
    description =
        "Runs a scenario live in a browser: pause it, inject faults, apply remedies, save the steps.",
    mixinStandardHelpOptions = true,
    sortOptions = false,
    footer = {
      "",
      "  ./cascade serve retry-storm",
      "  Ctrl-C ends it. See docs/reference/run/serve.md."
    })
public final class ServeCommand implements Callable<Integer> {
  private static final int PORT_MAX = 65_535;

  @Mixin ScenarioOptions which = new ScenarioOptions();
  @Mixin MitigationsOption mitigations = new MitigationsOption();

  @Option(names = "--seed", paramLabel = "N", description = "The seed; the scenario's if absent.")
  @Nullable Long seed;

  @Option(
      names = "--port",
      paramLabel = "PORT",
      description = "The port on 127.0.0.1; any free one if absent.")
  int port;

  @Option(
      names = "--drill",
      description =
          "Hides what goes wrong and why: you are on call, are paged, and act. At the end you are"
              + " compared with the scenario's mitigations.")
  private boolean isDrill;

  @Mixin ExposeOption expose = new ExposeOption();
  @Mixin OutputOptions output = new OutputOptions();

  @Override
  public Integer call() {
    if (port < 0 || port > PORT_MAX) {
      throw new UsageException("The port (%d) must be from 0 to %d.".formatted(port, PORT_MAX));
    }
    if (isDrill && !mitigations.names.isEmpty()) {
      throw new UsageException(
          "--drill compares with a run without mitigations. Maybe leave out --mitigation?");
    }
    expose.refuse(isDrill, "cannot be used with --drill, which pauses and repeats the run.");
    ScenarioFile file = expose.withLoads(which.readToRun(output), mitigations.names);
    which.warnOfOverridden(mitigations.names, output);
    long chosen = seed == null ? file.scenario().timing().seed() : seed;
    ScenarioReader reader = new ScenarioReader(Models.catalog());
    CountDownLatch end = new CountDownLatch(1);
    Interrupts interrupts = Interrupts.onFirst(end::countDown);
    Drill drill = isDrill ? new Drill(ServeCommand::ranked) : null;
    try (Session session =
            new Session(reader, file.text(), mitigations.names, chosen, drill, expose::open);
        LiveServer server = new LiveServer(session, Models.catalog(), StepText::words, port)) {
      session.start();
      PrintWriter out = output.screen().out();
      out.println("  Open  " + server.address());
      Emulation exposed = session.exposed();
      if (exposed != null) {
        expose.announce(exposed, out);
      }
      out.println("  Ctrl-C ends it.");
      out.flush();
      end.await();
    } catch (IOException taken) {
      throw new UsageException(
          "The port (%d) cannot be used: %s. Maybe leave out --port?"
              .formatted(port, taken.getMessage()));
    } catch (InterruptedException stopped) {
      Thread.currentThread().interrupt();
    } finally {
      interrupts.close();
    }
    return ExitCode.AS_EXPECTED.code;
  }

  /** Runs of a drill as lines of a table, under their headings. */
  public static List<List<String>> ranked(Map<String, List<RemedyResult>> runs) {
    Map<String, List<RemedyResult>> variants = new LinkedHashMap<>();
    variants.put(Scenario.BASE, Objects.requireNonNull(runs.get(Drill.NOBODY))); // first among ties
    variants.putAll(runs);
    variants.remove(Drill.NOBODY);
    Ranking ranking = Ranking.of(variants);
    RankingText text = new RankingText(ranking);
    List<List<String>> table = new ArrayList<>();
    table.add(List.of("run", "properties that hold", text.heading(), "lasted", ""));
    for (Ranking.Row row : ranking.rows()) {
      table.add(
          List.of(
              row.variant().equals(Scenario.BASE) ? Drill.NOBODY : row.variant(),
              RankingText.holds(row),
              RankingText.harm(row),
              RankingText.lasted(row),
              text.note(row)));
    }
    return table;
  }
}
