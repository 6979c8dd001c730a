package dev.cascade.models.broker;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Arrays;
import java.util.Collections;
import java.util.Map;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;

/** The answers and the processing of the records in one run of a {@link KafkaCase}. */
public final class RecordHistory {
  private final Map<Integer, Boolean> confirmed = new TreeMap<>();
  private final Map<Integer, TreeSet<Long>> offsets = new TreeMap<>();
  private final double[] answerWaits = new double[KafkaCase.PARTITIONS];
  private final double[] processingWaits = new double[KafkaCase.PARTITIONS];
  private int repeats;

  public void answered(double second, int id, boolean isConfirmed) {
    confirmed.put(id, isConfirmed);
    noteWait(answerWaits, second, id);
  }

  public void processed(double second, int id, long offset) {
    if (!offsets.containsKey(id)) {
      noteWait(processingWaits, second, id);
    }
    if (!offsets.computeIfAbsent(id, first -> new TreeSet<>()).add(offset)) {
      repeats++;
    }
  }

  private static void noteWait(double[] longest, double second, int id) {
    int partition = id % KafkaCase.PARTITIONS;
    longest[partition] =
        Math.max(longest[partition], second - KafkaCase.sendTime(id).toMillis() / 1e3);
  }

  /** Returns the figures, in the order of {@link KafkaOutcome.Figure}. */
  public KafkaOutcome outcome(double rebalances) {
    assertThat(confirmed).as("answered records").hasSize(KafkaCase.RECORDS);
    double failed = Collections.frequency(confirmed.values(), false);
    double lost =
        (double)
            confirmed.entrySet().stream()
                .filter(one -> one.getValue() && !offsets.containsKey(one.getKey()))
                .count();
    double copies = offsets.values().stream().mapToInt(all -> all.size() - 1).sum();
    double[] counts = {failed, lost, copies, repeats, rebalances};
    return new KafkaOutcome(
        Stream.of(counts, answerWaits, processingWaits)
            .flatMapToDouble(Arrays::stream)
            .boxed()
            .toList());
  }
}
