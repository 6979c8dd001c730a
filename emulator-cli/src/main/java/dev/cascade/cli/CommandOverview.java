package dev.cascade.cli;

import java.util.List;
import picocli.CommandLine;
import picocli.CommandLine.Model.UsageMessageSpec;

/** The help of {@code cascade} itself: commands grouped by the user's goal, one line each. */
final class CommandOverview {
  private static final String GROUPS =
      """

      Start here:
        run          Run a scenario: the impact of its faults, and the cause.
                     Five real incidents come with it: healthcheck-storm,
                     torn-classifier, journald-restart, version-rollback and
                     gossip-poisoning.
        init         Start a JUnit test of your real program, with --program.
                     Without that option, write a small scenario to edit.
        story        Give one request of your service a fault at each step.
        explore      Search for faults, seeds or message orders that break a scenario.

      Use several JVMs (run or explore with --jvms 2), or several machines:
        node         Make this machine a worker for runs started elsewhere.

      Find what helps:
        compare      Rank all mitigations over several seeds, with a report.
                     For a quick answer about one run, use run --what-helps.
        sweep        Vary a setting: find its best value, or the breaking point.
        rescue       Find how late each mitigation can still end an outage.

      Understand a finished run:
        why          Show the events that led to a violated property.
        shrink       Reduce a failing run to a smaller scenario that still fails.
        query        Evaluate an expression over the run's metrics.
        report       Write the run's HTML report again.
        export       Write the run's metrics as CSV and for Prometheus.

      Test whether a result holds:
        sensitivity  Vary each assumption, and list those that change the verdict.
        replay       Check that a saved run repeats exactly, event by event.

      Write a scenario:
        serve        Run it live in a browser, inject faults, and save the steps.
        validate     Check it, and report each problem by line and column.
        plan         Show its topology, timeline and load without running it.
        explain      Look up a key or a topic: type, unit, default, meaning.
        list         List scenarios, models, faults, metrics, mitigations or runs.
        schema       Print the JSON Schema of scenario files, for editors.

      Set up:
        doctor       Check Java, memory, cores, folders and terminal.
        completion   Print a shell completion script.
        version      Print the versions of Cascade, Pekko and Java.
        help         Show the options of a command.

      Experimental:
        import       Write a scenario from manifests, compose files, traces, metrics.
        audit        Try faults automatically: weak spots, and remedies for them.

      """;

  private static final String EXAMPLES =
      """

      Examples:
        ./cascade run healthcheck-storm --seed 1  # reproduce a real outage
        ./cascade init tickets --program          # test a real program in JUnit
        ./cascade run four-data-centers --jvms 2  # one run on two JVMs; takes minutes
      """;

  private CommandOverview() {}

  /** Replaces the flat list of commands; the help of each command stays as it is. */
  static void install(CommandLine root) {
    UsageMessageSpec usage = root.getCommandSpec().usageMessage();
    usage.optionListHeading("Options:%n");
    usage.sectionMap().put(UsageMessageSpec.SECTION_KEY_COMMAND_LIST, help -> GROUPS);
    usage.sectionMap().put("examples", help -> EXAMPLES);
    usage.sectionKeys(
        List.of(
            UsageMessageSpec.SECTION_KEY_SYNOPSIS_HEADING,
            UsageMessageSpec.SECTION_KEY_SYNOPSIS,
            UsageMessageSpec.SECTION_KEY_DESCRIPTION,
            UsageMessageSpec.SECTION_KEY_COMMAND_LIST,
            UsageMessageSpec.SECTION_KEY_OPTION_LIST_HEADING,
            UsageMessageSpec.SECTION_KEY_OPTION_LIST,
            UsageMessageSpec.SECTION_KEY_FOOTER,
            "examples"));
  }
}
