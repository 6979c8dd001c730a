package dev.cascade.models;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;
import static org.junit.jupiter.api.Assertions.assertAll;

import dev.cascade.engine.WorkCounts;
import dev.cascade.property.Result;
import dev.cascade.run.Emulation;
import dev.cascade.run.PropertyVerdict;
import dev.cascade.run.RunResult;
import dev.cascade.run.TimelineVerdict;
import dev.cascade.scenario.Overrides;
import dev.cascade.scenario.Scenario;
import dev.cascade.scenario.ScenarioFile;
import dev.cascade.testkit.EmulationAssertions;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * A row of {@code pinned-runs.txt}: a bundled scenario, run to its end, and what that run gives.
 *
 * @param group the test that runs it
 * @param variant {@code base}, a mitigation, or {@code @} and an experiment
 * @param violated the violated properties, and the scored timeline entries that are not in time
 */
public record PinnedRun(
    String group, String name, String variant, long seed, String hash, List<String> violated) {
  /** Shortens four-data-centers, which takes minutes, to seconds; its row is for this size. */
  static final String FEWER_AGENTS = "configuration.agents=40";

  private static final Path TABLE = Path.of("src", "test", "resources", "pinned-runs.txt");
  private static final Map<String, ScenarioFile> FILES = new TreeMap<>();

  static List<PinnedRun> all() {
    try {
      return Stream.of(Files.readString(TABLE).replaceAll("(?m)^#.*\\R", "").split("\\R(?=\\S)"))
          .filter(row -> !row.isBlank())
          .map(row -> parse(List.of(row.strip().split("\\s+"))))
          .toList();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private static PinnedRun parse(List<String> words) {
    return new PinnedRun(
        words.get(0),
        words.get(1),
        words.get(2),
        Long.parseLong(words.get(3)),
        words.get(4),
        words.subList(5, words.size()));
  }

  static List<PinnedRun> in(String group) {
    return all().stream().filter(run -> run.group.equals(group)).toList();
  }

  /** The pinned run of a scenario without mitigations. */
  public static PinnedRun baseOf(String name) {
    return all().stream()
        .filter(run -> run.name.equals(name) && run.variant.equals(Scenario.BASE))
        .findFirst()
        .orElseThrow();
  }

  /** A bundled scenario's file. Reading it checks all its variants, so it is done once. */
  static ScenarioFile file(String name) {
    return FILES.computeIfAbsent(name, unused -> read(name));
  }

  private static ScenarioFile read(String name, String... settings) {
    String[] all = Stream.concat(size(name), Stream.of(settings)).toArray(String[]::new);
    return ShippedScenariosScenarioTest.read(
        ShippedScenariosScenarioTest.FOLDER.resolve(name + ".yaml"), Overrides.set(all));
  }

  private static Stream<String> size(String name) {
    return name.equals("four-data-centers") ? Stream.of(FEWER_AGENTS) : Stream.empty();
  }

  /** The variant with its seed, changed as by {@code --set}. */
  public Scenario scenario(String... settings) {
    ScenarioFile file = settings.length == 0 ? file(name) : read(name, settings);
    if (variant.startsWith("@")) {
      return file.experiment(variant.substring(1)).scenario().seed(seed);
    }
    return (variant.equals(Scenario.BASE) ? file.scenario() : file.scenario(variant)).seed(seed);
  }

  RunResult run(String... settings) {
    return Emulation.of(scenario(settings)).run();
  }

  /** Checks outcome, history and accounting, and reports each that is wrong. */
  public void check(RunResult result) {
    assertAll(
        toString(),
        () -> checkOutcome(result),
        () -> assertThat(result.recording().traceHash()).as("trace hash").isEqualTo(hash),
        () -> checkAccounting(result.recording()),
        () -> IncidentChains.check(this, result));
  }

  /**
   * Where a file expects a rate, one run passes with or without the outage. So the table says which
   * properties this seed violates.
   */
  void checkOutcome(RunResult result) {
    Stream<String> properties =
        result.findings().properties().stream()
            .filter(property -> property.result().result() == Result.VIOLATED)
            .map(PropertyVerdict::name);
    Stream<String> entries =
        result.findings().timeline().stream()
            .filter(entry -> entry.isScored() && entry.finding().result() != Result.HOLDS)
            .map(TimelineVerdict::name);
    assertThat(Stream.concat(properties, entries))
        .as("violated in %s, whose verdict is %s", this, result.verdict().word())
        .containsExactlyInAnyOrderElementsOf(violated);
    EmulationAssertions.assertThat(result).passes();
  }

  /**
   * Checks that the work ledger matches the messages handled and the CPU time the cores report.
   * Cores round a job's end up to a whole nanosecond, so each message may use one extra.
   */
  static void checkAccounting(RunResult.Recording recording) {
    WorkCounts work = recording.work();
    long handled = recording.messages().handled();
    assertThat(recording.series().misdeclared(recording.metrics())).isEmpty();
    assertThat(work.total().messages()).isEqualTo(handled);
    assertThat(work.total().cpuNanos()).isCloseTo(work.cpuNanosUsed(), within(handled));
    if (work.cpuNanosUsed() > 0) { // a server may hold its threads only
      assertThat(work.total().cpuNanos()).isGreaterThan(1_000 * handled); // else a weak check
    }
    assertThat(work.unfinished().messages()).isNotNegative();
    assertThat(work.unfinished().cpuNanos()).isNotNegative();
    assertThat(work.unfinished().requests()).isNotNegative();
    assertThat(work.of(WorkCounts.End.ANSWERED).requests()).isPositive();
  }

  /** The command that repeats the run. */
  @Override
  public String toString() {
    String option =
        variant.startsWith("@")
            ? " --experiment " + variant.substring(1)
            : variant.equals(Scenario.BASE) ? "" : " --mitigation " + variant;
    String sized = size(name).map(setting -> " --set " + setting).findAny().orElse("");
    return "./cascade run %s%s%s --seed %d".formatted(name, sized, option, seed);
  }
}
