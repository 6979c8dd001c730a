package dev.cascade.models.broker;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** The figures of a {@link KafkaCase}, and the rules by which two outcomes agree. */
public record KafkaOutcome(List<Double> figures) {
  /** The real Kafka's outcomes, a line for each case and seed. */
  public static final Path RECORDED = Path.of("src/test/resources/jvm-programs/kafka/outcomes.csv");

  /** A longer wait is a stall: a plain rebalance takes a heartbeat of 3 s and a poll of 1 s. */
  private static final double STALL_SECONDS = 4;

  /** Counts, and the longest waits of each partition's records in seconds. */
  enum Figure {
    FAILED,
    LOST,
    WRITTEN_AGAIN,
    PROCESSED_AGAIN,
    REBALANCES,
    ANSWER_0,
    ANSWER_1,
    ANSWER_2,
    PROCESSING_0,
    PROCESSING_1,
    PROCESSING_2;

    boolean agrees(double real, double model, double toleranceSeconds) {
      double gap = Math.abs(real - model);
      double secondsPerRecord = KafkaCase.PARTITIONS * KafkaCase.INTERVAL_MILLIS / 1e3;
      return switch (this) {
        case LOST, REBALANCES -> gap == 0;
        case FAILED, WRITTEN_AGAIN, PROCESSED_AGAIN ->
            (real == 0) == (model == 0) && gap * secondsPerRecord <= toleranceSeconds;
        default -> (real > STALL_SECONDS) == (model > STALL_SECONDS) && gap <= toleranceSeconds;
      };
    }
  }

  public static String header() {
    return Stream.of(Figure.values())
        .map(Figure::name)
        .collect(Collectors.joining(",", "CASE,", ""));
  }

  public String line(KafkaCase scenario) {
    return figures.stream()
        .map(one -> String.format(Locale.ROOT, "%.1f", one))
        .collect(Collectors.joining(",", scenario + ",", ""));
  }

  /** Returns the median of each figure over the lines of a case. */
  public static KafkaOutcome median(KafkaCase scenario, List<String> lines) {
    List<String[]> rows =
        lines.stream()
            .filter(line -> line.startsWith(scenario + ","))
            .map(line -> line.split(","))
            .toList();
    assertThat(rows).as("runs of %s", scenario).hasSize(KafkaCase.SEEDS);
    return new KafkaOutcome(
        IntStream.rangeClosed(1, Figure.values().length)
            .mapToObj(
                column ->
                    rows.stream()
                        .map(row -> Double.valueOf(row[column]))
                        .sorted()
                        .toList()
                        .get(rows.size() / 2))
            .toList());
  }

  /** Describes each figure in which another outcome differs from this one. */
  public List<String> differences(KafkaCase scenario, KafkaOutcome other) {
    List<String> all = new ArrayList<>();
    int column = 0;
    for (Figure figure : Figure.values()) {
      double expected = figures.get(column);
      double actual = other.figures.get(column++);
      if (!figure.agrees(expected, actual, scenario.toleranceSeconds)) {
        all.add("%s: %s is %s, not %s".formatted(scenario, figure, actual, expected));
      }
    }
    return all;
  }
}
