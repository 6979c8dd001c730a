package dev.cascade.study.story;

import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.function.Consumer;

/**
 * Finds the commits in the pages that PostgreSQL writes to its log. Each transaction that has an id
 * gets such a record, also if it only notifies or changes unlogged tables. The layout is that of
 * xlog_internal.h, xlogrecord.h and xact.h since release 9.5.
 */
final class WriteAheadLog {
  private static final int PAGE_BYTES = 8192;
  private static final int SHORT_HEADER_BYTES = 24;
  private static final int LONG_HEADER_BYTES = 40;
  private static final int RECORD_HEADER_BYTES = 24;

  /** A commit's header, its origin, the length of its data, and its time fit into this. */
  private static final int HEAD_BYTES = 48;

  private static final int RM_XACT = 1;
  private static final int RM_LOGICAL_MESSAGE = 21;
  private static final Instant EPOCH = Instant.parse("2000-01-01T00:00:00Z");

  private final Consumer<Instant> commits;

  /** The start of a record that goes on in the next page, and the address of that page. */
  private byte[] cut = {};

  private long cutAddress = -1;
  private boolean isComplete = true;

  /** Takes a listener for the time of each commit, which hears of it whenever a page has it. */
  WriteAheadLog(Consumer<Instant> commits) {
    this.commits = commits;
  }

  /** Whether it could read all writes, and commits were their only records that last. */
  boolean isComplete() {
    return isComplete;
  }

  /** Takes the bytes of one write, one character for each. */
  void add(String written) {
    isComplete &= written.length() % PAGE_BYTES == 0;
    ByteBuffer pages = ByteBuffer.wrap(written.getBytes(StandardCharsets.ISO_8859_1));
    for (int at = 0; isComplete && at < written.length(); at += PAGE_BYTES) {
      readPage(pages.slice(at, PAGE_BYTES).order(ByteOrder.LITTLE_ENDIAN));
    }
  }

  private void readPage(ByteBuffer page) {
    if (page.getChar(0) >> 12 != 0xD) { // zeros follow the switch to a new segment
      isComplete &= page.getChar(0) == 0;
      return;
    }
    long address = page.getLong(8);
    int start = (page.getChar(2) & 2) == 0 ? SHORT_HEADER_BYTES : LONG_HEADER_BYTES;
    long restBytes = (page.getChar(2) & 1) == 0 ? 0 : Integer.toUnsignedLong(page.getInt(16));
    if (address == cutAddress && restBytes > 0) {
      readRecord(ByteBuffer.allocate(2 * HEAD_BYTES).put(cut).put(page.slice(start, HEAD_BYTES)));
    }
    for (long next = aligned(start + restBytes); next < PAGE_BYTES; ) {
      int at = (int) next;
      long length = Integer.toUnsignedLong(page.getInt(at));
      if (length < RECORD_HEADER_BYTES) {
        return;
      } else if (Math.min(length, HEAD_BYTES) > PAGE_BYTES - at) {
        cut = new byte[PAGE_BYTES - at];
        page.get(at, cut);
        cutAddress = address + PAGE_BYTES;
      } else {
        readRecord(
            ByteBuffer.allocate(HEAD_BYTES)
                .put(page.slice(at, (int) Math.min(length, HEAD_BYTES))));
      }
      next = aligned(at + length);
    }
  }

  private static long aligned(long offset) {
    return (offset + 7) & ~7L;
  }

  private void readRecord(ByteBuffer head) {
    head.order(ByteOrder.LITTLE_ENDIAN);
    int manager = head.get(17);
    int operation = head.get(16) & 0x70;
    if (manager == RM_XACT && operation == 0x00) {
      readCommit(head);
    } else if (manager == RM_LOGICAL_MESSAGE
        || (manager == RM_XACT && (operation == 0x10 || operation == 0x30 || operation == 0x40))) {
      isComplete = false; // these and the steps of a two-phase commit last without a commit
    }
  }

  /** The time is the first field of its data, which follows a tag and a length. */
  private void readCommit(ByteBuffer head) {
    int at = RECORD_HEADER_BYTES;
    at += head.get(at) == (byte) 253 ? 3 : 0; // the origin, in logical replication
    switch (head.get(at) & 0xff) {
      case 255 -> commits.accept(EPOCH.plus(head.getLong(at + 2), ChronoUnit.MICROS));
      case 254 -> commits.accept(EPOCH.plus(head.getLong(at + 5), ChronoUnit.MICROS));
      default -> isComplete = false;
    }
  }
}
