package dev.cascade.models.kinesis;

import dev.cascade.models.records.Records;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * The records of one shard, stored as chunks of equal records at 20 bytes per chunk. Equal records
 * that arrive in the same second share a chunk, unless a reader has already passed it.
 */
final class ShardLog {
  /**
   * Maximum chunks per shard, regardless of retention; the oldest expire early. This caps a shard
   * at 80 MB of emulator memory.
   */
  static final int MAX_CHUNKS = 1 << 22;

  /** The distinct record forms (kind and lines per record); each chunk has one. */
  private final List<Records> forms = new ArrayList<>();

  private final Map<Records, Integer> formOf = new LinkedHashMap<>();
  private final Map<Integer, Long> thisSecond = new LinkedHashMap<>(); // open chunk by form

  private int[] form = new int[64]; // ring buffer, by chunk
  private int[] count = new int[64];
  private int[] second = new int[64]; // arrival time
  private long[] written = new long[64];
  private long start;
  private long end;
  private long furthest; // next chunk of the most advanced reader

  /** The number of the oldest chunk. */
  long start() {
    return start;
  }

  /** The number of the next chunk. */
  long end() {
    return end;
  }

  /** Puts records at the end. */
  void append(Records records, long nowNanos) {
    int now = (int) (nowNanos / 1_000_000_000);
    if (end > start && second[place(end - 1)] != now) {
      thisSecond.clear();
    }
    int number = form(records);
    Long open = thisSecond.get(number);
    if (open != null && open >= Math.max(start, furthest)) {
      count[place(open)] += records.count();
      return;
    }
    if (end - start == form.length) {
      grow();
    }
    int place = place(end);
    form[place] = number;
    count[place] = records.count();
    second[place] = now;
    written[place] = records.writtenNanos();
    thisSecond.put(number, end);
    end++;
  }

  private int form(Records records) {
    Records key = new Records(records.kind(), records.linesEach(), 0, 0);
    return formOf.computeIfAbsent(
        key,
        unseen -> {
          forms.add(unseen);
          return forms.size() - 1;
        });
  }

  private int place(long chunk) {
    return (int) (chunk & (form.length - 1));
  }

  private void grow() {
    int size = form.length;
    int[] newForm = new int[size * 2];
    int[] newCount = new int[size * 2];
    int[] newSecond = new int[size * 2];
    long[] newWritten = new long[size * 2];
    for (long chunk = start; chunk < end; chunk++) {
      int to = (int) (chunk & (size * 2 - 1));
      newForm[to] = form[place(chunk)];
      newCount[to] = count[place(chunk)];
      newSecond[to] = second[place(chunk)];
      newWritten[to] = written[place(chunk)];
    }
    form = newForm;
    count = newCount;
    second = newSecond;
    written = newWritten;
  }

  /** The records of a chunk. */
  Records chunk(long chunk) {
    int place = place(chunk);
    Records common = forms.get(form[place]);
    return new Records(common.kind(), common.linesEach(), count[place], written[place]);
  }

  /** Whether the oldest chunk came before this time, or there are too many. */
  boolean isOver(long beforeNanos) {
    return start < end
        && (second[place(start)] < beforeNanos / 1_000_000_000 || end - start >= MAX_CHUNKS);
  }

  /** Forgets the oldest chunk. */
  Records removeOldest() {
    Records oldest = chunk(start);
    start++;
    return oldest;
  }

  /** Records a reader's position; earlier chunks accept no more records. */
  void reached(long chunk) {
    furthest = Math.max(furthest, chunk);
  }

  /** Discards the chunks before the given one. */
  void forget(long before) {
    start = Math.max(start, Math.min(before, end));
    if (start == end && form.length > 64) {
      form = new int[64];
      count = new int[64];
      second = new int[64];
      written = new long[64];
    }
  }

  /** Memory of the chunks, in bytes. */
  long memoryBytes() {
    return 20L * form.length;
  }
}
