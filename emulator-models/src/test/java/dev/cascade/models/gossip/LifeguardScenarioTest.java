package dev.cascade.models.gossip;

import static org.assertj.core.api.Assertions.assertThat;

import dev.cascade.models.world.Slow;
import dev.cascade.run.Emulation;
import dev.cascade.run.MetricVocabulary;
import dev.cascade.scenario.ModelCatalog;
import dev.cascade.scenario.Overrides;
import dev.cascade.scenario.ScenarioReader;
import dev.cascade.scenario.ScenarioSource;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.function.ToDoubleFunction;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The Interval experiment of the Lifeguard paper (arXiv 1707.00788v2, section V-D). */
class LifeguardScenarioTest {
  private static final ScenarioSource SCENARIO =
      ScenarioSource.file(Path.of("..", "config", "scenarios", "lifeguard-interval.yaml"));
  private static final ScenarioReader READER =
      new ScenarioReader(
          ModelCatalog.load().withBuiltIns(MetricVocabulary.ENGINE_METRICS, List.of()));
  private static final Path RUNS = Path.of("target", "lifeguard-grid.csv");

  // The paper's table III.
  private static final List<Integer> ANOMALIES = List.of(1, 4, 8, 12, 16, 20, 24, 28, 32);
  private static final List<Integer> STALL_MILLIS = List.of(128, 512, 2048, 8192, 16384, 32768);
  private static final List<Integer> GAP_MILLIS = List.of(1, 4, 16, 64, 256, 1024, 4096, 16384);

  private static final int QUIET_MILLIS = 15_000;
  private static final int SHORTEST_RUN_MILLIS = 120_000;

  /** The paper runs each cell ten times, this test once. */
  private static final double PAPERS_RUNS = 10;

  /** A point of the grid: so many members stall together, again and again. */
  private record Cell(int anomalies, int stallMillis, int gapMillis) {
    /** The paper's runs end with the first stall that ends after two minutes. */
    int endMillis() {
      int end = QUIET_MILLIS + stallMillis;
      while (end < SHORTEST_RUN_MILLIS) {
        end += gapMillis + stallMillis;
      }
      return end;
    }
  }

  private record Count(String detector, Cell cell, double all, double atHealthy, double packets) {
    String csv() {
      return String.format(
          Locale.ROOT,
          "%s,%d,%d,%d,%.0f,%.0f,%.0f",
          detector,
          cell.anomalies(),
          cell.stallMillis(),
          cell.gapMillis(),
          all,
          atHealthy,
          packets);
    }
  }

  private static Count run(String detector, Cell cell) {
    Overrides overrides =
        Overrides.set(
            "configuration.detector=" + detector,
            "configuration.anomalies=" + cell.anomalies(),
            "configuration.anomalyDuration=" + cell.stallMillis() + "ms",
            "configuration.normalInterval=" + cell.gapMillis() + "ms",
            "method.anomalies.during=" + (cell.endMillis() - QUIET_MILLIS) + "ms",
            "duration=" + cell.endMillis() + "ms");
    try (Emulation emulation = Emulation.of(READER.read(SCENARIO, overrides), List.of(), 1)) {
      Map<String, Double> measured = emulation.run().findings().measurements();
      return new Count(
          detector,
          cell,
          Objects.requireNonNull(measured.get("false_positives")),
          Objects.requireNonNull(measured.get("false_positives_at_healthy")),
          Objects.requireNonNull(measured.get("messages_sent")));
    }
  }

  /**
   * A probe waits 8 s at most, so one fails in each stall of 16 s. Its suspicion of 10.5 s runs out
   * in the next stall, before the refutation is read: seven stalls make six false positives.
   */
  @ParameterizedTest
  @ValueSource(strings = {"swim", "lha-probe"})
  void patientProbesDoNotOutlastALongStall(String detector) {
    assertThat(run(detector, new Cell(1, 16384, 64)).all()).isEqualTo(6);
  }

  /**
   * In a gap of 1 ms an agent reads a dozen packets, fewer than arrive, so acks and refutations
   * come ever later. SWIM then fails a probe in each stall of 2 s, lha-probe at most one in 8 s.
   */
  @Slow
  @Test
  void patientProbesHelpAnAgentThatFallsBehindItsSocket() {
    Cell cell = new Cell(16, 2048, 1);

    double withSwim = run("swim", cell).all();

    assertThat(withSwim).isGreaterThan(cell.anomalies());
    assertThat(run("lha-probe", cell).all()).isLessThan(withSwim / 2);
  }

  /**
   * Prints the figures of docs/models/gossip.md, and writes each run to {@link #RUNS}. The paper's
   * sums are from its table IV, and for 16 anomalies from the coordinates of figure 2.
   */
  @Test
  @EnabledIfSystemProperty(named = "cascade.full", matches = "true")
  void detectorsRankOverTheGridAsInThePaper() throws IOException {
    Files.writeString(
        RUNS, "detector,anomalies,stall_ms,gap_ms,false_positives,at_healthy,packets\n");
    List<Count> counts = new ArrayList<>();
    for (String detector : List.of("buddy", "lha-suspicion", "lifeguard")) {
      counts.addAll(runAll(detector, 16));
    }
    for (int anomalies : ANOMALIES) {
      counts.addAll(runAll("swim", anomalies));
      counts.addAll(runAll("lha-probe", anomalies));
    }

    System.out.println("whole grid");
    double swim = show(counts, "swim", 339_002);
    double probe = show(counts, "lha-probe", 229_574);
    System.out.println("16 anomalies");
    List<Count> sixteen = counts.stream().filter(count -> count.cell().anomalies() == 16).toList();
    show(sixteen, "swim", 34_501);
    show(sixteen, "buddy", 34_737);
    double probeOfSixteen = show(sixteen, "lha-probe", 21_922);
    double suspicion = show(sixteen, "lha-suspicion", 1341);
    double lifeguard = show(sixteen, "lifeguard", 573);

    assertThat(probe).isLessThan(swim);
    assertThat(Math.max(suspicion, lifeguard)).isLessThan(probeOfSixteen / 10);
  }

  private static List<Count> runAll(String detector, int anomalies) throws IOException {
    List<Count> counts =
        STALL_MILLIS.stream()
            .flatMap(stall -> GAP_MILLIS.stream().map(gap -> new Cell(anomalies, stall, gap)))
            .map(cell -> run(detector, cell))
            .toList();
    Files.write(RUNS, counts.stream().map(Count::csv).toList(), StandardOpenOption.APPEND);
    return counts;
  }

  /** Prints and returns a detector's false positives. */
  private static double show(List<Count> counts, String detector, int inPaper) {
    double all = sum(counts, detector, Count::all);
    System.out.printf(
        Locale.ROOT,
        "  %-13s %6.0f false positives (paper %5.0f), %5.1f %% of swim's, %4.0f at healthy agents%n",
        detector,
        all,
        inPaper / PAPERS_RUNS,
        100 * all / sum(counts, "swim", Count::all),
        sum(counts, detector, Count::atHealthy));
    return all;
  }

  private static double sum(List<Count> counts, String detector, ToDoubleFunction<Count> figure) {
    return counts.stream()
        .filter(count -> count.detector().equals(detector))
        .mapToDouble(figure)
        .sum();
  }
}
