package dev.cascade.jvm.disk;

import static dev.cascade.jvm.hook.Internals.UNSAFE;
import static dev.cascade.os.fs.Volume.BLOCK_BYTES;

import dev.cascade.jvm.hook.Internals;
import dev.cascade.os.fs.Region;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.LongBuffer;
import java.util.BitSet;

/** Native memory, of which only the touched pages cost anything. */
public final class NativeRegion extends Region {
  private static final int PAGE_BYTES =
      (int) Internals.call(Internals.method("java/nio/Bits", "pageSize"));

  /** Fewer blocks are compared faster than Linux is asked about them; a guess. */
  private static final int ASKED_MIN = 32;

  /** Bits 62 and 63 of an entry in the page map say "swapped" and "present"; see proc(5). */
  private static final int USED_SHIFT = 62;

  /** Only Linux has it. Tests name a missing file, to act as macOS. */
  private static final String PAGE_MAP =
      System.getProperty("cascade.pageMap", "/proc/self/pagemap");

  private final long allocated;

  /** The content is undefined. The page before it is touched, to check the page map. */
  public NativeRegion(long bytes) {
    this(UNSAFE.allocateMemory(wholeBlocks(bytes) + 2L * PAGE_BYTES), bytes);
  }

  private NativeRegion(long allocated, long bytes) {
    super((allocated / PAGE_BYTES + 1) * PAGE_BYTES, bytes);
    this.allocated = allocated;
    UNSAFE.setMemory(null, allocated, 1, (byte) 1);
  }

  @Override
  protected void get(int block, byte[] into) {
    UNSAFE.copyMemory(null, addressOf(block), into, Internals.BYTES, BLOCK_BYTES);
  }

  @Override
  protected void set(int block, byte[] data) {
    UNSAFE.copyMemory(data, Internals.BYTES, null, addressOf(block), BLOCK_BYTES);
  }

  private long addressOf(int block) {
    return address + (long) block * BLOCK_BYTES;
  }

  @Override
  protected BitSet touched(int first, int end) {
    BitSet touched = new BitSet();
    touched.set(first, end);
    if (end - first < ASKED_MIN) {
      return touched;
    }
    try (RandomAccessFile map = new RandomAccessFile(PAGE_MAP, "r")) {
      if (entries(map, allocated / PAGE_BYTES, 1).get(0) >>> USED_SHIFT != 0) {
        long page = addressOf(first) / PAGE_BYTES;
        LongBuffer entries = entries(map, page, end - first);
        for (int block = first; block < end; block++) {
          touched.set(
              block, entries.get((int) (addressOf(block) / PAGE_BYTES - page)) >>> USED_SHIFT != 0);
        }
      }
      return touched;
    } catch (IOException noPageMap) {
      return touched;
    }
  }

  private static LongBuffer entries(RandomAccessFile map, long page, int count) throws IOException {
    byte[] entries = new byte[count * Long.BYTES];
    map.seek(page * Long.BYTES);
    map.readFully(entries);
    return ByteBuffer.wrap(entries).order(ByteOrder.nativeOrder()).asLongBuffer();
  }

  @Override
  protected void free() {
    UNSAFE.freeMemory(allocated);
  }
}
