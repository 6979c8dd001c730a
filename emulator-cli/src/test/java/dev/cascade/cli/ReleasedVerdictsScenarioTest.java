package dev.cascade.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.DynamicTest.dynamicTest;

import dev.cascade.cli.process.Models;
import dev.cascade.property.PropertySpec;
import dev.cascade.run.Emulation;
import dev.cascade.run.RunResult;
import dev.cascade.run.Verdict;
import dev.cascade.scenario.Overrides;
import dev.cascade.scenario.Scenario;
import dev.cascade.scenario.ScenarioReader;
import dev.cascade.scenario.ScenarioSource;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.io.TempDir;

/**
 * The scenarios of the releases pass as they did, unchanged. No run is done twice: a file is left
 * out if it means the same as one of an earlier release, or as today's with the seed of its pinned
 * run.
 */
class ReleasedVerdictsScenarioTest {
  private static final Path PINNED =
      Path.of("../emulator-models/src/test/resources/pinned-runs.txt");

  private static final Pattern PINNED_BASE = Pattern.compile("\\w+ +(\\S+) +base +(\\d+) ");

  /** The scenarios that take minutes. */
  private static final List<String> LONG =
      List.of(
          "four-data-centers",
          "gossip-poisoning",
          "healthcheck-storm",
          "journald-restart",
          "torn-classifier",
          "version-rollback");

  /** The files of 0.1 that need a step of docs/upgrading.md; each has a test of its own. */
  private static final List<String> CORRECTED = List.of("blind", "journald-restart");

  @TempDir private static Path folder;

  @BeforeAll
  static void unpack() {
    Released.ALL.forEach(release -> Released.unpack(release, "scenarios", folder));
  }

  @Tag("incident")
  @TestFactory
  List<DynamicTest> scenariosPass() throws IOException {
    return passes(name -> !LONG.contains(name));
  }

  @Tag("long")
  @TestFactory
  List<DynamicTest> wholeIncidentsPass() throws IOException {
    return passes(LONG::contains);
  }

  /** Its logs get 45 minutes old only with some seeds, as in 0.1, where it passed with 1 and 3. */
  @Tag("long")
  @Test
  void blindPassesAfterItsUpgradeStep() {
    List<String> settings = new ArrayList<>(List.of("duration=2h", "seed=3"));
    for (String consumer : List.of("indexer", "metrics", "archive", "alerting")) {
      settings.add("topology.%s.library=kcl-1".formatted(consumer));
      settings.add("topology.%s.initialPosition=trim-horizon".formatted(consumer));
    }

    assertPasses(ofFirstRelease("blind", settings.toArray(String[]::new)));
  }

  @Tag("long")
  @Test
  void journaldRestartPassesAfterItsUpgradeStep() {
    assertPasses(
        ofFirstRelease(
            "journald-restart",
            "topology.core.journald.streams=lost-on-restart",
            "topology.core.docker.restart=on-failure",
            "topology.core.cluster.takesOverKey=false",
            "topology.core.cluster.etcd.checkQuorum=true",
            "topology.core.cluster.etcd.catchUpEntries=0",
            "topology.core.units.app.bindsToDocker=true"));
  }

  private static Scenario ofFirstRelease(String name, String... settings) {
    return read(folder.resolve(Released.FIRST + "/scenarios/" + name + ".yaml"), settings);
  }

  private static List<DynamicTest> passes(Predicate<String> isMeant) throws IOException {
    List<List<Object>> covered = new ArrayList<>();
    for (String row : Files.readAllLines(PINNED)) {
      Matcher pinned = PINNED_BASE.matcher(row);
      if (pinned.lookingAt() && isMeant.test(pinned.group(1))) {
        Path today = Path.of("../config/scenarios", pinned.group(1) + ".yaml");
        covered.add(meaning(read(today).seed(Long.parseLong(pinned.group(2)))));
      }
    }
    assertThat(covered).as("base rows of %s", PINNED).isNotEmpty();
    List<DynamicTest> tests = new ArrayList<>();
    for (String release : Released.ALL) {
      try (Stream<Path> files = Files.list(folder.resolve(release).resolve("scenarios"))) {
        for (Path file : files.sorted().toList()) {
          String name = file.getFileName().toString().replace(".yaml", "");
          boolean isCorrected = release.equals(Released.FIRST) && CORRECTED.contains(name);
          if (isMeant.test(name) && !isCorrected) {
            Scenario scenario = read(file);
            if (!covered.contains(meaning(scenario))) {
              covered.add(meaning(scenario));
              tests.add(dynamicTest(name + " of " + release, () -> assertPasses(scenario)));
            }
          }
        }
      }
    }
    return tests;
  }

  /** All that a verdict depends on. */
  private static List<Object> meaning(Scenario scenario) {
    return List.of(
        scenario.hash(),
        scenario.properties().stream().map(PropertySpec::name).toList(),
        scenario.expected().written(),
        scenario.timeline());
  }

  private static void assertPasses(Scenario scenario) {
    RunResult result = run(scenario);

    assertThat(result.verdict())
        .as(
            "%s",
            result.findings().properties().stream().map(p -> p.name() + " " + p.word()).toList())
        .isEqualTo(Verdict.PASS);
  }

  private static RunResult run(Scenario scenario) {
    try (Emulation emulation = Emulation.of(scenario)) {
      return emulation.run();
    }
  }

  private static Scenario read(Path file, String... settings) {
    return new ScenarioReader(Models.catalog())
        .readToRun(ScenarioSource.file(file), Overrides.set(settings))
        .scenario();
  }
}
