package dev.cascade.models.broker;

import static org.assertj.core.api.Assertions.assertThat;

import dev.cascade.node.Size;
import dev.cascade.scenario.Settings;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Retention and reads of a partition's log. */
class PartitionLogTest {
  private static PartitionLog log(Duration retention, long bytes) {
    return PartitionLog.empty(Topic.of("t", 1).retention(retention, new Size(bytes)));
  }

  private static Wire.Records read(PartitionLog log, long offset, long bytes) {
    return Objects.requireNonNull(
        log.read(new Wire.Position(0, offset), AutoOffsetReset.EARLIEST, bytes));
  }

  @Test
  void recordsAreReadInTheirOrderFromAnyPlace() {
    PartitionLog log = log(Duration.ofDays(1), 1_000_000);
    for (int i = 0; i < 500; i++) {
      log = log.append(i);
    }

    assertThat(read(log, 490, 1_000_000).appendedNanos().toArray())
        .containsExactly(490L, 491L, 492L, 493L, 494L, 495L, 496L, 497L, 498L, 499L);
    assertThat(read(log, 3, 2_500).appendedNanos().toArray()).containsExactly(3L, 4L);
    assertThat(read(log, 3, 1).appendedNanos().toArray()).containsExactly(3L); // one at least
    assertThat(log.read(new Wire.Position(0, 500), AutoOffsetReset.EARLIEST, 1_000)).isNull();
  }

  /** 400 of 500 records are deleted. A reader at the 4th resumes at the oldest or at the end. */
  @ParameterizedTest
  @CsvSource({"EARLIEST, 3, 400, 100", "LATEST, 3, 500, 0", "LATEST, -1, 500, 0"})
  void whoseRecordIsGoneGoesOnWhereItsGroupIsConfiguredTo(
      AutoOffsetReset reset, long position, long first, int records) {
    PartitionLog log = log(Duration.ofDays(1), 100_000).append(1, 500);

    Wire.Records read = log.read(new Wire.Position(0, position), reset, 1_000_000);
    assertThat(read).isNotNull();
    assertThat(read.first()).isEqualTo(first);
    assertThat(read.appendedNanos().count()).isEqualTo(records);
    assertThat(log.read(new Wire.Position(0, 499), reset, 1_000_000)).isNotNull();
  }

  @Test
  void aBatchIsAsGoodAsItsRecordsOneByOne() {
    PartitionLog batch = log(Duration.ofDays(1), 100_000).append(1).append(2, 150).append(3, 30);
    PartitionLog single = log(Duration.ofDays(1), 100_000).append(1);
    for (int i = 0; i < 180; i++) {
      single = single.append(i < 150 ? 2 : 3);
    }

    assertThat(batch.start()).isEqualTo(single.start()).isEqualTo(81);
    assertThat(read(batch, 0, 1_000_000)).isEqualTo(read(single, 0, 1_000_000));
  }

  @Test
  void theOldestGoWhenTheyAreTooManyBytes() {
    PartitionLog log = log(Duration.ofDays(1), 100_000);
    for (int i = 0; i < 1000; i++) {
      log = log.append(i);
    }

    assertThat(log.start()).isEqualTo(900);
    assertThat(log.bytes()).isEqualTo(100_000);
    // A reader that is too late resumes at the oldest retained record.
    assertThat(read(log, 7, 2_000)).isEqualTo(new Wire.Records(0, 900, Stamps.of(900, 901)));
  }

  @Tag("incident")
  @Test
  void theOldestGoWhenThereAreMoreThanAnyPartitionKeeps() {
    PartitionLog log = log(Duration.ofDays(1), Long.MAX_VALUE);
    for (int i = 0; i < PartitionLog.MAX_RECORDS + 3; i++) {
      log = log.append(i);
    }

    assertThat(log.start()).isEqualTo(3);
    assertThat(log.end() - log.start()).isEqualTo(PartitionLog.MAX_RECORDS);
    assertThat(read(log, 0, 1).appendedNanos().toArray()).containsExactly(3L);
  }

  @Test
  void recordsGoWhenTheyAreTooOld() {
    PartitionLog log = log(Duration.ofNanos(10), 1_000_000);
    log = log.append(0).append(5);

    assertThat(log.retain(10).start()).isZero();
    assertThat(log.retain(11).start()).isEqualTo(1);
    assertThat(log.retain(100).start()).isEqualTo(2);
    assertThat(log.start()).as("the log itself, which is a value").isZero();
  }

  /** Only a write changes the disk: appending returns a new log. */
  @Test
  void appendingLeavesTheLogAsItWas() {
    PartitionLog written = log(Duration.ofDays(1), 1_000_000);
    for (int i = 0; i < 64; i++) { // its initial capacity
      written = written.append(i);
    }
    Wire.Records before = read(written, 0, 1_000_000);

    PartitionLog longer = written.append(64).append(65);

    assertThat(longer.end()).isEqualTo(66);
    assertThat(written.end()).isEqualTo(64);
    assertThat(read(written, 0, 1_000_000)).isEqualTo(before);
  }

  @Test
  void momentsAreAValue() {
    long[] nanos = {1, 2};
    Stamps instants = Stamps.of(nanos);
    nanos[0] = 7;
    instants.toArray()[1] = 7;

    assertThat(instants).isEqualTo(Stamps.of(1, 2)).hasSameHashCodeAs(Stamps.of(1, 2));
    assertThat(instants).isNotEqualTo(Stamps.of(1, 3));
  }

  @Test
  void keepsLabelsWhileItGrowsAndWraps() {
    PartitionLog log =
        PartitionLog.empty(
            Settings.of(
                Topic.class,
                "{name: orders, partitions: 1, recordSize: 1B, retentionBytes: 100B}"));
    List<Label> labels = new ArrayList<>();
    for (int i = 0; i < 500; i++) {
      labels.add(i < 10 || i % 3 == 0 ? Label.NONE : new Label("/new", i));
      log = log.append(i, labels.get(i), 1);
      Stamps kept = log.records(log.start(), log.end(), 100);
      assertThat(IntStream.range(0, kept.count()).mapToObj(kept::label))
          .isEqualTo(labels.subList(Math.max(0, i - 99), i + 1));
    }
  }
}
