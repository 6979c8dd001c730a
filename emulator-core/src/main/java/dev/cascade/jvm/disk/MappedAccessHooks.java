package dev.cascade.jvm.disk;

import static dev.cascade.jvm.hook.Hook.At.BEFORE;
import static dev.cascade.jvm.hook.Internals.UNSAFE;

import dev.cascade.jvm.hook.Hook;
import dev.cascade.jvm.process.GuestJvm;
import dev.cascade.jvm.process.Outside;
import java.nio.Buffer;
import java.nio.ByteBuffer;
import java.util.zip.Deflater;
import java.util.zip.Inflater;
import org.jspecify.annotations.Nullable;

/**
 * Refuses an access to a mapping beyond the last page of its file. Hooks with a base apply on every
 * thread, so that an access to the heap costs only a test for null.
 */
public final class MappedAccessHooks {
  private static final String SCOPED = "jdk/internal/misc/ScopedMemoryAccess.";
  private static final String RAW = "sun/misc/Unsafe.";
  private static final String ZIP = "java/util/zip/";
  private static final String BUFFER = "(Ljava/nio/ByteBuffer;";
  private static final long ADDRESS = UNSAFE.objectFieldOffset(Buffer.class, "address");
  private static final long INFLATER_INPUT = UNSAFE.objectFieldOffset(Inflater.class, "input");
  private static final long DEFLATER_INPUT = UNSAFE.objectFieldOffset(Deflater.class, "input");

  private MappedAccessHooks() {}

  @Hook(at = Hook.At.ENTRY, onEveryThread = true)
  public static void accessMemory(@Nullable Object base, long at, long bytes) {
    if (base == null && Outside.isEmulated()) {
      checkAddresses(at, bytes);
    }
  }

  private static void checkAddresses(long at, long bytes) {
    GuestJvm jvm = GuestJvm.current();
    String path = jvm.part(ProcessFiles.class).mappings.fileEndingBefore(at, bytes);
    if (path != null) {
      throw jvm.refuse(
          "The program uses a mapping beyond the end of its file (%s). Linux answers with SIGBUS or EFAULT, which is not emulated. Maybe the file was truncated too early?"
              .formatted(path));
    }
  }

  @Hook(
      at = BEFORE,
      of = {SCOPED + "loadFromMemorySegment", SCOPED + "loadFromMemorySegmentMasked"})
  public static void loadVector() {
    GuestJvm jvm = GuestJvm.current();
    String path = jvm.part(ProcessFiles.class).mappings.fileEndingBefore(0, Long.MAX_VALUE);
    if (path != null) {
      throw jvm.refuse(
          "The program uses the Vector API while a mapped file (%s) is truncated, which is not emulated. Maybe a setting turns vectors off?"
              .formatted(path));
    }
  }

  /** An atomic access is aligned, so its first byte tells its page. */
  @Hook(
      at = BEFORE,
      of = {
        SCOPED + "*Byte",
        SCOPED + "*Volatile",
        SCOPED + "*Acquire",
        SCOPED + "*Release",
        SCOPED + "*Opaque",
        SCOPED + "*Plain",
        SCOPED + "*Boolean"
      },
      onEveryThread = true)
  public static void scopedByte(Object access, Object scope, @Nullable Object base, long at) {
    accessMemory(base, at, Byte.BYTES);
  }

  @Hook(
      at = BEFORE,
      of = {RAW + "*Byte", RAW + "*Boolean", RAW + "*Volatile"},
      onEveryThread = true)
  public static void rawByte(Object unsafe, @Nullable Object base, long at) {
    accessMemory(base, at, Byte.BYTES);
  }

  @Hook(at = BEFORE, of = RAW + "*Byte")
  public static void absoluteByte(Object unsafe, long at) {
    accessMemory(null, at, Byte.BYTES);
  }

  @Hook(
      at = BEFORE,
      of = {
        SCOPED + "*Short",
        SCOPED + "*Char",
        SCOPED + "*ShortUnaligned",
        SCOPED + "*CharUnaligned"
      },
      onEveryThread = true)
  public static void scopedShort(Object access, Object scope, @Nullable Object base, long at) {
    accessMemory(base, at, Short.BYTES);
  }

  @Hook(
      at = BEFORE,
      of = {RAW + "*Short", RAW + "*Char"},
      onEveryThread = true)
  public static void rawShort(Object unsafe, @Nullable Object base, long at) {
    accessMemory(base, at, Short.BYTES);
  }

  @Hook(
      at = BEFORE,
      of = {RAW + "*Short", RAW + "*Char"})
  public static void absoluteShort(Object unsafe, long at) {
    accessMemory(null, at, Short.BYTES);
  }

  @Hook(
      at = BEFORE,
      of = {SCOPED + "*Int", SCOPED + "*Float", SCOPED + "*IntUnaligned"},
      onEveryThread = true)
  public static void scopedInt(Object access, Object scope, @Nullable Object base, long at) {
    accessMemory(base, at, Integer.BYTES);
  }

  @Hook(
      at = BEFORE,
      of = {RAW + "*Int", RAW + "*Float"},
      onEveryThread = true)
  public static void rawInt(Object unsafe, @Nullable Object base, long at) {
    accessMemory(base, at, Integer.BYTES);
  }

  @Hook(
      at = BEFORE,
      of = {RAW + "*Int", RAW + "*Float"})
  public static void absoluteInt(Object unsafe, long at) {
    accessMemory(null, at, Integer.BYTES);
  }

  @Hook(
      at = BEFORE,
      of = {SCOPED + "*Long", SCOPED + "*Double", SCOPED + "*LongUnaligned"},
      onEveryThread = true)
  public static void scopedLong(Object access, Object scope, @Nullable Object base, long at) {
    accessMemory(base, at, Long.BYTES);
  }

  @Hook(
      at = BEFORE,
      of = {RAW + "*Long", RAW + "*Double"},
      onEveryThread = true)
  public static void rawLong(Object unsafe, @Nullable Object base, long at) {
    accessMemory(base, at, Long.BYTES);
  }

  @Hook(
      at = BEFORE,
      of = {RAW + "*Long", RAW + "*Double", RAW + "*Address"})
  public static void absoluteLong(Object unsafe, long at) {
    accessMemory(null, at, Long.BYTES);
  }

  @Hook(
      at = BEFORE,
      of = {SCOPED + "copyMemory", SCOPED + "copySwapMemory"},
      onEveryThread = true)
  public static void scopedCopy(
      Object access,
      Object fromScope,
      Object toScope,
      @Nullable Object from,
      long fromAt,
      @Nullable Object to,
      long toAt,
      long bytes) {
    rawCopy(access, from, fromAt, to, toAt, bytes);
  }

  @Hook(at = BEFORE, of = SCOPED + "vectorizedMismatch", onEveryThread = true)
  public static void compare(
      Object access,
      Object fromScope,
      Object toScope,
      @Nullable Object from,
      long fromAt,
      @Nullable Object to,
      long toAt,
      long count,
      int shift) {
    rawCopy(access, from, fromAt, to, toAt, count << shift);
  }

  @Hook(at = BEFORE, of = RAW + "copyMemory", onEveryThread = true)
  public static void rawCopy(
      Object unsafe,
      @Nullable Object from,
      long fromAt,
      @Nullable Object to,
      long toAt,
      long bytes) {
    accessMemory(from, fromAt, bytes);
    accessMemory(to, toAt, bytes);
  }

  @Hook(at = BEFORE, of = RAW + "copyMemory")
  public static void absoluteCopy(Object unsafe, long from, long to, long bytes) {
    rawCopy(unsafe, null, from, null, to, bytes);
  }

  @Hook(at = BEFORE, of = SCOPED + "setMemory", onEveryThread = true)
  public static void scopedFill(
      Object access, Object scope, @Nullable Object base, long at, long bytes) {
    accessMemory(base, at, bytes);
  }

  @Hook(at = BEFORE, of = RAW + "setMemory", onEveryThread = true)
  public static void rawFill(Object unsafe, @Nullable Object base, long at, long bytes) {
    accessMemory(base, at, bytes);
  }

  @Hook(at = BEFORE, of = RAW + "setMemory")
  public static void absoluteFill(Object unsafe, long at, long bytes) {
    accessMemory(null, at, bytes);
  }

  @Hook(
      at = BEFORE,
      of = {
        ZIP + "CRC32.update" + BUFFER,
        ZIP + "CRC32C.update" + BUFFER,
        ZIP + "Adler32.update" + BUFFER,
        ZIP + "Inflater.setDictionary" + BUFFER,
        ZIP + "Deflater.setDictionary" + BUFFER,
        "sun/nio/ch/IOUtil.writeFromNativeBuffer"
      })
  public static void consume(Object consumer, @Nullable ByteBuffer buffer) {
    if (buffer != null && buffer.isDirect()) {
      accessMemory(null, UNSAFE.getLong(buffer, ADDRESS) + buffer.position(), buffer.remaining());
    }
  }

  @Hook(at = BEFORE, of = "sun/nio/ch/IOVecWrapper.setBuffer")
  public static void gather(Object vectors, int index, ByteBuffer buffer) {
    consume(vectors, buffer);
  }

  @Hook(at = BEFORE, of = "sun/nio/ch/DatagramChannelImpl.sendFromNativeBuffer")
  public static void send(Object channel, Object descriptor, ByteBuffer buffer) {
    consume(channel, buffer);
  }

  @Hook(
      at = BEFORE,
      of = {ZIP + "Inflater.inflate", ZIP + "Deflater.deflate"})
  public static void convert(Object codec) {
    consume(
        codec,
        (ByteBuffer)
            UNSAFE.getReference(
                codec, codec instanceof Inflater ? INFLATER_INPUT : DEFLATER_INPUT));
  }
}
