package dev.cascade.jvm.tcp;

import dev.cascade.engine.LowLevel;
import java.util.Map;
import java.util.TreeMap;

/** The arrivals of a socket's unread bytes, so that a diagram traces a reader to what it read. */
final class ByteCauses {
  private final Map<Long, Runnable> bySegment = new TreeMap<>();
  private final TreeMap<Long, Runnable> byEnd = new TreeMap<>();

  void arrived(long segment, Runnable cause) {
    if (!cause.equals(LowLevel.UNTRACED)) {
      bySegment.putIfAbsent(segment, cause);
    }
  }

  /** A segment has become readable, up to an offset of the stream. */
  void queued(long segment, long endOffset) {
    Runnable cause = bySegment.remove(segment);
    if (cause != null) {
      byEnd.putIfAbsent(endOffset, cause);
    }
  }

  /** Makes the segment of the last byte read the cause of what follows. */
  void readUpTo(long offset) {
    Map.Entry<Long, Runnable> last = byEnd.ceilingEntry(offset);
    if (last != null) {
      last.getValue().run();
      byEnd.headMap(offset, true).clear();
    }
  }
}
