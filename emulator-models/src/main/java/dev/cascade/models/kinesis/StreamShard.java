package dev.cascade.models.kinesis;

import dev.cascade.models.records.Records;
import dev.cascade.models.records.TokenBucket;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** One shard: its throughput limits, retained records and reader positions. */
final class StreamShard {
  /** One application's read position. */
  private static final class Reader {
    private long first; // first chunk that it may read
    private long chunk;
    private int offset; // records already consumed in that chunk
    private long records; // processed or expired
    private long bytes;
    private long lostLines;
    private Wire.@Nullable Got given; // delivered, not yet acknowledged
    private final ReadLimit own = new ReadLimit(Limits.READ_BYTES); // limit for enhanced fan-out

    /** Delivered records that have expired since; lost only if they are never acknowledged. */
    private final List<Records> expiredInHand = new ArrayList<>();

    private void lose(Records lost) {
      lostLines += lost.lines();
      records += lost.count();
      bytes += lost.bytes();
    }

    /** Number of the first records of a chunk that were delivered, up to all of them. */
    private int delivered(long number, int count) {
      if (given == null || given.chunk() < number) {
        return 0;
      }
      return given.chunk() == number ? given.offset() : count;
    }
  }

  private final int number;
  private final int parent;
  private final long keyFrom;
  private final long keyTo;
  private final long retentionNanos;

  private final TokenBucket writeRecords =
      new TokenBucket(Limits.WRITE_RECORDS, Limits.WRITE_RECORDS);
  private final TokenBucket writeBytes = new TokenBucket(Limits.WRITE_BYTES, Limits.WRITE_BYTES);
  private final ReadLimit shared = new ReadLimit(Limits.READ_BYTES);
  private final TokenBucket calls = new TokenBucket(Limits.READ_CALLS, Limits.READ_CALLS);

  private final ShardLog log = new ShardLog();
  private final TreeMap<String, Reader> readers = new TreeMap<>();
  private List<Integer> children = List.of();
  private long recordsIn;
  private long bytesIn;

  /**
   * An open shard.
   *
   * @param parent the shard that it came from; -1 if it was there at the start
   * @param keyFrom the first hash of its range
   * @param keyTo the hash after its range
   */
  StreamShard(int number, int parent, long keyFrom, long keyTo, long retentionNanos) {
    this.number = number;
    this.parent = parent;
    this.keyFrom = keyFrom;
    this.keyTo = keyTo;
    this.retentionNanos = retentionNanos;
  }

  int number() {
    return number;
  }

  int parent() {
    return parent;
  }

  long keyFrom() {
    return keyFrom;
  }

  long keyTo() {
    return keyTo;
  }

  /** Registers an application at the oldest record, unless it is already registered. */
  void register(String application) {
    register(application, InitialPosition.TRIM_HORIZON);
  }

  /** Registers an application at the given position, unless it is already registered. */
  void register(String application, InitialPosition from) {
    readers.computeIfAbsent(
        application,
        name -> {
          boolean latest = from == InitialPosition.LATEST;
          Reader reader = new Reader();
          reader.first = latest ? log.end() : log.start();
          reader.chunk = reader.first;
          reader.records = latest ? recordsIn : recordsIn - kept().records();
          reader.bytes = latest ? bytesIn : bytesIn - kept().bytes();
          log.reached(reader.first);
          return reader;
        });
  }

  /** A number of records and their total size. */
  record Amount(long records, long bytes) {}

  private Amount kept() {
    long records = 0;
    long bytes = 0;
    for (long chunk = log.start(); chunk < log.end(); chunk++) {
      records += log.chunk(chunk).count();
      bytes += log.chunk(chunk).bytes();
    }
    return new Amount(records, bytes);
  }

  // ---- writes

  /** Accepts as many records as the write limits allow, and returns that number. */
  int put(Records some, long nowNanos) {
    int each = some.bytesEach();
    expire(nowNanos);
    int byBytes = writeBytes.has(some.count(), each, nowNanos);
    int taken = Math.min(byBytes, writeRecords.has(some.count(), 1, nowNanos));
    if (taken > 0) {
      writeBytes.take((double) taken * each);
      writeRecords.take(taken);
      log.append(some.of(taken), nowNanos);
      recordsIn += taken;
      bytesIn += (long) taken * each;
    }
    return taken;
  }

  /** Closes the shard; new records go to the given children. */
  void close(List<Integer> newChildren) {
    children = List.copyOf(newChildren);
  }

  // ---- reads

  /**
   * Serves a GetRecords call; returns null if it is throttled.
   *
   * @param enhanced whether the application has enhanced fan-out
   */
  Wire.@Nullable Got get(
      String application, long chunk, int offset, boolean enhanced, long nowNanos) {
    register(application);
    Reader reader = reader(application);
    ReadLimit limit = enhanced ? reader.own : shared;
    if (!limit.isOpen(nowNanos) || (!enhanced && calls.has(1, 1, nowNanos) < 1)) {
      return null;
    }
    if (!enhanced) {
      calls.take(1);
    }
    settle(reader, chunk, offset);
    expire(nowNanos);
    chunk = reader.chunk; // the requested position may have expired
    offset = reader.offset;
    forget();
    List<Records> records = new ArrayList<>();
    int left = Limits.CALL_RECORDS;
    long bytesLeft = Limits.CALL_BYTES;
    while (chunk < log.end()) {
      Records all = log.chunk(chunk);
      int rest = all.count() - offset;
      int some = (int) Math.min(Math.min(rest, left), bytesLeft / all.bytesEach());
      if (some > 0) {
        records.add(all.of(some));
        left -= some;
        bytesLeft -= (long) some * all.bytesEach();
      }
      if (some < rest) {
        offset += some;
        break;
      }
      chunk++;
      offset = 0;
    }
    log.reached(chunk);
    long bytes = Limits.CALL_BYTES - bytesLeft;
    limit.read(bytes, nowNanos);
    Wire.Got got =
        new Wire.Got(number, records, chunk, offset, chunk == log.end() ? children : List.of());
    reader.given = got;
    return got;
  }

  /**
   * Moves an application to the requested position, acknowledging the response that ended there.
   */
  void settle(String application, long chunk, int offset) {
    settle(reader(application), chunk, offset);
  }

  /** Acknowledges an application's last response, because it has moved on to a child shard. */
  void finish(String application) {
    Wire.Got given = reader(application).given;
    if (given != null) {
      settle(application, given.chunk(), given.offset());
      forget();
    }
  }

  private void settle(Reader reader, long from, int fromOffset) {
    long chunk = Math.max(from, Math.max(reader.first, log.start()));
    int offset = chunk == from ? fromOffset : 0;
    Wire.Got given = reader.given;
    if (given != null && given.chunk() == from && given.offset() == fromOffset) {
      for (Records done : given.records()) {
        reader.records += done.count();
        reader.bytes += done.bytes();
      }
    } else {
      reader.expiredInHand.forEach(reader::lose);
    }
    reader.given = null;
    reader.expiredInHand.clear();
    reader.chunk = chunk;
    reader.offset = offset;
  }

  /** Returns the records and bytes that an application has not processed. */
  Amount lag(String application) {
    Reader reader = reader(application);
    return new Amount(recordsIn - reader.records, bytesIn - reader.bytes);
  }

  /** Age of the oldest line that an application has not processed; 0 if there is none. */
  long ageNanos(String application, long nowNanos) {
    Reader reader = reader(application);
    long chunk = Math.max(reader.chunk, log.start());
    boolean all = reader.records == recordsIn || chunk >= log.end();
    return all ? 0 : Math.max(0, nowNanos - log.chunk(chunk).writtenNanos());
  }

  /** Returns the number of lines that expired unread for an application since the last call. */
  long takeLost(String application) {
    Reader reader = reader(application);
    long lost = reader.lostLines;
    reader.lostLines = 0;
    return lost;
  }

  private Reader reader(String application) {
    Reader reader = readers.get(application);
    if (reader == null) {
      throw new IllegalStateException(application + " does not read the shard " + number + ".");
    }
    return reader;
  }

  /**
   * Deletes records older than the retention, counting them as lost for readers that are behind.
   */
  void expire(long nowNanos) {
    while (log.isOver(nowNanos - retentionNanos)) {
      long chunk = log.start();
      Records gone = log.removeOldest();
      for (Reader reader : readers.values()) {
        if (reader.chunk <= chunk) {
          int had = reader.chunk == chunk ? reader.offset : 0;
          int delivered = Math.max(had, reader.delivered(chunk, gone.count()));
          if (delivered > had) {
            reader.expiredInHand.add(gone.of(delivered - had));
          }
          reader.lose(gone.of(gone.count() - delivered));
          reader.chunk = chunk + 1;
          reader.offset = 0;
        }
      }
    }
  }

  /** Discards the chunks that all readers have passed. */
  private void forget() {
    long first = log.end();
    for (Reader reader : readers.values()) {
      first = Math.min(first, reader.chunk);
    }
    log.forget(first);
  }
}
