package dev.cascade.cli;

import dev.cascade.cli.command.AuditCommand;
import dev.cascade.cli.command.CompareCommand;
import dev.cascade.cli.command.CompletionCommand;
import dev.cascade.cli.command.DoctorCommand;
import dev.cascade.cli.command.ExplainCommand;
import dev.cascade.cli.command.ExploreCommand;
import dev.cascade.cli.command.ExportCommand;
import dev.cascade.cli.command.ImportCommand;
import dev.cascade.cli.command.InitCommand;
import dev.cascade.cli.command.ListCommand;
import dev.cascade.cli.command.NodeCommand;
import dev.cascade.cli.command.PlanCommand;
import dev.cascade.cli.command.QueryCommand;
import dev.cascade.cli.command.ReplayCommand;
import dev.cascade.cli.command.ReplayWorker;
import dev.cascade.cli.command.ReportCommand;
import dev.cascade.cli.command.RescueCommand;
import dev.cascade.cli.command.RunCommand;
import dev.cascade.cli.command.SchemaCommand;
import dev.cascade.cli.command.SensitivityCommand;
import dev.cascade.cli.command.ServeCommand;
import dev.cascade.cli.command.ShrinkCommand;
import dev.cascade.cli.command.StoryCommand;
import dev.cascade.cli.command.SweepCommand;
import dev.cascade.cli.command.ValidateCommand;
import dev.cascade.cli.command.VersionCommand;
import dev.cascade.cli.command.WhyCommand;
import dev.cascade.cli.command.WorkerCommand;
import dev.cascade.cli.option.BinariesOption;
import dev.cascade.cli.process.CommandName;
import dev.cascade.cli.process.ExitCode;
import dev.cascade.cli.process.Models;
import dev.cascade.cli.process.UsageException;
import dev.cascade.cli.text.PrintableWriter;
import dev.cascade.engine.RunFailure;
import dev.cascade.engine.check.ProgramModel;
import dev.cascade.importer.draft.ImportException;
import dev.cascade.run.UnsupportedScenarioException;
import dev.cascade.run.Version;
import dev.cascade.run.WriteException;
import dev.cascade.run.folder.OtherHistoryException;
import dev.cascade.run.folder.RunFolderException;
import dev.cascade.scenario.ScenarioException;
import dev.cascade.study.StudyException;
import dev.cascade.text.Wrapping;
import java.io.PrintWriter;
import java.nio.charset.StandardCharsets;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.Callable;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.IVersionProvider;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParseResult;
import picocli.CommandLine.ScopeType;
import picocli.CommandLine.Spec;

/** The {@code cascade} command. */
@Command(
    name = "cascade",
    description = {
      "Cascade finds the crash, pause or partition that breaks your distributed",
      "system, and repeats it exactly in a JUnit test. It is an emulator: each part",
      "of the system runs as an actor, and one seed gives one history."
    },
    mixinStandardHelpOptions = true,
    versionProvider = CascadeMain.VersionProvider.class,
    footer = {
      "",
      "Exit codes: 0 as expected, 1 a property deviated, 2 usage or invalid scenario,",
      "3 inconclusive, 4 time limit, 70 internal error, 130 interrupted."
    })
public final class CascadeMain implements Callable<Integer> {
  /** All commands; {@link CommandOverview} groups them for the help. */
  static final List<Class<?>> COMMANDS =
      List.of(
          RunCommand.class,
          ServeCommand.class,
          PlanCommand.class,
          ValidateCommand.class,
          AuditCommand.class,
          CompareCommand.class,
          SweepCommand.class,
          SensitivityCommand.class,
          RescueCommand.class,
          ExploreCommand.class,
          StoryCommand.class,
          ShrinkCommand.class,
          ReplayCommand.class,
          ReplayWorker.class,
          WorkerCommand.class,
          WhyCommand.class,
          QueryCommand.class,
          ReportCommand.class,
          ExportCommand.class,
          NodeCommand.class,
          ListCommand.class,
          ExplainCommand.class,
          InitCommand.class,
          ImportCommand.class,
          SchemaCommand.class,
          CompletionCommand.class,
          DoctorCommand.class,
          VersionCommand.class,
          CommandLine.HelpCommand.class);

  /** Commands that need all other commands to be registered. */
  private static final List<Class<?>> GUIDES =
      List.of(CompletionCommand.class, CommandLine.HelpCommand.class);

  @Spec
  @SuppressWarnings("NullAway.Init") // picocli sets it
  private CommandSpec spec;

  @Option(
      names = "--models",
      split = ",",
      paramLabel = "JAR",
      scope = ScopeType.INHERIT,
      description = "Jars or folders with your own models or programs.")
  List<Path> models = new ArrayList<>();

  private CascadeMain() {}

  /** Runs a command and ends the process with its exit code. */
  public static void main(String[] args) {
    StandardOutput results = StandardOutput.ofProcess();
    PrintWriter out = new PrintWriter(results, true, StandardCharsets.UTF_8);
    PrintWriter err = new PrintWriter(System.err, true, StandardCharsets.UTF_8);
    MemoryWatch.start();
    System.exit(written(execute(out, err, args), out, results, err));
  }

  /** Returns the exit code, turning success into a usage error if writing to stdout failed. */
  static int written(int code, PrintWriter out, StandardOutput results, PrintWriter err) {
    out.flush();
    String problem = results.problem();
    if (problem == null) {
      return code;
    }
    err.println(
        "cascade: The results could not be written to the standard output: %s. Maybe write them elsewhere?"
            .formatted(problem));
    err.flush();
    return code == ExitCode.AS_EXPECTED.code ? ExitCode.USAGE.code : code;
  }

  /**
   * Runs a command.
   *
   * @return the exit code
   */
  static int execute(PrintWriter out, PrintWriter err, String... args) {
    CommandLine commands = new CommandLine(new CascadeMain());
    commandsFor(args).forEach(commands::addSubcommand); // first: they inherit the settings below
    commands
        .setOut(out)
        .setErr(new PrintableWriter(CommandName.ofProcess().in(err)))
        .setCaseInsensitiveEnumValuesAllowed(true)
        .setExpandAtFiles(
            args.length == 0 || !args[0].equals("story")) // as for curl -d @order.json
        .setParameterExceptionHandler(CascadeMain::correct)
        .setExecutionExceptionHandler(CascadeMain::explain)
        .setExecutionStrategy(CascadeMain::withModels);
    numbers(commands);
    CommandOverview.install(commands);
    try {
      return commands.execute(args);
    } catch (OutOfMemoryError full) {
      return explain(full, err);
    }
  }

  private static int explain(OutOfMemoryError full, PrintWriter err) {
    err.println("cascade: " + RunFailure.fullMemory(full));
    err.flush();
    return ExitCode.INTERNAL.code;
  }

  /** Returns only the named command where possible, because registering all of them is slow. */
  private static List<Class<?>> commandsFor(String... args) {
    List<Class<?>> named =
        COMMANDS.stream()
            .filter(command -> args.length > 0 && nameOf(command).equals(args[0]))
            .toList();
    return named.isEmpty() || GUIDES.contains(named.get(0)) ? COMMANDS : named;
  }

  private static String nameOf(Class<?> command) {
    return Objects.requireNonNull(command.getAnnotation(Command.class)).name();
  }

  /** Runs the command with the models that the user named. */
  private static int withModels(ParseResult parsed) {
    CascadeMain main = (CascadeMain) parsed.commandSpec().root().userObject();
    if (!printsData(parsed.subcommand())) {
      CommandLine commands = parsed.commandSpec().commandLine();
      commands.setOut(PrintableWriter.withColours(CommandName.ofProcess().in(commands.getOut())));
    }
    CommandSpec command = (parsed.hasSubcommand() ? parsed.subcommand() : parsed).commandSpec();
    String binaries;
    Runnable undo;
    try {
      binaries = allowedBinaries(command);
      undo = Models.with(main.models);
    } catch (UsageException wrong) {
      return explain(wrong, parsed.commandSpec().commandLine(), parsed);
    }
    if (binaries != null) {
      System.setProperty(ProgramModel.ONLY_NAMED_JARS, command.name());
      System.setProperty(ProgramModel.ALLOWED_BINARIES, binaries);
    }
    try {
      return new CommandLine.RunLast().execute(parsed);
    } finally {
      if (binaries != null) {
        System.clearProperty(ProgramModel.ONLY_NAMED_JARS);
        System.clearProperty(ProgramModel.ALLOWED_BINARIES);
      }
      undo.run();
    }
  }

  /**
   * Returns null if a command may run any code. The others get their scenarios from a pull request
   * or from a coordinator, and have a {@link BinariesOption}.
   */
  private static @Nullable String allowedBinaries(CommandSpec command) {
    return command.mixins().values().stream()
        .map(CommandSpec::userObject)
        .filter(BinariesOption.class::isInstance)
        .map(option -> ((BinariesOption) option).paths())
        .findFirst()
        .orElse(null);
  }

  /** Whether a program reads the command's output, which is then the same in each installation. */
  private static boolean printsData(@Nullable ParseResult command) {
    if (command == null || command.isUsageHelpRequested()) {
      return false;
    }
    Object format = command.<Object>matchedOptionValue("-o", "text");
    return !format.toString().equals("text")
        || command.commandSpec().usageMessage().hidden()
        || List.of("schema", "completion", "export").contains(command.commandSpec().name());
  }

  /** Registers number converters with our own error message. */
  private static void numbers(CommandLine commands) {
    commands.registerConverter(Long.class, text -> number(text, Long::valueOf));
    commands.registerConverter(int.class, text -> number(text, Integer::valueOf));
    commands.registerConverter(Integer.class, text -> number(text, Integer::valueOf));
  }

  private static <N> N number(String text, Function<String, N> parse) {
    try {
      return parse.apply(text);
    } catch (NumberFormatException wrong) {
      throw new CommandLine.TypeConversionException(
          "(%s) is not a whole number, or it is too large.".formatted(text));
    }
  }

  /** Prints a usage error in a line or two; the full help would bury it. */
  private static int correct(CommandLine.ParameterException wrong, String[] typed) {
    CommandLine command = wrong.getCommandLine();
    PrintWriter err = command.getErr();
    String name = command.getCommandSpec().qualifiedName();
    List<String> unmatched =
        wrong instanceof CommandLine.UnmatchedArgumentException unknown
            ? unknown.getUnmatched()
            : List.of();
    if (unmatched.isEmpty()) {
      err.println("cascade: " + Typing.inOurWords(String.valueOf(wrong.getMessage())));
    } else {
      err.println("cascade: " + Typing.unknown(command, unmatched.get(0), List.of(typed)));
    }
    err.println("  Maybe see: ./" + name + " --help");
    err.flush();
    return ExitCode.USAGE.code;
  }

  /** No command was given. */
  @Override
  public Integer call() {
    spec.commandLine().usage(PrintableWriter.unfiltered(spec.commandLine().getErr()));
    return ExitCode.USAGE.code;
  }

  /** Prints an exception as one readable block, with a stack trace only under {@code -v}. */
  private static int explain(Exception thrown, CommandLine command, ParseResult parsed) {
    PrintWriter err = command.getErr();
    boolean verbose =
        parsed.asCommandLineList().stream()
            .anyMatch(one -> one.getParseResult().hasMatchedOption("-v"));
    ExitCode code = ExitCode.INTERNAL;
    OutOfMemoryError full = fullMemoryIn(thrown);
    if (full != null) {
      return explain(full, err);
    }
    if (thrown instanceof ScenarioException invalid) {
      invalid.problems().forEach(problem -> tell(problem.toString(), err));
      code = ExitCode.USAGE;
    } else if (thrown instanceof OtherHistoryException) {
      err.println("cascade: " + thrown.getMessage());
      code = ExitCode.DEVIATED;
    } else if (thrown instanceof InvalidPathException unspelt) {
      String reason =
          unspelt.getReason().contains("unmappable")
              ? " in this locale. Maybe export LC_ALL=C.UTF-8?"
              : ": %s.".formatted(unspelt.getReason());
      Wrapping.ofMessage(
              "cascade: The name (%s) is no path%s".formatted(unspelt.getInput(), reason))
          .forEach(err::println);
      code = ExitCode.USAGE;
    } else if (isUsersOwn(thrown)) {
      String message = "cascade: " + thrown.getMessage();
      if (message.contains("./cascade ") && !(thrown instanceof ImportException)) {
        err.println(message); // its command must stay in one piece
      } else {
        tell(message, err);
      }
      code = ExitCode.USAGE;
    } else {
      err.println("cascade: internal error: " + thrown);
      err.println(verbose ? "" : "  Maybe repeat it with -v, and report the output.");
    }
    if (verbose) {
      thrown.printStackTrace(err);
    }
    err.flush();
    return code.code;
  }

  /** Returns the OutOfMemoryError in the cause chain, or null. */
  private static @Nullable OutOfMemoryError fullMemoryIn(@Nullable Throwable thrown) {
    if (thrown == null || thrown instanceof OutOfMemoryError) {
      return (OutOfMemoryError) thrown;
    }
    return fullMemoryIn(thrown.getCause());
  }

  /** Wraps an error for a terminal. In a pipe it stays one line, as editors and scripts read it. */
  private static void tell(String error, PrintWriter err) {
    if (Boolean.getBoolean("cascade.stderr.terminal")) {
      Wrapping.ofMessage(CommandName.ofProcess().in(error)).forEach(err::println);
    } else {
      err.println(error);
    }
  }

  private static boolean isUsersOwn(Exception thrown) {
    return List.of(
            UsageException.class,
            ImportException.class,
            StudyException.class,
            UnsupportedScenarioException.class,
            RunFolderException.class,
            WriteException.class,
            dev.cascade.property.ExpressionException.class)
        .contains(thrown.getClass());
  }

  /** Prints {@code --version}. */
  static final class VersionProvider implements IVersionProvider {
    @Override
    public String[] getVersion() {
      return new String[] {"cascade " + Version.of()};
    }
  }
}
