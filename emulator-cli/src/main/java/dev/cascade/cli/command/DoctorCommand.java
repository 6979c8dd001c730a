package dev.cascade.cli.command;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.sun.management.OperatingSystemMXBean;
import dev.cascade.cli.option.OutputOptions;
import dev.cascade.cli.option.RunsOption;
import dev.cascade.cli.process.ExitCode;
import dev.cascade.cli.process.Home;
import dev.cascade.cli.process.Models;
import dev.cascade.cli.text.Figures;
import dev.cascade.cli.text.Screen;
import dev.cascade.jvm.Platform;
import dev.cascade.linux.LinuxPlatform;
import dev.cascade.models.jvm.JvmModel;
import dev.cascade.models.postgres.PostgresModel;
import dev.cascade.run.result.RunJson;
import dev.cascade.text.Wrapping;
import java.io.IOException;
import java.io.PrintWriter;
import java.lang.management.GarbageCollectorMXBean;
import java.lang.management.ManagementFactory;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** Checks the environment that Cascade runs in. */
@Command(
    name = "doctor",
    description = "Checks Java, memory, cores, folders and terminal, and gives advice.",
    mixinStandardHelpOptions = true,
    sortOptions = false,
    footer = {"", "Exit codes: 0 usable, perhaps with warnings (!); 1 something is broken (✗)."})
public final class DoctorCommand implements Callable<Integer> {
  private static final long MEBI = 1L << 20;

  /** Heap size that fits the bundled scenarios with room to spare. */
  private static final long HEAP_ENOUGH = 512 * MEBI;

  /** A run folder of a large incident takes some 50 MB, a comparison of many runs a hundred. */
  private static final long DISK_ENOUGH = 1024 * MEBI;

  /** Status of a check. */
  enum State {
    WELL,
    COULD_BE_BETTER,
    BROKEN
  }

  /**
   * Result of one check.
   *
   * @param advice suggested fix; empty if the check passed
   */
  record Check(String what, State state, String found, String advice) {
    static Check of(boolean well, String what, String found, String advice) {
      return new Check(what, well ? State.WELL : State.COULD_BE_BETTER, found, well ? "" : advice);
    }
  }

  @Mixin RunsOption runs = new RunsOption();
  @Mixin OutputOptions output = new OutputOptions();

  @Override
  public Integer call() {
    List<Check> checks =
        List.of(
            java(),
            memory(),
            cores(),
            collector(),
            start(),
            folder(),
            terminal(),
            scenarios(),
            programs(),
            postgres());
    if (output.isText()) {
      print(checks);
    } else {
      ArrayNode json = RunJson.MAPPER.createArrayNode();
      for (Check check : checks) {
        json.addObject()
            .put("what", check.what())
            .put("state", check.state().name().toLowerCase(Locale.ROOT).replace('_', '-'))
            .put("found", check.found())
            .put("advice", check.advice());
      }
      output.print(json);
    }
    boolean broken = checks.stream().anyMatch(check -> check.state() == State.BROKEN);
    return (broken ? ExitCode.DEVIATED : ExitCode.AS_EXPECTED).code;
  }

  private void print(List<Check> checks) {
    PrintWriter out = output.screen().out();
    for (Check check : checks) {
      String mark =
          switch (check.state()) {
            case WELL -> "✓";
            case COULD_BE_BETTER -> "!";
            case BROKEN -> "✗";
          };
      out.println("  %s %-10s %s".formatted(mark, check.what(), check.found()));
      if (!check.advice().isEmpty()) {
        Wrapping.of("      " + check.advice(), 6).forEach(out::println);
      }
    }
    out.flush();
  }

  private static Check java() {
    String found =
        "%s (%s, %s) in %s"
            .formatted(
                Runtime.version(),
                System.getProperty("java.vendor"),
                System.getProperty("os.arch"),
                System.getProperty("java.home"));
    return new Check("java", State.WELL, found, "");
  }

  private static Check memory() {
    long heap = Runtime.getRuntime().maxMemory();
    long machine =
        ManagementFactory.getOperatingSystemMXBean() instanceof OperatingSystemMXBean system
            ? system.getTotalMemorySize()
            : heap;
    return Check.of(
        heap >= HEAP_ENOUGH,
        "memory",
        "heap up to %d MiB of the machine's %d MiB".formatted(heap / MEBI, machine / MEBI),
        "Large scenarios will not fit. Maybe CASCADE_JAVA_OPTS=-Xmx1g");
  }

  private static Check cores() {
    int cores = Runtime.getRuntime().availableProcessors();
    return Check.of(
        cores > 1,
        "cores",
        Integer.toString(cores),
        "Batches run on one core, and --shards gains nothing.");
  }

  private static Check collector() {
    List<String> names =
        ManagementFactory.getGarbageCollectorMXBeans().stream()
            .map(GarbageCollectorMXBean::getName)
            .toList();
    return Check.of(
        names.stream().anyMatch(name -> name.startsWith("PS ")),
        "collector",
        String.join(", ", names),
        "Runs are faster with -XX:+UseParallelGC, which the launcher picks by itself.");
  }

  private static Check start() {
    String archive =
        ManagementFactory.getRuntimeMXBean().getInputArguments().stream()
            .filter(argument -> argument.matches("-XX:(SharedArchiveFile|AOTCache)=.*"))
            .map(argument -> argument.substring(argument.indexOf('=') + 1))
            .findFirst()
            .orElse("");
    return Check.of(
        Files.isReadable(Path.of(archive)) && !archive.isEmpty(),
        "start",
        archive.isEmpty() ? "without a class data sharing archive" : "with " + archive,
        "Cascade starts faster if it may write to its folder or to ~/.cache.");
  }

  private Check folder() {
    Path folder = runs.path().toAbsolutePath().normalize();
    Path there = folder;
    while (!Files.exists(there) && there.getParent() != null) {
      there = there.getParent();
    }
    try {
      Path probe = Files.createTempFile(there, ".cascade", ".probe");
      Files.delete(probe);
      long free = there.toFile().getUsableSpace(); // Java finds no FileStore under chroot
      return Check.of(
          free >= DISK_ENOUGH,
          "runs",
          "%s, %d MiB free".formatted(folder, free / MEBI),
          "Many runs may not fit. Maybe --out elsewhere?");
    } catch (IOException refused) {
      return new Check(
          "runs",
          State.BROKEN,
          "%s cannot be written: %s".formatted(folder, refused.getClass().getSimpleName()),
          "Runs cannot be saved. Maybe --out with a folder of yours?");
    }
  }

  private Check terminal() {
    Screen screen = output.screen();
    String where =
        screen.errIsTerminal() ? "%d columns".formatted(screen.errColumns()) : "none on stderr";
    boolean unicode =
        Stream.of("LC_ALL", "LC_CTYPE", "LANG")
            .map(System::getenv)
            .filter(value -> value != null && !value.isEmpty())
            .findFirst()
            .map(value -> value.toUpperCase(Locale.ROOT).replace("-", "").contains("UTF8"))
            .orElse(!screen.outIsTerminal());
    return Check.of(
        unicode,
        "terminal",
        where + (output.paint().colours() ? ", with colours" : ", without colours"),
        "Marks such as ✓ may be unreadable. Maybe export LC_ALL=C.UTF-8");
  }

  private static Check scenarios() {
    List<String> found = new ArrayList<>();
    found.add(Figures.count(Home.scenarioNames().size(), "scenario"));
    found.add(Figures.count(Models.catalog().names().size(), "model"));
    return Check.of(
        !Home.scenarioNames().isEmpty(),
        "scenarios",
        String.join(", ", found),
        "No bundled scenarios were found. Maybe start it as ./cascade or bin/cascade.");
  }

  /** Models run everywhere, so a platform without JVM programs is not broken. */
  private static Check programs() {
    Platform platform = Platform.current();
    String where = "Java %d on %s".formatted(platform.release(), platform.system());
    if (platform.isTested()) {
      return new Check("programs", State.WELL, where + " is supported", "");
    }
    try {
      new JvmModel().prepare();
      return new Check(
          "programs",
          State.COULD_BE_BETTER,
          where + " is untested",
          "The self-test passes. If a JVM program fails here, try it on Linux.");
    } catch (IllegalStateException unfit) {
      return new Check(
          "programs",
          State.COULD_BE_BETTER,
          where + " runs only models",
          String.valueOf(unfit.getMessage()).replace('\n', ' '));
    }
  }

  /** Only scenarios with the real PostgreSQL need it, and Linux programs. */
  private static Check postgres() {
    Optional<String> refusal = LinuxPlatform.refusal();
    if (refusal.isPresent()) {
      return Check.of(false, "postgres", "no Linux program can run", refusal.get());
    }
    try {
      return Check.of(
          true, "postgres", "Linux programs run; installed in " + PostgresModel.installation(), "");
    } catch (IllegalArgumentException missing) {
      return Check.of(
          false,
          "postgres",
          "Linux programs run, but PostgreSQL is missing",
          String.valueOf(missing.getMessage()));
    }
  }
}
