package dev.cascade.study.story;

import static org.assertj.core.api.Assertions.assertThat;

import dev.cascade.random.RandomStream;
import java.io.ByteArrayOutputStream;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

class WriteAheadLogTest {
  private static final int PAGE = 8192;
  private static final int XACT = 1;
  private static final int HEAP = 10;
  private static final Instant EPOCH = Instant.parse("2000-01-01T00:00:00Z");

  private final Set<Instant> commits = new LinkedHashSet<>();
  private final WriteAheadLog log = new WriteAheadLog(commits::add);
  private final ByteArrayOutputStream pages = new ByteArrayOutputStream();

  private static ByteBuffer buffer(int bytes) {
    return ByteBuffer.allocate(bytes).order(ByteOrder.LITTLE_ENDIAN);
  }

  private void append(int manager, int operation, long micros, int dataBytes) {
    ByteBuffer one = buffer(24 + (dataBytes < 256 ? 2 : 5) + dataBytes);
    one.putInt(one.capacity()).put(16, (byte) operation).put(17, (byte) manager).position(24);
    (dataBytes < 256
            ? one.put((byte) 255).put((byte) dataBytes)
            : one.put((byte) 254).putInt(dataBytes))
        .putLong(micros);
    for (int i = 0; i < one.capacity(); i++) {
      if (pages.size() % PAGE == 0) {
        beginPage(i == 0 ? 0 : one.capacity() - i);
      }
      pages.write(one.get(i));
    }
    pages.writeBytes(new byte[-pages.size() & 7]);
  }

  private void beginPage(int restBytes) {
    boolean isLong = pages.size() % (4 * PAGE) == 0;
    ByteBuffer header = buffer(isLong ? 40 : 24).putChar('\uD110');
    header.putChar((char) ((isLong ? 2 : 0) | (restBytes > 0 ? 1 : 0)));
    pages.writeBytes(header.putInt(1).putLong(pages.size()).putInt(restBytes).array());
  }

  /** Writes whole pages from one on, and returns the one with which the next write begins. */
  private int flushFrom(int page) {
    String text = pages.toString(StandardCharsets.ISO_8859_1).substring(page * PAGE);
    log.add(text + "\0".repeat(Math.floorMod(-text.length(), PAGE)));
    return pages.size() / PAGE;
  }

  static LongStream seeds() {
    return LongStream.rangeClosed(1, 10);
  }

  @ParameterizedTest
  @MethodSource("seeds")
  void findsEachCommitWhereverAPageCutsIt(long seed) {
    RandomStream random = RandomStream.of(seed);
    List<Instant> written = new ArrayList<>();
    int page = 0;
    for (int micros = 1; micros <= 3000; micros++) {
      int bytes =
          8
              + random.nextInt(
                  random.nextInt(100) == 0 ? 3 * PAGE : random.nextInt(9) == 0 ? 400 : 30);
      switch (random.nextInt(4)) {
        case 0 -> append(HEAP, 0x00, micros, bytes);
        case 1 -> append(XACT, 0x20, micros, bytes); // an abort
        default -> {
          append(XACT, 0x80, micros, bytes); // a commit with further fields
          written.add(EPOCH.plus(micros, ChronoUnit.MICROS));
        }
      }
      page = random.nextInt(50) == 0 ? flushFrom(page) : page;
    }
    var unused = flushFrom(page);

    assertThat(List.copyOf(commits)).isEqualTo(written);
    assertThat(log.isComplete()).isTrue();
  }

  @ParameterizedTest
  @CsvSource({"1, 0x10", "1, 0x30", "1, 0x40", "21, 0x00"})
  void recordThatLastsWithoutACommitEndsTheProof(int manager, int operation) {
    append(manager, operation, 1, 8);
    var unused = flushFrom(0);

    assertThat(log.isComplete()).isFalse();
  }

  @Test
  void bytesThatAreNoPagesEndTheProof() {
    log.add("x".repeat(PAGE));

    assertThat(log.isComplete()).isFalse();
  }
}
