package dev.cascade.jvm.story.store;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.OptionalLong;
import java.util.TreeMap;
import java.util.zip.GZIPInputStream;
import org.jspecify.annotations.Nullable;

/** The messages of one partition, in Kafka's format 2 (DefaultRecordBatch.java). */
final class RecordBatches {
  // The places of a batch's fields
  private static final int LENGTH = 8;
  private static final int LENGTH_END = 12;
  private static final int ATTRIBUTES = 21;
  private static final int LAST_OFFSET_DELTA = 23;
  private static final int PRODUCER = 43;
  private static final int COUNT = 57;
  private static final int RECORDS = 61;

  // Its attributes
  private static final int COMPRESSION = 7;
  private static final int GZIP = 1;
  private static final int TRANSACTIONAL = 0x10;
  private static final int CONTROL = 0x20;

  private final String topic;
  private final Tables tables;

  /** The producers of aborted transactions whose end has not come, by their first offsets. */
  private final TreeMap<Long, Long> aborted = new TreeMap<>();

  RecordBatches(String topic, Tables tables) {
    this.topic = topic;
    this.tables = tables;
  }

  void aborted(long producer, long firstOffset) {
    aborted.put(firstOffset, producer);
  }

  /** Returns the offset after the last whole batch, if there is one. */
  OptionalLong read(ByteBuffer batches) throws IOException {
    OptionalLong next = OptionalLong.empty();
    while (batches.remaining() >= RECORDS) {
      int size = LENGTH_END + batches.getInt(batches.position() + LENGTH);
      if (size > batches.remaining()) {
        break;
      }
      ByteBuffer batch = batches.slice(batches.position(), size);
      batches.position(batches.position() + size);
      next = OptionalLong.of(batch.getLong(0) + batch.getInt(LAST_OFFSET_DELTA) + 1);
      add(batch);
    }
    return next;
  }

  private void add(ByteBuffer batch) throws IOException {
    int attributes = batch.getShort(ATTRIBUTES);
    Long producer = batch.getLong(PRODUCER);
    Map<Long, Long> begun = aborted.headMap(batch.getLong(0), true);
    if ((attributes & CONTROL) != 0) {
      begun.values().removeIf(producer::equals);
    } else if ((attributes & TRANSACTIONAL) == 0 || !begun.containsValue(producer)) {
      ByteBuffer records = unpacked(batch.position(RECORDS), attributes & COMPRESSION);
      for (int left = batch.getInt(COUNT); left > 0; left--) {
        tables.add("message", topic, fieldsOf(records));
      }
    }
  }

  private ByteBuffer unpacked(ByteBuffer records, int compression) throws IOException {
    if (compression == 0) {
      return records;
    } else if (compression != GZIP) {
      throw new IOException("%s has another compression than gzip".formatted(topic));
    }
    byte[] packed = new byte[records.remaining()];
    records.get(packed);
    try (InputStream plain = new GZIPInputStream(new ByteArrayInputStream(packed))) {
      return ByteBuffer.wrap(plain.readAllBytes());
    }
  }

  private static Map<String, @Nullable String> fieldsOf(ByteBuffer records) {
    var _ = numberIn(records); // its length
    records.get(); // its attributes
    var _ = numberIn(records); // its time
    var _ = numberIn(records); // its offset
    Map<String, @Nullable String> fields = new LinkedHashMap<>();
    fields.put("key", textIn(records));
    fields.put("value", textIn(records));
    for (long left = numberIn(records); left > 0; left--) {
      fields.put("header " + textIn(records), textIn(records));
    }
    return fields;
  }

  private static @Nullable String textIn(ByteBuffer records) {
    long length = numberIn(records);
    return length < 0 ? null : Wire.text(records, (int) length);
  }

  /** A varint in zigzag. */
  private static long numberIn(ByteBuffer records) {
    long bits = 0;
    for (int shift = 0, next = -1; next < 0; shift += 7) {
      next = records.get();
      bits |= (next & 0x7fL) << shift;
    }
    return (bits >>> 1) ^ -(bits & 1);
  }
}
