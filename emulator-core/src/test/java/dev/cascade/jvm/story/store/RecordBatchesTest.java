package dev.cascade.jvm.story.store;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import java.util.stream.IntStream;
import java.util.zip.GZIPOutputStream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Generated logs of a partition, in which the transactions of three producers interleave. */
class RecordBatchesTest {
  private static final int GZIP = 1;
  private static final int TRANSACTIONAL = 0x10;
  private static final int CONTROL = 0x20;

  private record Open(long firstOffset, List<String> values) {}

  private final ByteBuffer log = ByteBuffer.allocate(1 << 18);
  private long offset;

  static IntStream seeds() {
    return IntStream.range(0, 50);
  }

  @ParameterizedTest
  @MethodSource("seeds")
  void onlyCommittedMessagesCountWhereverAFetchEnds(int seed) throws IOException {
    Random random = new Random(seed);
    Tables tables = new Tables("kafka");
    RecordBatches batches = new RecordBatches("orders", tables);
    List<String> committed = new ArrayList<>();
    Map<Integer, Open> open = new TreeMap<>();
    List<Integer> ends = new ArrayList<>(List.of(0));
    while (offset < 60 || !open.isEmpty()) {
      int producer = random.nextInt(4) - 1;
      if (open.containsKey(producer) && random.nextBoolean()) {
        Open ended = open.remove(producer);
        if (random.nextBoolean()) {
          committed.addAll(ended.values());
        } else {
          batches.aborted(producer, ended.firstOffset());
        }
        append(producer, TRANSACTIONAL | CONTROL, List.of("marker"));
      } else if (offset < 60) {
        List<String> values =
            IntStream.rangeClosed(0, random.nextInt(3))
                .mapToObj(i -> (offset + i) + "é".repeat(random.nextInt(200)))
                .toList();
        (producer < 0
                ? committed
                : open.computeIfAbsent(producer, _ -> new Open(offset, new ArrayList<>())).values())
            .addAll(values);
        append(producer, (producer < 0 ? 0 : TRANSACTIONAL) | random.nextInt(2), values);
      }
      ends.add(log.position());
    }
    int cut = random.nextInt(log.position());
    int whole = ends.stream().filter(end -> end <= cut).toList().getLast();

    var _ = batches.read(log.slice(0, cut));
    assertThat(batches.read(log.slice(whole, log.position() - whole))).hasValue(offset);
    assertThat(tables.all().values().stream().flatMap(List::stream).map(row -> row.get(1)))
        .containsExactlyInAnyOrderElementsOf(committed);
  }

  private void append(long producer, int attributes, List<String> values) throws IOException {
    ByteArrayOutputStream records = new ByteArrayOutputStream();
    try (OutputStream out = (attributes & GZIP) == 0 ? records : new GZIPOutputStream(records)) {
      for (String value : values) {
        ByteArrayOutputStream body = new ByteArrayOutputStream();
        body.write(new byte[] {0, 0, 0, 1}); // attributes, time, offset, and a null for the key
        writeSized(value.getBytes(UTF_8), body);
        body.write(0); // no headers
        writeSized(body.toByteArray(), out);
      }
    }
    log.putLong(offset).putInt(49 + records.size()).putInt(0).put((byte) 2).putInt(0);
    log.putShort((short) attributes).putInt(values.size() - 1).putLong(0).putLong(0);
    log.putLong(producer).putShort((short) 0).putInt(0).putInt(values.size());
    log.put(records.toByteArray());
    offset += values.size();
  }

  private static void writeSized(byte[] bytes, OutputStream out) throws IOException {
    int rest = bytes.length << 1;
    for (; rest > 0x7f; rest >>= 7) {
      out.write((rest & 0x7f) | 0x80);
    }
    out.write(rest);
    out.write(bytes);
  }
}
