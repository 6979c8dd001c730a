package dev.cascade.cli;

import static dev.cascade.cli.LimitedJvm.UNLIMITED;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.tngtech.archunit.core.domain.JavaAccess;
import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.domain.JavaCodeUnit;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import com.tngtech.archunit.core.importer.ImportOption;
import dev.cascade.cli.process.ExitCode;
import dev.cascade.cluster.ClusterKey;
import dev.cascade.run.WholeFiles;
import dev.cascade.run.result.RunJson;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import picocli.CommandLine.Command;

/** Each command that writes files, on a disk that fails (issue 46). One JVM runs them all. */
@Execution(ExecutionMode.SAME_THREAD)
class FailingDiskIT {
  /** Room for the saved runs of a batch and for small files, but not for a page. */
  private static final long NO_PAGE = 30_000;

  /** Room for the start of a file or of a saved run. */
  private static final long A_LINE = 100;

  private static final String SHOP =
      """
      apiVersion: cascade/v1alpha1
      kind: Scenario
      metadata: {name: shop}
      spec:
        duration: 20s
        topology:
          - {name: web, model: service, config: {threads: 2, queue: {capacity: 5}, endpoints: [{path: /, cpu: 1ms}]}}
        load:
          - {name: users, executor: constant-arrival-rate, target: web, path: /, rate: 2/s, timeout: 1s}
        method:
          - {name: cut, at: 5s, action: crash, target: web}
        properties:
          - {name: works, always: success() > 95%}
        mitigations:
          - {name: more-threads, set: {topology.web.threads: 4}}
      """;

  private static final String EXPERIMENTS =
      SHOP.replaceAll(
          "(?m)^  method:\n.*\n",
          "  experiments: [{name: down, method: [{name: cut, at: 5s, action: crash, target: web}]}]\n");

  private static final String COMPOSE = "services: {web: {image: shop/web, ports: ['80:80']}}";

  /** What --resume finds after the failure. */
  private enum Saved {
    /** The command saves no runs, or not even one fits. */
    NOTHING,
    /** Runs that it uses. */
    RUNS,
    /** Runs that it repeats, as their folders are missing. */
    RUNS_WITHOUT_FOLDERS
  }

  /**
   * A command that fails to write.
   *
   * @param result a part of the result as text, and of its JSON; empty if the files are the result
   * @param file the end of the name of the file that does not fit, as a pattern
   */
  private record Case(String command, long limit, String result, String file, Saved saved) {
    String name() {
      return command.split(" ", 2)[0];
    }

    @Override
    public String toString() {
      return command + ", " + limit + " bytes";
    }
  }

  static Stream<Case> cases() {
    String run = "shop.yaml --no-causes --no-why";
    String page = "report.html";
    return Stream.of(
        new Case("run " + run, A_LINE, "", "scenario.yaml", Saved.NOTHING),
        new Case("run " + run, NO_PAGE, "works", page, Saved.NOTHING),
        new Case("run " + run + " --what-helps", NO_PAGE, "would have helped", page, Saved.RUNS),
        new Case(
            "run " + run + " --seeds 1..2", NO_PAGE, "works", page, Saved.RUNS_WITHOUT_FOLDERS),
        new Case("run experiments.yaml", NO_PAGE, "down", page, Saved.RUNS_WITHOUT_FOLDERS),
        new Case(
            "compare shop.yaml --seed 1",
            NO_PAGE,
            "more-threads",
            page,
            Saved.RUNS_WITHOUT_FOLDERS),
        new Case(
            "sweep shop.yaml --set topology.web.threads=1,2 --seeds 1",
            NO_PAGE,
            "threads",
            "sweep.html",
            Saved.RUNS),
        new Case(
            "sweep shop.yaml --set topology.web.threads=1,2 --seeds 1",
            A_LINE,
            "threads",
            "scenario.yaml",
            Saved.NOTHING),
        new Case(
            "sensitivity shop.yaml --seeds 1", A_LINE, "cores", "sensitivity.json", Saved.NOTHING),
        new Case("audit shop.yaml --budget 10", NO_PAGE, "web", "audit.html", Saved.RUNS),
        new Case("explore shop.yaml", NO_PAGE, "--seed", page, Saved.RUNS),
        new Case("explore shop.yaml", A_LINE, "--seed", "scenario.yaml", Saved.NOTHING),
        new Case("rescue kept --seeds 1", A_LINE, "more-threads", "rescue\\S+", Saved.NOTHING),
        new Case(
            "shrink kept small.yaml --shrink-runs 3",
            A_LINE,
            "violat",
            "small.yaml",
            Saved.NOTHING),
        new Case(
            "shrink kept none/small.yaml --shrink-runs 3",
            UNLIMITED,
            "violat",
            "small.yaml",
            Saved.RUNS),
        new Case("report kept --messages --grafana old.json", NO_PAGE, "", page, Saved.NOTHING),
        new Case("export kept --dated", A_LINE, "", "metrics.csv", Saved.NOTHING),
        new Case("init old --force", A_LINE, "", "old.yaml", Saved.NOTHING),
        new Case("init project --junit", A_LINE, "", "project.yaml", Saved.NOTHING),
        new Case("import /dev/zero --out piped", A_LINE, "", "cascade-import\\S+", Saved.NOTHING),
        new Case("import compose.yaml --out old --force", 1000, "", "scenario.yaml", Saved.NOTHING),
        new Case(
            "replay-worker kept --from=0 --to=9000000000 --log=old.log",
            A_LINE,
            "",
            "old.log",
            Saved.NOTHING));
  }

  @TempDir private static Path folder;
  private static LimitedJvm jvm;

  @BeforeAll
  static void start() throws Exception {
    assumeTrue(LimitedJvm.isAvailable(), "prlimit is missing");
    Files.writeString(folder.resolve("shop.yaml"), SHOP);
    Files.writeString(folder.resolve("experiments.yaml"), EXPERIMENTS);
    Files.writeString(folder.resolve("compose.yaml"), COMPOSE);
    Files.createDirectory(folder.resolve("old"));
    for (String file : List.of("old.yaml", "old.json", "old.log", "old/scenario.yaml")) {
      Files.writeString(folder.resolve(file), "the one before");
    }
    jvm = new LimitedJvm(folder);
    jvm.call(UNLIMITED, "run shop.yaml --no-causes --no-why");
    Files.createSymbolicLink(
        folder.resolve("kept"), folder.resolve("runs/shop/latest").toRealPath());
  }

  /** A case that fails must not fail the later ones. */
  @AfterEach
  void removeLogs() throws IOException {
    for (String log : logs()) {
      Files.delete(folder.resolve(log));
    }
  }

  @AfterAll
  static void stop() {
    if (jvm != null) {
      jvm.close();
    }
  }

  /** Every file, link and folder with a digest of its content. */
  private static Map<String, String> tree() throws IOException {
    Map<String, String> tree = new TreeMap<>();
    try (Stream<Path> all = Files.walk(folder)) {
      for (Path path : all.toList()) {
        tree.put(
            folder.relativize(path).toString(),
            Files.isSymbolicLink(path)
                ? "link to " + Files.readSymbolicLink(path)
                : Files.isDirectory(path)
                    ? "folder"
                    : "hash " + Arrays.hashCode(Files.readAllBytes(path)));
      }
    }
    return tree;
  }

  private static List<String> changes(Map<String, String> before, Map<String, String> after) {
    return Stream.concat(before.keySet().stream(), after.keySet().stream())
        .distinct()
        .filter(name -> !Objects.equals(before.get(name), after.get(name)))
        .map(name -> "%s: %s, then %s".formatted(name, before.get(name), after.get(name)))
        .toList();
  }

  private static List<String> logs() throws IOException {
    return tree().keySet().stream().filter(name -> name.contains("/unfinished-")).toList();
  }

  @ParameterizedTest
  @MethodSource("cases")
  void printsItsResultNamesTheFileAndChangesNothing(Case one) throws Exception {
    Map<String, String> before = tree();

    for (String format : List.of("text", "json")) {
      Cli.Said said = jvm.call(one.limit(), one.command() + " -o " + format);

      assertThat(said.err())
          .containsPattern(
              "cascade: The file \\(\\S*%s\\) cannot be written: %s. Maybe .+\\?"
                  .formatted(
                      one.file(), one.limit() == UNLIMITED ? "no such file" : "File too large"));
      assertThat(said.code()).isEqualTo(one.name().equals("rescue") ? 0 : ExitCode.USAGE.code);
      assertThat(said.out()).contains(one.result()).doesNotContain("  report  ", "results  null");
      if (format.equals("json") && !one.result().isEmpty()) {
        assertThat(RunJson.MAPPER.readTree(said.out())).isNotEmpty();
      }
      assertThat(said.err().contains("Runs whose folders could not be written are lost"))
          .isEqualTo(one.saved() == Saved.RUNS_WITHOUT_FOLDERS);
      assertThat(logs()).hasSize(one.saved() == Saved.NOTHING ? 0 : 1);
    }

    Map<String, String> after = tree();
    after.keySet().removeAll(logs());
    // A sweep saves its scenario and its lines as it goes.
    after
        .keySet()
        .removeIf(
            name ->
                !before.containsKey(name)
                    && one.limit() == NO_PAGE
                    && name.matches(".*-sweep[.\\d]*(/scenario.yaml|/sweep.csv)?"));
    assertThat(changes(before, after)).as("changed by %s", one).isEmpty();
    if (one.saved() != Saved.NOTHING) {
      resumes(one);
    }
  }

  private static void resumes(Case one) throws Exception {
    Cli.Said said = jvm.call(UNLIMITED, one.command().replace("none/", "old/") + " --resume");

    assertThat(said.err())
        .contains(one.saved() == Saved.RUNS ? "from the earlier attempt" : "folders are missing")
        .doesNotContain("cannot be written");
    assertThat(said.out()).contains(one.result());
    assertThat(logs()).isEmpty();
  }

  @Test
  void tornLastLinesOfASweepAreLeftOutAndItResumes() throws Exception {
    String longLevels =
        IntStream.range(0, 8).mapToObj(i -> "t".repeat(500) + i).collect(Collectors.joining(","));
    String sweep = "sweep shop.yaml --seeds 1 --out torn --set metadata.title=" + longLevels;

    Cli.Said failed = jvm.call(3000, sweep);

    assertThat(failed.err()).contains("Finished runs are saved in part (File too large)");
    String csv = tree().keySet().stream().filter(name -> name.matches("torn.*csv")).findAny().get();
    assertThat(Files.readString(folder.resolve(csv))).hasSizeBetween(2000, 3000).endsWith("\n");

    Cli.Said resumed = jvm.call(UNLIMITED, sweep + " --resume");

    assertThat(resumed.err()).contains("from the earlier attempt");
    assertThat(resumed.out()).startsWith(failed.out());
    assertThat(logs()).isEmpty();
  }

  @Test
  void halfAKeyIsRemoved() throws Exception {
    Cli.Said said = jvm.call(A_LINE, "node --make-keys keys");

    assertThat(said.code()).isEqualTo(ExitCode.USAGE.code);
    assertThat(said.err()).contains("(keys)", "File too large", "Maybe");
    assertThat(folder.resolve("keys")).isEmptyDirectory();
  }

  /**
   * Follows the calls back from the methods that write to the commands that reach them. The limit
   * would also hit the memory of a story's programs, so its case is in {@link StoryCommandTest}.
   */
  @Test
  void everyCommandThatWritesHasACase() {
    JavaClasses classes =
        new ClassFileImporter()
            .withImportOption(new ImportOption.DoNotIncludeTests())
            .importPackages("dev.cascade.cli", "dev.cascade.run", "dev.cascade.cluster");
    Deque<JavaCodeUnit> open = new ArrayDeque<>(classes.get(WholeFiles.class).getMethods());
    open.add(classes.get(ClusterKey.class).getMethod("make", Path.class));
    Set<JavaCodeUnit> seen = new HashSet<>(open);
    Set<String> writing = new TreeSet<>();
    while (!open.isEmpty()) {
      JavaCodeUnit method = open.pop();
      method.getOwner().tryGetAnnotationOfType(Command.class).ifPresent(c -> writing.add(c.name()));
      method.getAccessesToSelf().stream()
          .map(JavaAccess::getOrigin)
          .filter(seen::add)
          .forEach(open::add);
    }

    assertThat(writing)
        .hasSameElementsAs(
            Stream.concat(cases().map(Case::name), Stream.of("node", "story")).toList());
  }
}
